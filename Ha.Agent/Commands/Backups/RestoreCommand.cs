using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Commands.Setup;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Backups;

/// <summary>The command <c>restore</c>: from a blank host and a backup to a running node.</summary>
internal static class RestoreCommand
{
    /// <summary>Validates the backup, then writes its files and starts the services.</summary>
    /// <param name="addresses">The changed addresses of nodes, each as <c>OLD=NEW</c>.</param>
    public static void Run(AgentPaths paths, string file, string? passphraseFile, bool force, bool checkOnly,
        bool isConfirmed, params string[] addresses)
    {
        if (!force && !checkOnly && ExistingFile(paths) is { } existing)
        {
            throw new BackupException($"this host has a cluster already ({existing} exists), so nothing was changed; "
                + "pass --force to replace it", ExitCode.Refused);
        }

        using var staging = new Staging();
        var manifest = Archive.Load(file, staging, () => Passphrase.Read(passphraseFile));
        RestorePlan.Check(staging, manifest);
        Console.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{file} is an intact backup that "
            + $"{manifest.Node} wrote at {manifest.CreatedAt.UtcDateTime:u} with ha-agent {manifest.Version}."));
        if (checkOnly)
        {
            foreach (var (missing, reason) in manifest.MissingNodes)
                Warn($"the audit log of {missing} is not in the backup: {reason}");
            Console.Out.Write(ReturningAccess.Review(staging, manifest, new(paths)));
            return;
        }

        if (!isConfirmed) ReturningAccess.Confirm(staging, manifest, paths);
        var node = paths.Node ?? (manifest.HostName == Manifest.ThisHostName ? manifest.Node : Manifest.ThisHostName);
        var plan = new RestorePlan(staging, manifest, IsOwn, InterfaceTo);
        plan.Readdress(ReadChanges(addresses));
        if (plan.Addresses is [var first, ..] known && !known.Exists(IsOwn))
        {
            throw new BackupException($"nothing was changed: this host has none of the nodes' addresses "
                + $"({string.Join(", ", known)}), so the nodes would not meet. On every host, name each changed "
                + $"address, as in --new-address {first}=NEW");
        }

        plan.Adapt(node, Manifest.ThisHostName);
        var ports = new DashboardFiles(staging.PathOf(BackupLayout.Settings)).ReadPorts();
        if (!force && HostInspection.FindTakenPort(ports, []) is { } taken)
            throw new BackupException($"nothing was changed: {taken}; free it, or pass --force");
        var active = Validate(staging, paths, node);
        var previous = string.Create(CultureInfo.InvariantCulture,
            $"{Path.GetFullPath(paths.StateDirectory).TrimEnd('/')}.before-restore-{DateTime.UtcNow:yyyyMMddTHHmmss}");
        var layout = new BackupLayout(paths) { Generated = ServiceFiles.Generated(active) };
        var ownKeys = new TicketKeyFiles(staging).Renew(layout);
        var installer = new FileInstaller(layout, staging, previous);
        foreach (var warning in installer.Check()) Warn(warning);
        if (!plan.HasFilesOf(node))
            Warn($"the backup has no files of {node}: its ha.cf is derived from {manifest.Node}'s, and its audit log "
                + "starts empty");

        if (ControlClient.TryReadSnapshot(paths)?.View?.Members.Remove(node) is [_, ..] running)
        {
            Warn($"the newer configuration and files of {ListText.And(running)} will replace the backup's; to "
                + "return to the backup, stop ha-agent on all nodes, and then restore each");

            // The cluster's key may have been renewed after the backup.
            if (FileErrors.OrDefault(() => File.ReadAllBytes(layout.HostPath(BackupLayout.AuthKeys))) is { } keys)
                File.WriteAllBytes(staging.PathOf(BackupLayout.AuthKeys), keys);
        }

        using var host = new HostChange();
        StopServices(host, paths);
        Console.Out.Write(ReturningAccess.Review(staging, manifest, layout));
        host.KeepOwnFiles(paths);
        host.KeepFiles(installer.Targets.Append(previous));
        installer.Install();
        var started = DateTimeOffset.UtcNow;
        var isStarted = Start(host, paths with { Node = node }, active);
        host.Commit();
        Console.Out.WriteLine($"Restored the files of {node}."
            + (Directory.Exists(previous) ? $" The files that they replaced are in {previous}." : ""));
        foreach (var path in ownKeys)
            Warn($"{path} has new TLS ticket keys, which differ between nodes; share them: ha-agent files add {path}");
        if (!isStarted) throw new BackupException("the files are restored, but no agent runs; start it as shown above");
        Console.Out.WriteLine("Started. Restore each other blank node from the same file now.");
        var haveMet = NodeStart.ShowMeeting(paths);
        NodeStart.Verify();
        if (!haveMet) RequireCurrentKey(paths, started);
        RequireWorking(paths, node, haveMet);
    }

    // A group may need the nodes that have yet to be restored.
    private static void RequireWorking(AgentPaths paths, string node, bool haveMet)
    {
        var list = new ControlRequest(ControlMethod.Files) { Files = new() { Action = FileAction.List } };
        if ((ControlClient.Request(paths, list).Files?.Sets ?? []).SelectMany(static set => set.Nodes)
            .FirstOrDefault(own => own.Node == node && own.State == FileSetState.Failed) is { } failed)
        {
            throw new BackupException($"the node runs, but cannot install its managed files: {failed.Problem}. Remove "
                + "the cause; the agent retries by itself");
        }

        if (haveMet && ControlClient.TryReadSnapshot(paths)?.Groups
            .FirstOrDefault(static group => group.State is GroupState.Failed or GroupState.Blocked) is { } down)
            throw new BackupException($"the node runs, but {down.Id} has failed; 'ha-agent status' shows the cause");
    }

    private static void RequireCurrentKey(AgentPaths paths, DateTimeOffset started)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var events = ReportCommands.Events(agent, after: -200, limit: 200).Select(static entry => entry.Event);
        if (!events.Any(happened => happened.Kind == EventKind.AuthenticationFailed && happened.At >= started)) return;
        throw new BackupException("this node rejects heartbeats that have another key than the backup; copy "
            + $"{Path.Join(paths.ConfigDirectory, "authkeys")} from a running node, and run `ha-agent reload`");
    }

    private static Dictionary<string, string> ReadChanges(string[] addresses)
    {
        var changes = new Dictionary<string, string>();
        foreach (var text in addresses)
        {
            if (text.Split('=') is not [var old, var next] || !IPAddress.TryParse(next, out var address)
                || changes.ContainsValue($"{address}") || !changes.TryAdd(old, $"{address}"))
                throw Symbols.UsageError($"--new-address {text}: use OLD=NEW, with each IP address once");
        }

        return changes;
    }

    private static string? ExistingFile(AgentPaths paths) =>
        new[] { Path.Combine(paths.ConfigDirectory, "ha.cf"), ConfigurationFiles.DocumentPath(paths.StateDirectory) }
            .FirstOrDefault(File.Exists);

    private static ActiveConfiguration Validate(Staging staging, AgentPaths paths, string node)
    {
        var (config, state) = (staging.PathOf(BackupLayout.Config), staging.PathOf(BackupLayout.State));
        var reading = BootstrapFiles.Read(config, node);
        var active = BackupCommand.Validate(reading, state,
            text => text.Replace(config, paths.ConfigDirectory, StringComparison.Ordinal)
                .Replace(state, paths.StateDirectory, StringComparison.Ordinal),
            $"nothing was changed, because the agent would not start on this host as {node} (--node NAME selects "
                + "another node)");
        foreach (var haproxy in ServiceFiles.Haproxies(active).Where(HasProgram))
        {
            var program = haproxy.Parameters.GetValueOrDefault(HaproxyParameters.Binary)
                ?? HaproxyParameters.DefaultBinary;
            if (!File.Exists(program) && !HostServices.Exists(HaproxyParameters.DistributionUnit))
                throw new BackupException($"nothing was changed, because {program} is missing; install HAProxy first");
        }

        foreach (var unit in active.Groups.SelectMany(static group => group.Resources)
            .Where(static resource => resource.Class == "systemd").Select(BootUnits.UnitOf).OfType<string>()
            .Where(static unit => HostServices.HasSystemd && !HostServices.Exists(unit)))
            Warn($"{unit} does not exist on this host; install it, or its group cannot run here");
        return active;

        // A script may start a program of any name.
        static bool HasProgram(ResourceDefinition resource) => resource.Class is "builtin" or "systemd";
    }

    private static void StopServices(HostChange host, AgentPaths paths)
    {
        foreach (var unit in Enumerable.Reverse(HostServices.Own).Where(HostServices.IsActive))
            host.Control("stop", unit);
        if (ControlClient.IsAgentRunning(paths))
        {
            throw new BackupException("nothing was restored, because an agent runs here that systemd does not "
                + "control; stop it first", ExitCode.Refused);
        }
    }

    private static bool Start(HostChange host, AgentPaths paths, ActiveConfiguration active)
    {
        var reading = BootstrapFiles.Read(paths.ConfigDirectory, paths.Node);
        BackupCommand.Validate(reading, paths.StateDirectory, static text => text, "the agent would not start");
        foreach (var finding in reading.Findings) Console.Out.WriteLine($"  {finding}");
        HostInspection.RequireHeartbeatPorts(reading.Configuration!.HaCf);
        NodeStart.StartDashboard(host);
        if (HostServices.HasSystemd && ServiceFiles.Haproxies(active).Any()
            && HostServices.Exists(HaproxyParameters.DistributionUnit))
        {
            // The unit may have a restored drop-in. Its process has the blank host's configuration and holds its ports.
            HostServices.Control("daemon-reload");
            host.Control("stop", HaproxyParameters.DistributionUnit);
        }

        NodeStart.HandOver(host, reading, paths, runsOn: false);
        return NodeStart.StartAgent(host, paths);
    }

    private static bool IsOwn(string host) => RestorePlan.Resolve(host) is { } address && HostNetwork.IsOwn(address);

    private static string InterfaceTo(string host) => HostNetwork.RouteTo(RestorePlan.Resolve(host)
        ?? throw new BackupException($"the name {host} in ha.cf does not resolve; add it to /etc/hosts")).Interface;

    private static void Warn(string warning) => Console.Error.WriteLine($"ha-agent: warning: {warning}");
}
