using Ha.Agent.Addresses;
using Ha.Agent.Addresses.Cloud;
using Ha.Agent.Administration;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Blocking;
using Ha.Agent.Forwarding;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing;
using Ha.Agent.LoadBalancing.Ipvs;
using Ha.Agent.Monitoring;
using Ha.Agent.Monitoring.Drills;
using Ha.Agent.Monitoring.Moves;
using Ha.Agent.Node;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Hooks;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Agent.Resources;
using Ha.Agent.Resources.Respawn;
using Ha.Agent.Safety;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Daemon;

/// <summary>One run of the agent, from the new generation to the last flushed log line.</summary>
internal sealed partial class AgentDaemon : IDisposable
{
    private readonly AgentContext agent;
    private readonly FeatureSet features;
    private readonly OwnAddressFeature own;
    private readonly HeartbeatFeature heartbeat;
    private readonly HaproxyFeature haproxy;
    private readonly LoadBalancerFeature balancer;
    private readonly AddressFeature addresses;
    private readonly ResourceFeature resources;
    private readonly CheckFeature checks;
    private readonly ProbeFeature probes;
    private readonly MoveFeature moves;
    private readonly SafetyFeature safety;
    private readonly ConfigurationFeature configuration;
    private readonly ControlFeature control;
    private readonly StopRequests stops;

    // The order matters at the end: the watchdog halts first, and addresses leave before slow hooks run.
    private AgentDaemon(AgentContext agent, ConfigurationStart start, ControlAccess access, WatchdogOpening watchdog)
    {
        (this.agent, features) = (agent, new(agent.Publication));
        var warnings = new DocumentWarnings(agent.Bootstrap, start,
            ConfigurationFiles.DocumentPath(agent.Paths.StateDirectory), () => agent.Store.Current.Current?.Document,
            agent.Reports.OfResource, agent.Reports.OfResolved);
        var lasting = agent.Bootstrap.Findings.Where(static finding => !finding.IsPassing)
            .Concat(start.Findings.Except(warnings.Findings)).Select(static finding => $"{finding}");

        var journal = features.Add(new JournalFeature(agent));
        own = features.Add(new OwnAddressFeature(agent));
        heartbeat = features.Add(
            new HeartbeatFeature(agent, this, [.. lasting, .. watchdog.Warnings], start.Intents, own.Missing));
        haproxy = features.Add(new HaproxyFeature(agent, heartbeat.Jitter));
        balancer = features.Add(new LoadBalancerFeature(agent, haproxy.Host));
        features.Add(new ServerCommandFeature(agent.View, haproxy.Instances, balancer.FindService));
        var cloud = CloudFeature.Of(agent);
        addresses = features.Add(new AddressFeature(agent, haproxy.Instances, cloud, balancer.SwitchOffBridge));
        stops = new(agent, addresses.PrepareRestart);
        resources = features.Add(
            new ResourceFeature(agent, addresses.Operations, haproxy.Instances, cloud, heartbeat.Completed));
        features.Add(cloud);
        checks = features.Add(new CheckFeature(agent, haproxy.Instances));
        features.Add(EventHooks.Of(agent));
        features.Add(new RoleHooks(agent));
        features.Add(Director.Of(agent, checks.Kinds));
        probes = new ProbeFeature(agent, features, haproxy, addresses.Keeper);
        features.Add(new ForwardingFeature(agent, addresses, haproxy.Instances, checks.Kinds, probes));
        features.Add(new BlockFeature(agent, haproxy.Instances));
        features.Add(probes);
        features.Add(new ConnectivityFeature(agent, addresses.Keeper));
        features.Add(new IncidentFeature(agent, haproxy.Instances, probes.Readings));
        features.Add(new NodeDrills(agent, haproxy));
        moves = features.Add(new MoveFeature(agent.View, addresses.Keeper));
        features.Add(BackupFeature.Of(agent));
        features.Add(new SettingsFeature(agent, features.Add(BackupSchedule.Of(agent)), haproxy.Instances));
        features.Add(RebootFeature.Of(agent));
        features.Add(new SetupFileFeature(SetupFileCopies.Of(agent.Paths)));
        features.Add(RespawnedPrograms.Of(agent, () => stops.Take(PosixSignal.SIGTERM)));
        safety = features.Add(new SafetyFeature(agent, watchdog.Open));
        configuration = features.Add(
            new ConfigurationFeature(agent, features, warnings, safety, balancer, haproxy.Instances));
        control = features.Add(new ControlFeature(agent, access, journal.Journal, features.Routes));
    }

    private static string Version => typeof(AgentDaemon).Assembly.GetName().Version!.ToString(3);

    /// <summary>Runs until the node has left the cluster; the result is the exit code.</summary>
    public static int Run(
        AgentPaths paths, string node, BootstrapConfiguration configuration, ConfigurationStart start,
        ControlAccess access, IReadOnlyList<string> problems, bool foreground)
    {
        RuntimeThreads.Make();
        MemoryCeiling.Enforce();
        DescriptorReserve.Fill();
        var opening = WatchdogOpening.Of(configuration.HaCf, start.Active!.Safety, new WatchdogDriver());
        using var daemon = Begin();
        foreach (var problem in problems) daemon.agent.Reports.Warn(problem);
        return daemon.Live();

        AgentDaemon Begin()
        {
            try
            {
                return new(new(paths, node, configuration, start, hasWatchdog: opening.Open is not null, foreground,
                    () => access.CreateDirectory(paths.StateDirectory)), start, access, opening);
            }
            catch
            {
                // An agent that cannot start has nothing running that a reset would have to end.
                opening.Open?.Stop();
                throw;
            }
        }
    }

    public void Dispose()
    {
        features.Dispose();
        agent.Dispose();
    }

    private int Live()
    {
        var reports = agent.Reports;
        reports.Log(LogLevel.Info, $"Configuration validated. Starting HaAppliance {Version} on {agent.Node}, " +
            $"generation {agent.Identity.Generation}");
        reports.Log(LogLevel.Info, $"Heap limit: {MemoryCeiling.Mebibytes} MiB");
        if (agent.Settings.Realtime)
        {
            reports.Warn(RealTime.PreferThreads());
            reports.Warn(RealTime.LockMemory());
            reports.Warn(RealTime.ShieldFromOutOfMemory());
        }

        features.Start();
        using var signals = new AgentSignals(stops.Take);
        var end = heartbeat.Run();

        if (end is not null) features.Halt(end.Clean);
        reports.Warn(SystemdNotice.Send("STOPPING=1"));
        reports.Log(LogLevel.Info, $"Heartbeat loop: longest stall {heartbeat.LongestStall.TotalMilliseconds:F3} ms; " +
            $"{GC.CollectionCount(0)} garbage collections, " +
            $"{GC.GetTotalPauseDuration().TotalMilliseconds:F3} ms in total");
        control.Close();
        if (end is null) return ExitCode.Failed;

        if (end.Clean) features.Leave();
        var departure = $"Node {agent.Node} has left the cluster";
        if (end.Clean) reports.Log(LogLevel.Info, departure);
        else reports.Log(LogLevel.Critical, $"{departure} without stopping all resources ({end.Detail})");
        // systemd restarts the agent only after a failure, and not after a configuration error.
        if (end.IsForOlderPeer) return ExitCode.Configuration;
        return end.Clean && !stops.Returns ? ExitCode.Done : ExitCode.Failed;
    }
}
