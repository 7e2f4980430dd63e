using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.Media;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Agent.Daemon;

/// <summary>The engine, its heartbeat links, and the real-time thread that connects them.</summary>
internal sealed class HeartbeatFeature : Feature
{
    private readonly AgentContext agent;
    private readonly PeerNames names;
    private readonly LoopMedia media;
    private readonly ClusterLoop loop;
    private LoadSampler? load;

    /// <param name="warnings">The warnings that last as long as this agent.</param>
    public HeartbeatFeature(AgentContext agent, IEffectSink effects, ImmutableArray<string> warnings,
        ClusterIntents intents, ImmutableArray<string> missingAddresses)
    {
        this.agent = agent;
        var (settings, identity) = (agent.Settings, agent.Identity);
        var options = agent.Bootstrap.ToEngineOptions(
            agent.Node, identity.Uuid, identity.Generation, identity.Seed, SessionKey.Create());
        options = options with
        {
            Configuration = agent.Configuration, History = agent.Store.Current, Intents = intents, Warnings = warnings,
            SeenFullView = agent.Store.FullView.Read(), HasWatchdog = agent.Facts.HasWatchdog,
            HasCededGrant = CessionFile.Exists(agent.Paths.StateDirectory), MissingAddresses = missingAddresses,
            CanDrain = PacketFilter.Lack is null, VerifiesMoves = true, TriesConfigurations = true,
            ObservesServers = true, Hardware = HostHardware.Read(agent.Routes),
        };
        names = new(settings.Media);
        var solicitor = new PeerSolicitor(settings.Media, settings.Keepalive, agent.Routes, agent.Arp)
        {
            IsSilenceExpected = () => !agent.Configuration.Vrrp.IsEmpty,
        };
        media = new(settings.Media, solicitor, names.Find, line => new SerialLine(line, agent.Bootstrap.Keys,
            settings.Deadtime, medium => SerialWitness.IsReachableElsewhere(agent.Cluster, medium)));
        var engine = new ClusterEngine(options);
        loop = new(LoopEngine.Of(engine), LoopClocks.System, media, agent.Inputs, effects, agent.Publication,
            agent.Lateness, new StallWatch(settings.Keepalive, settings.Deadtime, () => engine.IsExcused));
        Jitter = new(options, engine.Gaps, loop.Pauses, LoopClocks.Monotonic);
    }

    public JitterReader Jitter { get; }

    public TimeSpan LongestStall => loop.Pauses.Longest;

    /// <summary>Takes the result of a resource operation, on any thread.</summary>
    public Action<OperationCompleted> Completed => loop.Completed;

    public override void Register(FeatureRoutes routes)
    {
        routes.OnRequest(ControlMethod.Jitter, call => call.Reply with
        {
            Jitter = Jitter.Read(LoopClocks.System.Now()) with
            {
                GarbageCollections = GC.CollectionCount(0),
                GarbagePausesMs = GC.GetTotalPauseDuration().TotalMilliseconds,
            },
        });
    }

    public override void Start() => load = new(agent.Inputs, agent.Reports.Warn);

    /// <summary>Blocks until the engine halts; null if the loop has crashed, so that the agent must exit.</summary>
    public Halt? Run()
    {
        var (settings, reports) = (agent.Settings, agent.Reports);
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

    public override void Dispose()
    {
        load?.Dispose();
        media.Dispose();
        names.Dispose();
    }
}
