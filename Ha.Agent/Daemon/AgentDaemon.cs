using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Administration.Backups;
using Ha.Agent.Daemon.Composition;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Monitoring.Drills;
using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.Media;
using Ha.Agent.Node.State;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Resources.Hooks;
using Ha.Agent.Resources.Respawn;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Daemon;

/// <summary>
/// One run of the agent: its parts put together, from the new generation to the last flushed log line.
/// </summary>
internal sealed class AgentDaemon : IDisposable
{
    private readonly AgentPaths paths;
    private readonly HaCf settings;
    private readonly EngineOptions options;
    private readonly InputQueue inputs = new();
    private readonly Publication publication = new();
    private readonly Lateness lateness = new();
    private readonly RouteSocket routes = new();
    private readonly AgentReports reports;
    private readonly DocumentWarnings warnings;
    private readonly BackgroundFileWriter files;
    private readonly ConfigurationStore store;
    private readonly EventJournal journal;
    private readonly MissedEvents missed;
    private readonly EventHooks hooks;
    private readonly PeerMessages messages = new();
    private readonly PeerNames names;
    private readonly LoopMedia media;
    private readonly RunningScripts scripts;
    private readonly NodeServices services;
    private readonly SafetyDevices safety;
    private readonly DocumentCheck documents;
    private readonly DocumentReader reader;
    private readonly AgentRequests agents;
    private readonly ArchiveProcess archives;
    private readonly PingNodes pings;
    private readonly ClientTrafficWatch traffic;
    private readonly PendingCommands commands;
    private readonly ClusterLoop loop;
    private readonly JitterReader jitter;
    private readonly NodeDrills drills;
    private readonly IncidentWatch incidents;
    private readonly ManagedServices managed;
    private readonly StopRequests stops;
    private readonly RespawnedPrograms respawned;

    private AgentDaemon(AgentPaths paths, string node, BootstrapConfiguration configuration, ConfigurationStart start,
        ControlAccess access, WatchdogOpening watchdog, bool foreground)
    {
        (this.paths, settings) = (paths, configuration.HaCf);
        reports = new AgentReports(node, settings, inputs, foreground);
        warnings = new DocumentWarnings(configuration, start, ConfigurationFiles.DocumentPath(paths.StateDirectory),
            () => store!.Current.Current?.Document, reports.OfResource, reports.OfResolved);
        var identity = new NodeIdentity(paths, node, settings);
        var fullView = FullViewFile.Of(paths.RuntimeDirectory);
        options = configuration.ToEngineOptions(node, identity.Uuid, identity.Generation, identity.Seed) with
        {
            Configuration = start.Active!,
            History = start.History,
            Intents = start.Intents,
            SeenFullView = fullView.Read(),
            Warnings =
            [
                .. configuration.Findings.Where(finding => !finding.IsPassing)
                .Concat(start.Findings.Except(warnings.Findings))
                    .Select(finding => finding.ToString()),
                .. watchdog.Warnings,
            ],
            HasWatchdog = watchdog.Open is not null,
            Hardware = HostHardware.Read(routes),
        };

        foreach (var warning in identity.Warnings) reports.Warn(warning);
        foreach (var passing in configuration.Findings.Where(finding => finding.IsPassing))
            reports.Warn(passing.ToString());
        files = new BackgroundFileWriter(
            paths.StateDirectory, reports.OfStorage, () => access.CreateDirectory(paths.StateDirectory));
        identity.Persist(files);
        Thread.Sleep(identity.Pause);
        store = new ConfigurationStore(paths.StateDirectory, start.History, reports.OfStorage)
        {
            FullView = fullView, Attempted = publication.Renew,
        };
        journal = new EventJournal(
            new JournalOptions(Path.Combine(paths.StateDirectory, "journal")), reports.OfStorage);
        missed = new MissedEvents(journal, node, OtherMembers, inputs.TryPost);
        names = new PeerNames(settings.Media);
        var solicitor = new PeerSolicitor(settings.Media, settings.Keepalive, routes)
        {
            IsSilenceExpected = () => services!.Bridge.IsOn,
        };
        media = new LoopMedia(settings.Media, solicitor, names.Find,
            line => new SerialLine(line, configuration.Keys, settings.Deadtime,
                medium => SerialWitness.IsReachableElsewhere(publication.Current?.Snapshot, medium)));
        scripts = new RunningScripts(Path.Combine(paths.RuntimeDirectory, "running-scripts"));
        foreach (var leftOver in scripts.EndLeftOvers())
            reports.Warn($"Killed {leftOver}, left over from the previous agent, before probing the resources.");

        var context = new AgentContext
        {
            Paths = paths, Node = node, Settings = settings, Inputs = inputs, Publication = publication,
            Reports = reports, Shortages = new Shortages(node, inputs.TryPost), Routes = routes, Scripts = scripts,
            Environment = ScriptEnvironment.Create(paths, node, settings), Groups = ControlGroup.Open(),
            Authority = new LoopAuthority(lateness, LoopAuthority.MaxSilence(settings.Keepalive)),
        };
        var (environment, groups) = (context.Environment, context.Groups);
        hooks = new EventHooks(
            new HookPrograms(Path.Combine(paths.ConfigDirectory, "hooks.d"), environment.Variables), groups,
            new HookLimits(), inputs.TryPost, context.Shortages);
        services = new NodeServices(context, options.Configuration, result => loop!.Completed(result), Execute);
        var (complete, stored) = (publication.Complete, new StoredOperations(store));
        publication.Complete = snapshot => stored.Complete(complete(snapshot));
        publication.FurtherWarnings = () =>
            services.Warnings.Concat(warnings.Findings.Select(static finding => finding.ToString()));
        var place = new ArbiterIdentity(node, identity.Uuid.ToString(), settings.Nodes);
        safety = new SafetyDevices(context, place, watchdog.Open, options.Configuration.Safety);
        var facts = new ClusterFacts(settings.Nodes, settings.Deadtime, settings.Keepalive, options.HasWatchdog);
        reader = new DocumentReader(facts, () => store.Current.Current?.Document);
        var inventory = new AgentInventory(environment, groups);
        agents = new AgentRequests(
            inventory, safety.Fences.Agents, safety.Fences.Tester, () => store.Current.Current?.Document);
        documents = new DocumentCheck(facts, new ResourceCheck(environment, inventory),
            safety.Fences.Check, () => store.Current.Current?.Document)
        {
            Node = node,
            Arbiter = new ArbiterCheck(place, ArbiterProgram.Own),
        };
        archives = new ArchiveProcess(paths with { Node = node });
        commands = new PendingCommands(inputs);
        publication.WakeLoop = inputs.Wake;
        drills = new NodeDrills(context, services, commands, options.HasWatchdog);
        var roles = new RoleLog(node, line => reports.Log(LogLevel.Notice, line));
        publication.Published = roles.Observe;
        var incidentFile = new IncidentFile(paths.StateDirectory, paths.RuntimeDirectory);
        incidents = new(new(node, settings.Deadping), incidentFile, publication, inputs.TryPost, reports.Warn);
        services.Watch.AddSource(new HostFindings(node, () => services.Haproxies.All
            .Select(static haproxy => haproxy.Settings.MainPath).Select(Path.GetDirectoryName).OfType<string>()
            .Prepend(paths.StateDirectory), incidentFile).Find);
        managed = new ManagedServices(context, services.Host, store, commands, facts,
            canEncrypt: configuration.Keys.Active.Method != AuthenticationMethod.Crc);
        documents.Services = managed.Generator.CheckIfReadable;
        publication.Published += managed.Files.Observe;
        publication.Published += _ => services.Observe();
        services.Bridge.SwitchOff = managed.SwitchOffBridge;
        services.Watch.AddSource(managed.FindProblems);
        var engine = new ClusterEngine(options);
        var effects = new EffectDispatcher(services, safety, context.Authority, commands,
            new ConfigurationEffects(store, services, safety, documents, warnings, reports, inputs),
            new EventRecorder(journal, missed, reports, roles, incidents, hooks, publication), RoutePeerMessages());
        loop = new ClusterLoop(LoopEngine.Of(engine), LoopClocks.System, media, inputs, effects, publication, lateness,
            new StallWatch(settings.Keepalive, settings.Deadtime, () => engine.IsExcused));
        jitter = new JitterReader(options, engine.Gaps, loop.Pauses, LoopClocks.Monotonic);
        pings = new PingNodes(settings.PingNodes, settings.Keepalive, settings.Deadping, inputs.TryPost, reports.Warn);
        traffic = new ClientTrafficWatch(HeldDuringPartition, inputs.TryPost, reports.Warn);
        stops = new StopRequests(paths, node, inputs, reports, PrepareRestart);
        respawned = new RespawnedPrograms(settings.Programs, new RespawnContext(
            () => publication.Current?.Snapshot.View is not null, scripts, environment.Variables, reports.OfProgram,
            () => stops.Take(PosixSignal.SIGTERM)));
    }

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
        foreach (var problem in problems) daemon.reports.Warn(problem);
        return daemon.Live(access);

        AgentDaemon Begin()
        {
            try
            {
                return new AgentDaemon(paths, node, configuration, start, access, opening, foreground);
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
        respawned.Dispose();
        managed.Dispose();
        incidents.Dispose();
        drills.Dispose();
        safety.Dispose();
        pings.Dispose();
        traffic.Dispose();
        hooks.Dispose();
        services.Dispose();
        scripts.Dispose();
        routes.Dispose();
        media.Dispose();
        names.Dispose();
        store.Dispose();
        files.Dispose();
        missed.Dispose();
        journal.Dispose();
        reports.Dispose();
        publication.Dispose();
        inputs.Dispose();
    }

    private PeerMessageRouter RoutePeerMessages() => new(services, messages, publication, new()
    {
        [PeerTopics.MissedEvents] = missed.Receive,
        [PeerTopics.ValidationRequest] = new PeerValidationResponder(reader, documents, inputs.SendToPeers).Receive,
        [PeerTopics.Clients] = services.Clients.Receive,
        [PeerTopics.Drill] = drills.Receive,
        [PeerTopics.ArchiveRequest] = new PeerArchiveServer(archives.Part, inputs.SendToPeers).Receive,
        [PeerTopics.Incidents] = incidents.Receive,
        [PeerTopics.Files] = managed.Files.Receive,
        [PeerTopics.TablePeers] = managed.Peers.Receive,
    });

    private int Live(ControlAccess access)
    {
        reports.Log(LogLevel.Info, $"Configuration validated. Starting HaAppliance {Version} on {options.LocalNode}, " +
            $"generation {options.Generation}");
        reports.Log(LogLevel.Info, $"Heap limit: {MemoryCeiling.Mebibytes} MiB");
        if (settings.Realtime)
        {
            reports.Warn(RealTime.PreferThreads());
            reports.Warn(RealTime.LockMemory());
            reports.Warn(RealTime.ShieldFromOutOfMemory());
        }

        missed.Start();
        managed.Files.Start();
        using var load = new LoadSampler(inputs, reports.Warn);
        var server = ControlServer.Start(paths.RuntimeDirectory, access, new ControlSources
        {
            Node = new NodeQueries(options, services, safety, store, journal, inputs, jitter, drills),
            Validate = documents.FindAsync, WarnOfDocument = reports.OfDocument, Log = reports.Warn,
            Publication = publication, Commands = commands, Lateness = lateness,
            ReportAlertSender = services.Observations.LocalSender.Report,
            Documents = reader, Messages = messages, Backup = archives.Backup, PrepareRestart = PrepareRestart,
            SupportBundle = archives.SupportBundle,
            Incidents = () => incidents.Recent, Files = new FileRequests(managed.Files).Respond,
            Services = managed.Requests.RespondAsync, Certificates = managed.Certificates.Respond,
            Agents = agents.RespondAsync, Restrict = managed.Merger.Restrict,
        });
        using var signals = new AgentSignals(stops.Take);

        var end = RunLoop();
        // After a clean stop no reset is needed, and without the loop there is no authority to feed it.
        if (end is { Clean: true }) reports.Warn(safety.StopWatchdog());
        if (end is not null) respawned.Stop();
        reports.Warn(SystemdNotice.Send("STOPPING=1"));
        reports.Log(LogLevel.Info, $"Heartbeat loop: longest stall {loop.Pauses.Longest.TotalMilliseconds:F3} ms; " +
            $"{GC.CollectionCount(0)} garbage collections, " +
            $"{GC.GetTotalPauseDuration().TotalMilliseconds:F3} ms in total");
        server.DisposeAsync().AsTask().Wait(TimeSpan.FromSeconds(2));
        if (end is null) return ExitCode.Failed;

        services.Operations.Dispose();
        if (end.Clean) services.Leave();
        var departure = $"Node {options.LocalNode} has left the cluster";
        if (end.Clean) reports.Log(LogLevel.Info, departure);
        else reports.Log(LogLevel.Critical, $"{departure} without stopping all resources ({end.Detail})");
        // systemd restarts the agent only after a failure.
        return end.Clean && !stops.Returns ? ExitCode.Done : ExitCode.Failed;
    }

    private static string Version => typeof(AgentDaemon).Assembly.GetName().Version!.ToString(3);

    /// <summary>The engine's halt; null if the loop crashed, in which case the agent must exit.</summary>
    private Halt? RunLoop()
    {
        Halt? end = null;
        var thread = new Thread(() =>
        {
            try
            {
                if (settings.Realtime) reports.Warn(RealTime.ScheduleCallingThread(settings.RealtimePriority));
                end = loop.Run();
            }
            catch (Exception e)
            {
                // A broken invariant or device: this node crashes, which the cluster survives. Resources keep running.
                reports.Log(LogLevel.Emergency, $"The heartbeat loop crashed, so the agent is exiting: {e}");
                Console.Error.WriteLine($"EMERG: The heartbeat loop crashed, so the agent is exiting: {e}");
            }
        }) { Name = "ha-loop" };
        thread.Start();
        reports.Warn(SystemdNotice.Send("READY=1"));
        thread.Join();
        return end;
    }

    private IEnumerable<(string Resource, IPAddress Address)> HeldDuringPartition() =>
        publication.Current?.Snapshot.Nodes
            .Any(static node => node.MayStillServe || node.State == NodeState.HalfConnected) == true
            ? services.Addresses.Managed.Where(static vip => vip.Phase == AddressPhase.Held)
                .Select(static vip => (vip.Resource, vip.Settings.Address))
            : [];

    private bool Execute(OperatorCommand command) =>
        commands.SubmitAsync(command, null, CancellationToken.None).GetAwaiter().GetResult().Rejection is null;

    private void PrepareRestart() => RestartGrace.Begin(inputs, services.Addresses);

    private IEnumerable<string> OtherMembers() =>
        publication.Current?.Snapshot.View?.Members.Where(member => member != options.LocalNode) ?? [];
}
