using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;

namespace Ha.Agent.Commands.Setup;

/// <summary>Sets a further server up with what an invitation gives it.</summary>
internal sealed class SecondServer(AgentPaths paths, NodeFiles files)
{
    public int Run(string host, SetupRequest request)
    {
        // Validated locally, so that a typo does not use up the invitation.
        var code = JoinCode.Read(request.Code ?? SetupQuestions.Code())
            ?? throw new SetupException("the code is mistyped: expected five groups of five letters and digits");
        var plan = request.FromKeepalived ? new KeepalivedPlan(paths, files.Node, request.Force) : null;
        if (plan?.Confirm(request.DryRun) == false) return ExitCode.Done;
        Install(JoinRequest.Send(host, request.Port, code, files.Node), host, request.KeepFiles, plan);
        return ExitCode.Done;
    }

    /// <summary>Checks what a node has granted, then writes and starts.</summary>
    public void Install(ClusterAccess access, string host, bool keepFiles, KeepalivedPlan? plan)
    {
        var haCf = ClusterTexts.ForThisNode(access.HaCf, access.SeenFrom,
            static one => IPAddress.TryParse(one, out var address) ? HostNetwork.IsOwn(address)
                : HostNetwork.Resolve(one) is { } known && HostNetwork.IsOwn(known),
            static one => (IPAddress.TryParse(one, out var address) ? address : HostNetwork.Resolve(one)) is { } known
                ? HostNetwork.RouteTo(known).Interface
                : throw new SetupException($"the name {one} does not resolve on this host; add it to /etc/hosts"));
        var cluster = access.Configuration is { } stored ? ReadConfiguration(stored) : null;
        cluster = WithKeepalived(cluster, plan);
        if (plan is not null) haCf = ClusterTexts.WithOwnBroadcasts(haCf, cluster!.Current!.Document, files.Node);
        Inspect(access, cluster?.Current?.Document, keepFiles);
        using var change = new HostChange();
        change.KeepOwnFiles(paths);
        change.KeepFiles(ServiceFileCopy.Targets(access.Files));
        var reading = files.Write(haCf, access.AuthKeys, access.HaResources, cluster);
        HostInspection.RequireHeartbeatPorts(reading.Configuration!.HaCf);
        Console.Out.WriteLine($"Wrote the cluster's configuration to {paths.ConfigDirectory} on {files.Node}");
        foreach (var warning in reading.Findings) Console.Out.WriteLine($"  {warning}");
        WarnOfMissing(reading);
        CopyServiceFiles(access, host, keepFiles);
        if (access.Dashboard is { } dashboard && HostServices.Exists("ha-api.service"))
            WriteDashboard(dashboard, access);
        if (plan is null) NodeStart.StartDashboard(change);
        NodeStart.HandOver(change, reading, paths, runsOn: false);
        BgpSetup.PrepareHost(change, NodeStart.Configuration(reading, paths), files.Node);
        NodeStart.MarkAsNew(paths);
        var isStarted = plan is not null || NodeStart.StartAgent(change, paths);
        change.Commit();
        if (plan is not null) new KeepalivedSwitch(paths, files).TakeOver(cluster!.Current!.Document, plan.Mail);
        var hasMet = isStarted && NodeStart.ShowMeeting(paths);
        if (plan is not null && !hasMet)
        {
            throw new SetupException($"{files.Node} is migrated, but the nodes exchange no heartbeats, so VRRP still "
                + "elects the owner. Allow UDP port 694 between the nodes; the migration then completes by itself");
        }

        NodeStart.Verify();
        NodeStart.NameNextStep(cluster?.Current?.Document ?? reading.Configuration!.Import());
    }

    private static void Inspect(ClusterAccess access, ConfigurationDocument? document, bool keepFiles)
    {
        const string Again = "`ha-agent setup --invite` on the other node prints a new code";
        // The cluster installs its managed files in any case.
        var copied = access.Files.Where(file => !keepFiles || access.ManagedPaths.Contains(file.Path)).ToList();
        List<string> addresses = document is null ? [.. access.HaResources.Split([' ', '\t', '\n', '/', ':'])]
            : [.. new ServiceTopology(document).VirtualIps.Keys];
        if (HostInspection.FindImpossibleBind(copied, addresses) is { } impossible)
        {
            throw new SetupException($"nothing was changed: {impossible}, so HAProxy could not start. Correct that "
                + $"line on the other node, or keep this host's unmanaged files with --keep-files. {Again}");
        }

        if (access.Dashboard is { } keys && HostInspection.FindTakenPort(
            keys.Ports, HostInspection.BindsIn(copied).Select(static bind => bind.Place)) is { } taken)
        {
            throw new SetupException($"nothing was changed: {taken}. Free the port, or set the first node up with "
                + $"--api-port or --dashboard-port. {Again}");
        }

        if (document is not null) HostInspection.WarnOfOldHaproxy(document);
    }

    // The inviting node adopts the newer version when the two meet.
    private ConfigurationHistory? WithKeepalived(ConfigurationHistory? cluster, KeepalivedPlan? plan)
    {
        var isBridged = cluster?.Current?.Document.Vrrp?.Enabled == true;
        if (isBridged != plan is not null)
        {
            throw new SetupException(
                $"nothing was changed: this cluster must be joined {(isBridged ? "with" : "without")} "
                + "--from-keepalived. Run `ha-agent setup --invite` on the other node, and use the line that it "
                + "prints");
        }

        if (plan is null) return cluster;
        var present = cluster!.Current!.Document;
        var nodes = present.Vrrp!.Instances.Select(static router => router.Node).Union([files.Node]);
        return cluster.Adopt(cluster.Next(plan.MergeInto(new([.. nodes], present))), "setup", DateTimeOffset.UtcNow,
            $"imported keepalived.conf of {files.Node}");
    }

    private static ConfigurationHistory ReadConfiguration(byte[] content) =>
        StoredConfiguration.Read(content) is var (stored, document)
            ? ConfigurationHistory.Empty.Adopt(document, stored.Actor, stored.At, stored.Reason, stored.Ancestors)
            : throw new SetupException("this version cannot read the cluster's configuration, and nothing was written; "
                + "install the package that the other nodes have, and run `ha-agent setup --invite` there again");

    private void CopyServiceFiles(ClusterAccess access, string host, bool keepFiles)
    {
        var copy = new ServiceFileCopy(files.BackupDirectory, keepFiles);
        copy.Apply(access.Files);
        if (copy.Copied.Count > 0) Console.Out.WriteLine($"HAProxy's files were copied from {host}:");
        foreach (var path in copy.Copied) Console.Out.WriteLine($"  {path}");
        if (Directory.Exists(files.BackupDirectory))
            Console.Out.WriteLine($"The replaced files are in {files.BackupDirectory}");
        var compared = new ServiceFileCopy(files.BackupDirectory, keepFiles: true);
        compared.Apply(access.ComparedFiles);
        if (!access.ManagedPaths.IsEmpty)
        {
            Console.Out.WriteLine($"{files.Node} installs the cluster's managed files before it serves, and replaces "
                + "differing copies (`ha-agent files list`)");
        }

        var differing = copy.Differing.Concat(compared.Differing)
            .ExceptBy(access.ManagedPaths, static file => file.Path).ToList();
        if (differing.Count == 0) return;
        Console.Out.WriteLine($"These service files differ from {host}. Check them before {files.Node} serves:");
        foreach (var (path, reason) in differing)
            Console.Out.WriteLine($"  {string.Concat(path.Where(static c => !char.IsControl(c)))}: {reason}");
    }

    // The list lacks this node if an older version ran `node add` or `node replace`, or if ha.cf was edited by hand.
    private static void WriteDashboard(DashboardKeys keys, ClusterAccess access)
    {
        var addresses = access.SeenFrom.Keys
            .Where(static text => IPAddress.TryParse(text, out var address) && HostNetwork.IsOwn(address)).ToList();
        var own = addresses.Find(address => keys.Apis.Contains(keys.Ports.ApiOf(address), StringComparer.Ordinal))
            ?? addresses.FirstOrDefault() ?? IPAddress.Loopback.ToString();
        new DashboardFiles().Write(keys with { Apis = DashboardFiles.Changed(keys.Apis, [], own, keys.Ports) }, own);
    }

    private void WarnOfMissing(BootstrapReading reading)
    {
        if (!HostServices.HasSystemd) return;
        foreach (var resource in NodeStart.Resources(reading, paths))
        {
            if (resource.Class is "heartbeat" or "lsb" || BootUnits.UnitOf(resource) is not { } unit
                || HostServices.Exists(unit)) continue;
            Console.Out.WriteLine($"  {unit} does not exist here: install it, or its group cannot run on this node");
        }
    }
}
