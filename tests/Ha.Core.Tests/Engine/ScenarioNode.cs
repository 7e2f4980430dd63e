using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Model;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Tests.Engine;

/// <summary>One node of a <see cref="ScenarioCluster"/>: an engine and the truth about its resources.</summary>
internal sealed partial class ScenarioNode(ScenarioCluster cluster, string name, string? machine = null)
{
    private readonly HashSet<string> running = [];
    private readonly EffectList effects = new();
    private readonly PacketReceived packet = new();
    private readonly List<(byte[] Datagram, UInt128 Source)> waiting = [];
    private readonly List<ClusterInput> completedMeanwhile = [];
    private ClusterEngine? engine;
    private bool seenFullView;
    private int incarnation;
    private bool paused;
    private MonotonicTime plannedWake;
    private long lastTicket;

    public string Name { get; } = name;

    /// <summary>What authkeys say when its agent starts.</summary>
    public AuthenticationKeys Keys { get; set; } =
        new(1, [new AuthenticationKey(1, AuthenticationMethod.Sha1, "7c1e5a90b3d8f246e0a1c4b7"u8.ToArray())]);

    /// <summary>The nodes of its ha.cf; null: those of the cluster.</summary>
    public ImmutableArray<string>? Lists { get; set; }

    /// <summary>What else its ha.cf says.</summary>
    public ImmutableArray<string> Directives { get; set; } = [];

    /// <summary>Which machine it is: its name, but for a second one of that name.</summary>
    public string Machine { get; } = machine ?? name;

    /// <summary>Where its packets come from: 10.0.0.x.</summary>
    public UInt128 Address { get; set; } =
        ((UInt128)0xFFFF << 32) | 0x0A000000u | (uint)(machine ?? name).Sum(static letter => letter);

    /// <summary>The number of its present life, as its disk has it.</summary>
    public uint Generation { get; set; } = 100;

    /// <summary>Its own; null: that of the node whose name it bears.</summary>
    public Guid? Uuid { get; set; }

    /// <summary>Decides how an operation ends; null: it succeeds.</summary>
    public Func<RunOperation, OperationOutcome?> Fate { get; set; } = _ => null;

    /// <summary>How long an operation takes; null: as the cluster says.</summary>
    public Func<RunOperation, TimeSpan?> Takes { get; set; } = _ => null;

    /// <summary>What an operation lacks and comes by itself; null: nothing.</summary>
    public Func<RunOperation, WaitCondition?> Lacks { get; set; } = _ => null;

    /// <summary>A precondition that any operation may lack.</summary>
    public static WaitCondition FreeProcess { get; } = WaitMessages.WaitForSystemResource(SystemResource.Processes);

    /// <summary>What a look of a health check finds; null: all is well.</summary>
    public Func<RunCheck, string?> Trouble { get; set; } = _ => null;

    public Func<bool> IsTroubleConclusive { get; set; } = () => false;

    public Func<bool> TroubleSparesConnections { get; set; } = () => false;

    public List<(MonotonicTime At, string Check)> Looks { get; } = [];

    public MonotonicTime AuthorityUntil { get; private set; }

    /// <summary>Addresses that must not be here unless they were started.</summary>
    public ImmutableArray<string> Guarded { get; private set; } = [];

    /// <summary>Whether requests for a virtual IP reach its kernel, and its own ones reach the owner.</summary>
    public bool AnswersProbes { get; set; } = true;

    /// <summary>Whether a third host responds to it.</summary>
    public bool HasNeighbour { get; set; } = true;

    /// <summary>How many such requests its engine has sent.</summary>
    public int HostProbes { get; private set; }

    public int NeighbourProbes { get; private set; }

    public List<FenceNode> Fencings { get; } = [];

    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(10);

    /// <summary>What its disk keeps of the cluster configuration.</summary>
    public required ConfigurationHistory History { get; set; }

    /// <summary>What its disk keeps of the operators' wishes.</summary>
    public ClusterIntents Intents { get; set; } = ClusterIntents.None;

    /// <summary>Longest silence it allows; null: as all.</summary>
    public TimeSpan? Deadtime { get; set; }

    public CommandAnswer? LastAnswer { get; private set; }

    public Halt? Halted { get; private set; }

    public List<ClusterEvent> Events { get; } = [];

    public List<ClusterEvent> EventsOfOthers { get; } = [];

    /// <summary>What its HAProxies were told of their servers, oldest first.</summary>
    public List<(MonotonicTime At, string Resource, ImmutableArray<ServerIntent> Intents)> Applied { get; } = [];

    public List<(MonotonicTime At, string Text)> Operations { get; } = [];

    /// <summary>Operations, and types of messages (<c>ha_order</c>), in the order in which they left.</summary>
    public List<string> Carried { get; } = [];

    /// <summary>Called after each step of the engine, with the version of its snapshot.</summary>
    public Action<long> Stepped { get; set; } = static _ => { };

    /// <summary>Called for each event of any node.</summary>
    public Action<ClusterEvent> Appended { get; set; } = static _ => { };

    public ClusterSnapshot Snapshot => engine!.Snapshot(Clock);

    /// <summary>How far this node's wall clock is ahead.</summary>
    public TimeSpan ClockOffset { get; set; }

    public ClusterTime Clock =>
        cluster.Clock with { UnixMilliseconds = cluster.Clock.UnixMilliseconds + (long)ClockOffset.TotalMilliseconds };

    /// <summary>How punctual the others' heartbeats come in.</summary>
    public HeartbeatGaps Gaps => engine!.Gaps;

    public bool Runs(string resource) => running.Contains(resource);

    public void Start()
    {
        Generation++;
        incarnation++;
        Halted = null;
        var options = cluster.Options(Name, Generation)
            with { SeenFullView = seenFullView, HasCededGrant = HasCededGrant, MissingAddresses = MissingAddresses };
        engine = new ClusterEngine(Uuid is { } uuid ? options with { Uuid = uuid } : options);
        Step(TimeAdvanced.Instance);
    }

    /// <summary>The agent alone dies; what it started goes on.</summary>
    public void KillAgent()
    {
        engine = null;
        incarnation++;
        completedMeanwhile.Clear();
    }

    /// <summary>The machine loses power.</summary>
    public void PowerOff()
    {
        KillAgent();
        running.Clear();
        seenFullView = false;
    }

    /// <summary>Its agent says that it is about to collect garbage.</summary>
    public void ExpectPause() => Step(StallExpected.Instance);

    public bool HasCededGrant { get; set; }

    public bool IsDiskFull { get; set; }

    /// <summary>What its last request to the arbiter said.</summary>
    public Uplink Uplink { get; private set; }

    public ClusterState PlannerState => engine!.State(Clock);

    /// <summary>Whether the peers' probes still reach its virtual IPs when the heartbeats are cut.</summary>
    public bool ServesWithoutHeartbeats { get; set; }

    public void Observes(params ImmutableArray<NodeSighting> sightings) => Step(new SightingsChanged(sightings));

    public void SeesRequestsFail(string address) => Step(new RequestsFailed(address));

    public void SeesGateway(Uplink state) => Step(new GatewayChanged(state));

    public void ExpectRestart() => Step(StallExpected.Restart);

    public void Pause()
    {
        paused = true;
    }

    public void Resume()
    {
        paused = false;
        if (cluster.Now > plannedWake) Step(new LoopStalled(cluster.Now - plannedWake));
        foreach (var (datagram, source) in waiting.ToList()) Receive(datagram, source);
        waiting.Clear();
        foreach (var completed in completedMeanwhile) Step(completed);
        completedMeanwhile.Clear();
        Step(StallDrained.Instance);
        Step(TimeAdvanced.Instance);
    }

    public void Stop() => Step(ShutdownRequested.Instance);

    /// <summary>Stops the agent on a host that is known to keep running.</summary>
    public void StopAgentOnly() => Step(ShutdownRequested.OfAgentOnly);

    /// <summary>Somebody takes a resource away, and the agent notices.</summary>
    public void TakeAway(string resource)
    {
        running.Remove(resource);
        Step(new ResourceDisturbed(resource, VirtualIpMessages.VipRemoved(resource, "eth0")));
    }

    /// <summary>A resource ends by itself, and nobody notices.</summary>
    public void Ends(string resource) => running.Remove(resource);

    /// <summary>A resource runs here without a start.</summary>
    public void Gains(string resource) => running.Add(resource);

    /// <summary>The agent has checked the configuration of a service.</summary>
    public void See(string resource, string hash, string problem = "") =>
        Step(new ServiceConfigurationSeen(resource, hash, problem));

    /// <summary>Whether the ARP rate limit drops the probes of the peer.</summary>
    public bool WithholdsProbes { get; set; }

    /// <summary>The agent sees which precondition a start would lack.</summary>
    public void Misses(string resource, WaitCondition condition) => Step(new ConditionSeen(resource, condition));

    /// <summary>It holds an address, or sees who does on the link; null: it does not see the link.</summary>
    public void Sees(string resource, string? hardware, bool own = false) =>
        Step(new AddressesMapped([new AddressMapping(resource, hardware, own)]));

    /// <summary>Its ha.cf names no ping nodes.</summary>
    public bool LacksPingNodes { get; set; }

    /// <summary>Its agent has asked a ping node.</summary>
    public void ReceivesPing(int node, PingOutcome sight) => Step(new PingCompleted(node, sight));

    /// <summary>So many clients are connected to it, and stay when an address moves away.</summary>
    public int Clients { get; set; }

    /// <summary>The other nodes of addresses that moved, as its agent was told.</summary>
    public List<string> Counterparts { get; } = [];

    /// <summary>Its agent serves so many clients on that an address has left behind; 0: no more.</summary>
    public void Serves(string resource, int connections) => Step(new ClientsDraining(resource,
        connections == 0 ? null : new ClientDrain(connections, cluster.Clock.Wall + TimeSpan.FromMinutes(5))));

    /// <summary>Its agent has asked the fence devices.</summary>
    public void Finds(params FenceDeviceState[] devices) => Step(new FenceDevicesSeen([.. devices]));

    /// <summary>What programs beside the engines of other nodes have said.</summary>
    public List<string> Heard { get; } = [];

    /// <summary>A program beside its engine says something.</summary>
    public void Relay(string? peer, string topic, string text) => Step(new SendSideMessage(peer, topic, text));

    public void SendConfidential(string? peer, string text) =>
        Step(new SendSideMessage(peer, PeerTopics.Files, text));

    public void Installs(params InstalledFileSet[] sets) => Step(new FileSetsInstalled([.. sets]));

    public void Ask(OperatorCommand command) => Step(new OperatorCommanded(command, ++lastTicket));

    /// <summary>Its media can carry nothing any more, or can again.</summary>
    public void HasCarrier(bool has) => Step(new MediumChanged(0, has, ""));

    /// <summary>Its agent has sampled the traffic of its virtual IPs.</summary>
    public void SeesTraffic(params string[] resources) => Step(new ClientTrafficSeen([.. resources]));

    public void Reports(EventKind kind, string subject, Message message) =>
        Step(new ShellReported { Kind = kind, Severity = EventSeverity.Info, Subject = subject, Message = message });

    /// <summary>Its agent hears that another host claims an address it holds.</summary>
    public void ReceivesRival(string resource) => Step(new ShellReported
    {
        Kind = EventKind.AddressConflict, Severity = EventSeverity.Error, Subject = resource,
        Message = VirtualIpMessages.VipConflictWithHost("192.168.1.100", "02:00:00:00:00:01", "eth0", Message.None),
    });

    /// <summary>The medium that the driver names for a sender, and whether that is a guess.</summary>
    public Func<UInt128, (int Medium, bool IsGuessed)> MediumOf { get; set; } = static _ => (0, false);

    public void Receive(byte[] datagram, UInt128 source = default)
    {
        if (engine is null) return;
        if (paused)
        {
            waiting.Add((datagram, source));
            return;
        }

        packet.Datagram = datagram;
        packet.Source = source;
        (packet.Medium, packet.IsMediumGuessed) = MediumOf(source);
        DescribeAddresses(packet);
        Step(packet);
    }

    private void Step(ClusterInput input)
    {
        if (paused && input is OperationCompleted) completedMeanwhile.Add(input);
        if (engine is null || paused) return;
        effects.Clear();
        engine.Step(Clock, input, effects);
        var followUps = new List<OperationCompleted>();
        foreach (var effect in effects.Items) Execute(effect, followUps);
        if (engine is null) return;
        Stepped(engine.SnapshotVersion);
        if (followUps.Count == 1) Step(followUps[0]);
        else if (followUps.Count > 1) Step(new OperationsCompleted([.. followUps]));
        ScheduleWake();
    }

    private static string TypeOf(ReadOnlySpan<byte> datagram)
    {
        var text = System.Text.Encoding.Latin1.GetString(datagram);
        var at = text.IndexOf("t=", StringComparison.Ordinal) + 2;
        return text[at..text.IndexOfAny([',', '\n'], at)].Replace("ha_enc_", "ha_", StringComparison.Ordinal)
            .Replace("ha_ses_", "ha_", StringComparison.Ordinal);
    }

    private void ScheduleWake()
    {
        if (engine is null || engine.NextDeadline == MonotonicTime.Never) return;
        plannedWake = MonotonicTime.Max(engine.NextDeadline, cluster.Now);
        var (scheduledLife, wake) = (incarnation, plannedWake);
        cluster.At(wake, () =>
        {
            if (incarnation == scheduledLife && engine is not null && engine.NextDeadline <= cluster.Now)
                Step(TimeAdvanced.Instance);
        });
    }
}
