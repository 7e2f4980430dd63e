using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.State;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Setup;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Commands.Setup;

/// <summary>Starts a node whose files have been written.</summary>
internal static class NodeStart
{
    private static readonly TimeSpan MeetingLimit = TimeSpan.FromSeconds(20), ListenLimit = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Stops the host from starting the cluster's services at boot, and reports it.</summary>
    /// <param name="runsOn">Leaves running services up, because this node will serve.</param>
    public static void HandOver(HostChange host, BootstrapReading reading, AgentPaths paths, bool runsOn)
    {
        if (!HostServices.HasSystemd) return;
        var resources = Resources(reading, paths);
        foreach (var warning in MetaUnits.Findings(resources)) Console.Out.WriteLine($"  {warning}");
        var units = resources.Select(UnitOf).OfType<string>().Distinct().Where(HostServices.Exists).ToList();
        foreach (var unit in units)
        {
            var (enabled, active) = (HostServices.IsEnabled(unit), HostServices.IsActive(unit));
            if (enabled)
            {
                host.Control("disable", unit);
                ControlAccess.OfThisMachine().CreateDirectory(paths.StateDirectory);
                File.AppendAllText(Path.Combine(paths.StateDirectory, AgentPaths.HandedOverFile), unit + "\n");
            }

            // The agent starts an unused HAProxy with the argument for services, which a reload could not add.
            var isUnused = resources.Any(resource => resource.HaproxyUnit == unit
                && !HaproxySetup.Of(isSystemdResource: false, resource.Parameters).HasFrontend);
            if (active && (!runsOn || isUnused)) host.Control("stop", unit);
            var stopped = active && !runsOn;
            if (!enabled && !stopped) continue;
            var changed = (enabled, stopped) switch
            {
                (true, true) => "was stopped and no longer starts at boot",
                (true, false) => "no longer starts at boot",
                _ => "was stopped",
            };
            Console.Out.WriteLine($"Handed over: {unit} {changed}; the cluster decides where it runs");
        }
    }

    /// <summary>What the agent will run: cluster.json if it exists, else haresources.</summary>
    public static ActiveConfiguration? Configuration(BootstrapReading reading, AgentPaths paths) =>
        ConfigurationFiles.Read(paths.StateDirectory, reading.Configuration!, TimeProvider.System).Active;

    public static List<ResourceDefinition> Resources(BootstrapReading reading, AgentPaths paths) =>
        [.. (Configuration(reading, paths)?.Groups ?? []).SelectMany(static group => group.Resources)];

    /// <summary>Marks the node as new, so that an HAProxy without a frontend raises no warning yet.</summary>
    public static void MarkAsNew(AgentPaths paths)
    {
        ControlAccess.OfThisMachine().CreateDirectory(paths.StateDirectory);
        new FirstFrontend(paths.StateDirectory).Await();
    }

    /// <summary>Prints what the operator must do next if an HAProxy has no frontend.</summary>
    public static void NameNextStep(ConfigurationDocument document)
    {
        if (!document.Services.IsEmpty) return;
        foreach (var resource in document.Resources.Where(HaproxySetup.IsHaproxy))
        {
            if (HaproxySetup.Of(resource) is not { HasFrontend: false } haproxy) continue;
            Console.Out.WriteLine("HAProxy has no frontend, so clients are refused. "
                + (resource.Type == HaproxyParameters.Type
                    ? "When all nodes have joined, add a service on the dashboard's Services page, or run:\n"
                        + $"    ha-agent service add web --listen {FirstAddress(document)}:80 --server HOST:PORT"
                    : $"Next, add one to {HaproxyParameters.ConfigPaths(haproxy.Config)[0]} on every node, and run "
                        + "`systemctl reload haproxy`."));
        }
    }

    /// <summary>
    /// Starts the API and the dashboard, now and at each boot. They come first, because their failure can be undone
    /// without disturbing a service.
    /// </summary>
    /// <exception cref="SetupException">One of them has exited.</exception>
    public static void StartDashboard(HostChange host)
    {
        if (HostServices.Own.Skip(1).Where(HostServices.Exists).ToArray() is not [_, ..] installed) return;
        host.Control("enable", installed);
        host.Control("restart", installed);
        foreach (var unit in installed)
        {
            for (var left = ListenLimit; left > TimeSpan.Zero && !Listens(unit); left -= PollInterval)
                Thread.Sleep(PollInterval);
        }

        static bool Listens(string unit) => HostServices.MainProcess(unit) is { } process
            ? Listeners.HasAny(process)
            : throw new SetupException($"{unit} does not start. Remove the cause that `journalctl -u {unit}` shows, "
                + $"or do without it (`systemctl mask {unit}`), and retry");
    }

    /// <summary>Starts the agent, now and at each boot. systemd waits until it is ready.</summary>
    /// <returns>False if it has no unit: the programs were not installed by the package.</returns>
    public static bool StartAgent(HostChange host, AgentPaths paths)
    {
        var agent = HostServices.Own[0];
        if (!HostServices.Exists(agent))
        {
            Console.Out.WriteLine("No systemd units are installed. Start the agent manually: ha-agent run "
                + $"--config-dir {paths.ConfigDirectory}");
            return false;
        }

        host.Control("enable", agent);
        host.Control("restart", agent);
        return true;
    }

    /// <summary>A service of the product that is installed, but does not run; null if there is none.</summary>
    private static string? FindFailed() => HostServices.Own.FirstOrDefault(static unit => HostServices.Exists(unit)
        // A unit that fails and is restarted again and again is "activating".
        && HostServices.Run("/usr/bin/systemctl", ["is-active", "--quiet", unit]).Code != 0);

    /// <summary>Call it some time after <see cref="StartAgent"/>.</summary>
    public static void Verify()
    {
        if (FindFailed() is { } unit)
            throw new SetupException($"the node is configured, but {unit} does not run: journalctl -u {unit}");
    }

    /// <summary>Waits until all nodes have joined, and prints the status summary.</summary>
    /// <returns>Whether a heartbeat of every node has arrived.</returns>
    public static bool ShowMeeting(AgentPaths paths)
    {
        var snapshot = Await(paths, MeetingLimit, met => met.Transition is null
            && met.Nodes.All(static node => node is { State: NodeState.Online, Product: not NodeProduct.Keepalived })
            && met.Groups.All(static group => group.State == GroupState.Active) && !AreFilesUpdating(paths));
        if (snapshot is null) return false;
        Console.Out.WriteLine();
        TerminalText.Write(StatusSummary.Of(snapshot, [], DateTimeOffset.UtcNow));
        return snapshot.Nodes.All(static node => node.Product != NodeProduct.Keepalived
            && node.State is not (NodeState.Unknown or NodeState.Dead or NodeState.HalfConnected));
    }

    /// <summary>
    /// The first snapshot that meets a condition, or else the last one; null if the agent does not run.
    /// </summary>
    public static ClusterSnapshot? Await(AgentPaths paths, TimeSpan timeout, Func<ClusterSnapshot, bool> condition)
    {
        ClusterSnapshot? snapshot = null;
        for (var left = timeout; left > TimeSpan.Zero; left -= PollInterval)
        {
            snapshot = ControlClient.TryReadSnapshot(paths) ?? snapshot;
            if (snapshot is not null && condition(snapshot)) break;
            Thread.Sleep(PollInterval);
        }

        return snapshot;
    }

    // The installation of the first services can restart an adopted HAProxy.
    private static bool AreFilesUpdating(AgentPaths paths)
    {
        try
        {
            var list = new ControlRequest(ControlMethod.Files) { Files = new() { Action = FileAction.List } };
            return (ControlClient.Request(paths, list).Files?.Sets ?? [])
                .SelectMany(static set => set.Nodes).Any(static node => node.State == FileSetState.Updating);
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            return true;
        }
    }

    private static string FirstAddress(ConfigurationDocument document) => document.Resources
        .Where(static resource => resource.Type == "builtin:vip")
        .Select(static resource => HostNetwork.InUrl(ClusterLayout.AddressOf(resource).ToString()))
        .FirstOrDefault("VIRTUAL-IP");

    // An HAProxy that the agent starts itself with the default files takes the place of the distribution's unit.
    public static string? UnitOf(ResourceDefinition resource) => BootUnits.UnitOf(resource)
        ?? (resource.IsHaproxy && HaproxyParameters.ConfigPaths(resource.Parameters.GetValueOrDefault(
            HaproxyParameters.Config, HaproxyParameters.DefaultConfig))[0] == HaproxyParameters.DefaultConfig
            ? HaproxyParameters.DistributionUnit : null);
}
