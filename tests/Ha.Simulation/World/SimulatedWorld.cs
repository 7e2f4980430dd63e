using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// N machines with real engines in virtual time: one queue, one seed, no thread. Equal seeds and equal plans give equal
/// runs, event by event.
/// </summary>
public sealed partial class SimulatedWorld
{
    /// <summary>Most nodes that a run may have.</summary>
    public const int MaxNodes = 5;

    private const long InspectEvery = 500 * Micros.Millisecond;

    private readonly FaultPlan plan;
    private readonly ImmutableArray<SimulatedNode> nodes;
    private long clogReleasedAt = long.MinValue / 2;
    private readonly Hearing hearing;
    private readonly uint[,] heardGeneration;
    private readonly bool[] poweredOff;
    private readonly bool[,] wasSilent;
    private readonly ViewChecker views;
    private readonly KeptState kept;
    private long ticket;
    private OperatorCommand? commanded;
    private long now;

    /// <summary>Builds a world; nothing happens before <see cref="Run"/>.</summary>
    /// <param name="profile">The cluster.</param>
    /// <param name="plan">What it goes through.</param>
    /// <param name="seed">Drives everything that the plan leaves open.</param>
    /// <param name="trace">Receives what happens.</param>
    public SimulatedWorld(SimulationProfile profile, FaultPlan plan, ulong seed, Trace trace)
    {
        Profile = profile;
        kept = profile.Kept();
        this.plan = plan;
        Trace = trace;
        var random = new SplitMix64(seed);
        hearing = new Hearing(profile);
        Checker = new SafetyChecker(profile, hearing, Coverage);
        var replays = plan.Faults.Any(fault => fault.Kind == FaultKind.Replay);
        Network = new SimulatedNetwork(profile, random.Split(), Queue, Coverage, replays);
        // Streams of their own: what came before them goes on as it did.
        var disks = new SplitMix64(seed ^ 0xD15C);
        var kernels = new SplitMix64(seed ^ 0x1F71);
        nodes =
        [
            .. Enumerable.Range(0, profile.Nodes).Select(index => new SimulatedNode(
                this, index, random.Split(), new StateDirectory(kept, disks.Split()), kernels.Split())),
        ];
        ended = [.. nodes.Select(_ => new List<OperationRun>())];
        chance = random.Split();
        clients = new SplitMix64(seed ^ 0xC11E);
        fencing = new SimulatedFencing(profile.Safety.Devices.Select(device => device.Id), random.Split());
        arbiter = new SimulatedArbiter(profile.Safety.ArbiterLease, random.Split());
        views = new ViewChecker(profile);
        liveness = new LivenessChecker(profile, Checker, nodes);
        heardGeneration = new uint[profile.Nodes, profile.Nodes];
        wasSilent = new bool[profile.Nodes, profile.Nodes];
        poweredOff = new bool[profile.Nodes];
        if (!profile.IsFromSetup) return;
        areClientsBusy = profile.IsTracked || clients.Chance(1, 2);
        probers = [.. nodes.Select(node => new SimulatedProber(this, node))];
        Clients = [.. profile.SetupAddresses.Select(address => new SimulatedClients(this, address))];
    }

    /// <summary>The cluster.</summary>
    public SimulationProfile Profile { get; }

    /// <summary>What happened.</summary>
    public Trace Trace { get; }

    /// <summary>What was reached.</summary>
    public Coverage Coverage { get; } = new();

    /// <summary>The oracle.</summary>
    public SafetyChecker Checker { get; }

    /// <summary>The wires.</summary>
    public SimulatedNetwork Network { get; }

    /// <summary>What comes next.</summary>
    public EventQueue Queue { get; } = new();

    /// <summary>The machines.</summary>
    public ImmutableArray<SimulatedNode> Nodes => nodes;

    internal ImmutableArray<Fault> Faults => plan.Faults;

    /// <summary>Runs to the end of the plan or to the first violation.</summary>
    /// <param name="until">World time at which it ends at the latest.</param>
    public Violation? Run(long until = long.MaxValue)
    {
        try
        {
            ScheduleAll();
            while (now < Math.Min(plan.Length, until)) Handle(Queue.Take());
            return null;
        }
        catch (ViolationException broken)
        {
            return broken.Violation;
        }
    }

    /// <summary>World time.</summary>
    public long Now => now;

    /// <summary>The newest life of a node that another has heard of.</summary>
    public uint ReceivedGeneration(int receiver, int sender) => heardGeneration[receiver, sender];

    /// <summary>A status was processed; keeps the truth about who hears whom.</summary>
    public void StatusProcessed(long at, int receiver, Packet packet)
    {
        var sender = packet.From;
        if (packet.Replayed)
        {
            hearing.StatusReplayed(at, receiver, sender, packet.Generation, packet.Sequence);
            return;
        }

        ref var received = ref heardGeneration[receiver, sender];
        var node = nodes[sender];
        var currentLife = node.State != AgentState.Down && node.Generation == packet.Generation;
        received = currentLife ? packet.Generation : Math.Max(received, packet.Generation);
        if (hearing.StatusProcessed(at, receiver, sender, currentLife, packet.Generation, packet.Sequence,
            packet.SentAt))
            Checker.Confirmations.StatusHeard(at, receiver, sender, packet.Generation);
    }

    /// <summary>An agent left by itself; it is started again as the plan says.</summary>
    public void AgentLeft(long at, SimulatedNode node)
    {
        var delay = InCalm ? Micros.Second : restartAfterStop[node.Index];
        Queue.Schedule(at + delay, WorldEventKind.AgentStarts, node.Index, 0);
    }

    private void Handle(WorldEvent next)
    {
        now = next.At;
        switch (next.Kind)
        {
            case WorldEventKind.Wake:
                nodes[next.Node].Wake(now, next.Index);
                break;
            case WorldEventKind.Deliver:
                nodes[next.Node].Receive(now, (Packet)next.Item!, next.Index);
                break;
            case WorldEventKind.OperationEnds:
                EndOperation(nodes[next.Node], next.Item as OperationRun);
                break;
            case WorldEventKind.ServiceKilled:
                KillService(nodes[next.Node], (Fault)next.Item!);
                break;
            case WorldEventKind.CheckEnds:
                EndProbe(nodes[next.Node], (uint)next.Index, (RunCheck)next.Item!);
                break;
            case WorldEventKind.DocumentRead:
                EndReading(nodes[next.Node], (uint)next.Index, (ReadDocument)next.Item!);
                break;
            case WorldEventKind.ClientsGone:
                EndDrain((SimulatedDrain)next.Item!);
                break;
            case WorldEventKind.ClientsSend:
                SendClients();
                break;
            case WorldEventKind.LeaseTurn:
                nodes[next.Node].LeaseOf(next.Index)!.Turn();
                break;
            case WorldEventKind.HostResponds:
                if (Lives(next.Node, (uint)next.Index)) nodes[next.Node].Input(now, (ClusterInput)next.Item!);
                break;
            case WorldEventKind.FaultBegins:
                Begin(plan.Faults[next.Index]);
                break;
            case WorldEventKind.FaultEnds:
                End(plan.Faults[next.Index]);
                break;
            case WorldEventKind.AgentStarts:
                StartAgent(nodes[next.Node]);
                break;
            case WorldEventKind.Inspect:
                Inspect();
                break;
            case WorldEventKind.Phase:
                BeginPhase((CalmPhase)next.Node, plan.Calms[next.Index]);
                break;
            default:
                HandleDevice(next);
                break;
        }
    }

    private void StartAgent(SimulatedNode node)
    {
        if (node.State != AgentState.Down || poweredOff[node.Index] || fencedOff[node.Index]) return;
        // A new life knows nothing of what the last one heard.
        for (var sender = 0; sender < nodes.Length; sender++) heardGeneration[node.Index, sender] = 0;
        node.Start(now);
        foreach (var ofAddress in Clients) ofAddress.ReportDrain(node);
        views.Started(node.Index, node.Generation);
        lastDisturbance = now;
    }

    private void Inspect()
    {
        // With different keys packets go through, and nobody understands them.
        var mute = now - clogReleasedAt < 2 * Micros.From(Profile.Deadtime) || Network.LosesLarge
            || nodes.Any(node => node.HasOtherKey);
        if (nodes.Any(node => node.State == AgentState.Running && !(Receives(now, node) && Transmits(now, node))))
            Checker.Cluster.LastIsolation = now;
        Checker.Inspect(now, InspectEvery, Network.IsQuiet, mute);
        InspectHealth();
        MarkSilences();
        NoteWhatIsMissing();
        InspectViews();
        if (InCalm) InspectCalm();
        Queue.Schedule(now + InspectEvery, WorldEventKind.Inspect, 0, 0);
    }

    private void InspectViews()
    {
        foreach (var node in nodes)
        {
            if (node.State == AgentState.Running && node.Snapshot(now) is { } snapshot)
                views.Saw(now, node.Index, node.Generation, snapshot);
        }
    }

    private void MarkSilences()
    {
        var anyAlive = false;
        for (var a = 0; a < nodes.Length; a++)
        {
            anyAlive |= nodes[a].State != AgentState.Down;
            for (var b = 0; b < nodes.Length; b++)
            {
                if (a == b || nodes[a].State != AgentState.Running || nodes[b].State != AgentState.Running) continue;
                var silent = hearing.SilentNow(now, a, b);
                if (wasSilent[a, b] && !silent) Coverage.Reach(CoverageMark.PartitionHealed);
                if (silent && !wasSilent[a, b] && hearing.OneWayNow(now, a, b))
                    Coverage.Reach(CoverageMark.OneWaySilence);
                wasSilent[a, b] = silent;
            }
        }

        if (!anyAlive) Coverage.Reach(CoverageMark.AllDown);
    }
}
