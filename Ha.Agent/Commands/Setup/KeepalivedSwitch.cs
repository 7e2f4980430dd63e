using Ha.Agent.Addresses.Vips;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Hooks;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Setup;

/// <summary>
/// Replaces this host's keepalived with the agent, or the reverse, while the virtual IPs stay in service.
/// </summary>
internal sealed class KeepalivedSwitch(AgentPaths paths, NodeFiles files)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private static string Agent => HostServices.Own[0];

    /// <summary>The agent starts first and adopts what keepalived holds, so a failed start changes nothing.</summary>
    public void TakeOver(ConfigurationDocument document, KeepalivedMail? mail)
    {
        if (mail is not null) new DashboardFiles().AddMailServer(mail);
        var routers = document.Vrrp!.Instances.Where(router => router.Node == files.Node).ToList();
        try
        {
            HostBeforeMigration.OfThisHost().Write(paths);
            KeepalivedUnit.Suspend(paths);
            // keepalived has already run the notify scripts of these roles.
            ControlAccess.OfThisMachine().CreateDirectory(paths.RuntimeDirectory);
            foreach (var router in HostServices.IsActive(KeepalivedUnit.Name) ? routers : [])
            {
                var records = new RoleRecords(paths.RuntimeDirectory);
                if (KeepalivedPlan.IsMasterOf(router)) records.Write(router.Group, NodeRole.Active);
                else records.WriteStandbyOrFault(router.Group);
            }

            HostServices.Control("enable", "--quiet", "--now", Agent);
        }
        catch (Exception e) when (e is SetupException or IOException or UnauthorizedAccessException)
        {
            StopAgent();
            KeepalivedUnit.Resume();
            throw new SetupException($"keepalived keeps running, because the agent did not start: {e.Message}");
        }

        NodeStart.Await(paths, Timeout, cluster => cluster.Groups.SelectMany(static group => group.Resources)
            .All(resource => resource.Nodes.Any(on => on.Node == files.Node && on.State != ResourceState.Unknown)));
        KeepalivedUnit.Kill();
        ReleaseIdleMacvlans();
        HostServices.Control(["enable", "--quiet", "--now", .. HostServices.Own.Where(HostServices.Exists)]);
        Console.Out.WriteLine($"ha-agent has taken over from keepalived on {files.Node}.");
    }

    /// <summary><c>setup --to-keepalived</c>.</summary>
    public int GoBack(bool force, bool dryRun)
    {
        if (!KeepalivedUnit.IsSuspended || !HostServices.Exists(KeepalivedUnit.Name))
            throw new SetupException("this node was not set up with --from-keepalived, or keepalived has been removed");
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        var restoration = new HostRestoration(
            paths, reading.Configuration is null ? [] : NodeStart.Resources(reading, paths));
        if (!force) PreparePeer(dryRun);
        Console.Out.WriteLine(new StringBuilder("\n").AppendSection($"Plan for {files.Node}",
        [
            "the node hands its groups to its peer, and HaAppliance stops", .. restoration.Steps,
            "keepalived starts, and may preempt",
        ]).ToString()[1..]);
        if (dryRun) return ExitCode.Done;
        StopAgent();
        var failures = restoration.Run();
        KeepalivedUnit.Resume();
        Console.Out.WriteLine(
            $"keepalived runs on {files.Node} again. The cluster's files are in {files.BackupDirectory}.");
        return failures.Count == 0 ? ExitCode.Done : throw new SetupException(
            $"the host is not fully restored; complete these steps by hand:\n  {string.Join("\n  ", failures)}");
    }

    // A keepalived backup keeps its macvlans up, and each frame from one would draw the clients' packets here.
    private void ReleaseIdleMacvlans()
    {
        using var routes = new RouteSocket();
        var macs = NodeStart.Resources(BootstrapFiles.Read(paths.ConfigDirectory, paths.Node), paths)
            .Where(static resource => resource.IsVip).Select(static vip => VirtualIpSettings.Read(vip, out _))
            .Where(static settings => settings?.Mac is not null).GroupBy(static settings => settings!.Mac!);
        foreach (var vips in macs.Where(static vips => !vips.Any(static vip => HostNetwork.IsOwn(vip!.Address))))
            new VirtualMacs(routes).Release(vips.Key);
    }

    // A peer without the bridge and a keepalived here would both take the addresses.
    private void PreparePeer(bool dryRun)
    {
        const string alternative = "If the other node runs keepalived or stays off, use --force";
        var cluster = NodeStart.Await(
            paths, HostServices.IsActive(Agent) ? Timeout : default, static state => state.View is not null)
            ?? throw new SetupException($"the agent must run to prepare the other node; start it. {alternative}");
        if (cluster.Maintenance)
            throw new SetupException("no group moves in maintenance mode; run `ha-agent maintenance off`");
        if (cluster.Nodes.Any(static node => node.Product == NodeProduct.Keepalived)) return;
        var document = ConfigurationText.Read(ConfigurationCommands.Present(paths));
        if (document.Vrrp is not { } vrrp || cluster.Nodes.Any(static node =>
            node is { IsLocal: false } and not { State: NodeState.Online, Mode: NodeMode.Active }))
            throw new SetupException(
                $"the other node must be online and not in standby, and the section vrrp must exist. {alternative}");
        if (dryRun) return;
        var bridged = ConfigurationText.Write(document with { Vrrp = vrrp with { Enabled = true } });
        var exitCode = ConfigurationCommands.Submit(
            paths, bridged, $"{document.Version}", $"{files.Node} goes back to keepalived", force: false, Timeout);
        if (exitCode != ExitCode.Done)
            throw new SetupException("the VRRP bridge could not be turned on, so this node stays as it is");
    }

    private void StopAgent()
    {
        // The agent must leave before the bridge turns itself off again, and a stop job would wait for ha-api.
        if (HostServices.MainProcess(Agent) is { } process) _ = Libc.Kill(process, Libc.SignalTerminate);
        HostServices.Control(["disable", "--quiet", "--now", .. HostServices.Own.Where(HostServices.Exists)]);
        files.MoveToBackup();
    }
}
