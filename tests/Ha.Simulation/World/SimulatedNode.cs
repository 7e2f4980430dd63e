using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Model;
using Ha.Core.Primitives;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>What an agent is doing.</summary>
public enum AgentState
{
    /// <summary>No agent runs: killed, left, or the machine is off.</summary>
    Down = 0,

    /// <summary>It runs.</summary>
    Running = 1,

    /// <summary>It exists but does not run (SIGSTOP).</summary>
    Paused = 2,
}

/// <summary>
/// One machine with its agent: drives a real engine as the agent does. Packets that come while the agent is stopped
/// wait in the socket; on resume the engine is told of the stall, given the packets, told that they are drained, and
/// only then everything else that waited.
/// </summary>
public sealed partial class SimulatedNode
{
    private static readonly LoadSampled LoadOfThisMachine = new("0.42 0.31 0.28 1/123 4567"u8.ToArray());
    private readonly SimulatedWorld world;
    private readonly SimulationProfile profile;
    private readonly SplitMix64 random;
    private readonly SortedSet<int> failedMedia = [];
    private readonly bool[] carriersLost;
    private readonly WaitCondition[] conditionsSeen;
    private ClusterEngine? engine;
    private ClusterSnapshot? lastSnapshot;
    private long snapshotVersion;

    /// <summary>A machine that is on, without an agent.</summary>
    public SimulatedNode(SimulatedWorld world, int index, SplitMix64 random, StateDirectory documents,
        SplitMix64 kernel)
    {
        Documents = documents;
        this.world = world;
        this.random = random;
        profile = world.Profile;
        Index = index;
        Disk = new SimulatedDisk((uint)random.Next(1, 1000), random.Split());
        Clock = new SimulatedClock(random);
        if (profile.IsTracked)
        {
            Clock.Synchronize();
            Incidents = new SimulatedIncidents(world, this);
        }

        ImmutableArray<ResourceDefinition> resources = [.. profile.Groups.SelectMany(group => group.Resources)];
        Host = new SimulatedHost(resources, random.Split());
        Leases =
        [
            .. resources.Index().Where(static resource => resource.Item.IsVip)
                .Select(address => new SimulatedLease(world, this, address.Index, kernel)),
        ];
        carriersLost = new bool[profile.Media];
        conditionsSeen = [.. resources.Select(_ => WaitCondition.None)];
        if (profile.Safety.Watchdog is { } settings)
            Watchdog = new SimulatedWatchdog(settings, profile.VirtualMachines, random.Split());
    }

    /// <summary>Its number.</summary>
    public int Index { get; }

    /// <summary>Its clocks.</summary>
    public SimulatedClock Clock { get; }

    /// <summary>Its resources.</summary>
    public SimulatedHost Host { get; }

    /// <summary>What it keeps across lives.</summary>
    public SimulatedDisk Disk { get; }

    /// <summary>The configuration and the intents that it keeps.</summary>
    public StateDirectory Documents { get; }

    /// <summary>Its watchdog; null when it has none.</summary>
    public SimulatedWatchdog? Watchdog { get; }

    /// <summary>One for each virtual IP.</summary>
    internal ImmutableArray<SimulatedLease> Leases { get; }

    /// <summary>The generation of the agent that has installed the gates.</summary>
    internal uint GatesInstalledBy { get; set; }

    /// <summary>As in the agent's <c>LoopAuthority</c>, there is no deadline until the engine sets one.</summary>
    internal MonotonicTime AuthorityUntil { get; set; }

    /// <summary>Whether its agent may renew and announce virtual IPs.</summary>
    internal bool HasAuthority => Clock.Read(world.Now).Monotonic < AuthorityUntil;

    /// <summary>Null unless the profile is tracked.</summary>
    internal SimulatedIncidents? Incidents { get; }

    /// <summary>True when its agent is started with another key than the cluster's.</summary>
    public bool HasOtherKey { get; set; }

    /// <summary>Whether an agent of this node has met all others since the machine booted.</summary>
    public bool SeenFullView { get; set; }

    /// <summary>What the agent is doing.</summary>
    public AgentState State { get; private set; }

    /// <summary>Generation of the present or last life.</summary>
    public uint Generation { get; private set; }

    /// <summary>When the agent was asked to stop; -1: it was not.</summary>
    public long ShutdownAskedAt { get; private set; } = -1;

    /// <summary>Starts an agent: its generation goes to the disk, and a new engine takes its first step.</summary>
    public void Start(long now)
    {
        if (Disk.IsFull) world.Coverage.Reach(CoverageMark.LifeWithFullDisk);
        if (Disk.HasForgottenALife) world.Checker.Cluster.SetBack(Index);
        var generation = Disk.BeginGeneration(Clock.Read(now).UnixMilliseconds / 1000);
        Generation = generation;
        AuthorityUntil = MonotonicTime.Never;
        foreach (var lease in Leases) lease.AgentStarts();
        var options = profile.Options(Index, Documents.Read(now), generation, random.Next(), HasOtherKey) with
        {
            SeenFullView = SeenFullView, HasCededGrant = Disk.HasCededGrant,
        };
        engine = new ClusterEngine(options);
        recorder = profile.Recorded && Index == 0 ? new StepRecorder(options) : null;
        lastSnapshot = null;
        State = AgentState.Running;
        ShutdownAskedAt = -1;
        wakeAt = long.MaxValue;
        Watchdog?.AgentStarted();
        Incidents?.Start();
        world.Checker.LifeStarted(now, Index, generation);
        world.Checker.Configuration.Runs(now, Index, Documents.Newest);
        world.Trace.World(now, Index, "agent starts, generation", (int)generation);
        Step(now, TimeAdvanced.Instance);
        Input(now, LoadOfThisMachine);
        foreach (var medium in failedMedia) Input(now, new MediumChanged(medium, works: false, "Network is down"));
        LookAround(now);
    }

    /// <summary>
    /// The cluster as the agent sees it, its ages as old as its last change; null when there is no agent.
    /// </summary>
    public ClusterSnapshot? Snapshot(long now)
    {
        if (engine is null) return null;
        if (lastSnapshot is not null && snapshotVersion == engine.SnapshotVersion) return lastSnapshot;
        try
        {
            lastSnapshot = engine.Snapshot(Clock.Read(now));
            snapshotVersion = engine.SnapshotVersion;
            return lastSnapshot;
        }
        catch (Exception broken)
        {
            throw new ViolationException(new Violation(
                "exception", now, $"{SimulationProfile.NodeName(Index)} cannot describe itself: {broken}"));
        }
    }

    /// <summary>Null for a resource that is no virtual IP.</summary>
    internal SimulatedLease? LeaseOf(int resource)
    {
        foreach (var lease in Leases)
        {
            if (lease.Resource == resource) return lease;
        }

        return null;
    }

    /// <summary>The agent is asked to stop.</summary>
    public void Shutdown(long now)
    {
        if (State == AgentState.Down || ShutdownAskedAt >= 0) return;
        ShutdownAskedAt = now;
        world.Checker.ShutdownAsked(Index);
        Input(now, ShutdownRequested.OfAgentOnly);
    }

    /// <summary>The agent is killed; the resources go on.</summary>
    public void Kill(long now)
    {
        if (State == AgentState.Down) return;
        if (Host.OperationsUnderWay > 0) world.Coverage.Reach(CoverageMark.KilledDuringOperation);
        Host.AgentEnded();
        Watchdog?.PettingStops(now);
        EndGeneration(now);
        world.Checker.LifeEnded(now, Index);
    }

    /// <summary>The machine loses power.</summary>
    public void LosePower(long now)
    {
        EndGeneration(now);
        Watchdog?.Disarm();
        Disk.LosePower();
        Incidents?.LosePower();
        SeenFullView = false;
        Host.PowerLost();
        foreach (var lease in Leases) lease.LosePower();
        world.Checker.PowerLost(now, Index);
        Clock.Boot(now, random);
    }

    /// <summary>A medium of this machine fails or works again.</summary>
    public void SetMedium(long now, int medium, bool works)
    {
        if (works ? !failedMedia.Remove(medium) : !failedMedia.Add(medium)) return;
        Input(now, new MediumChanged(medium, works, works ? "Network is up" : "Network is down"));
    }

    /// <summary>
    /// The driver sees what its machine lacks: carriers, and what resources need before they can start.
    /// It tells what is new.
    /// </summary>
    public void LookAround(long now)
    {
        if (!(profile.Unattended || profile.IsFromSetup) || State == AgentState.Down) return;
        for (var medium = 0; medium < carriersLost.Length; medium++)
        {
            var works = Host.HasCarrier(medium);
            if (works != carriersLost[medium]) continue;
            carriersLost[medium] = !works;
            Input(now, new MediumChanged(medium, works, ""));
        }

        for (var resource = 0; resource < conditionsSeen.Length; resource++)
        {
            var missing = Host.Lacks(resource, unseen: false);
            if (missing == conditionsSeen[resource]) continue;
            conditionsSeen[resource] = missing;
            Input(now, new ConditionSeen(world.Checker.Cluster.IdOf(resource), missing));
        }
    }

    private void EndGeneration(long now)
    {
        if (engine is null) return;
        RepeatSteps(now);
        foreach (var (packet, _) in socket) world.Network.Release(packet);
        socket.Clear();
        waiting.Clear();
        accepted.Clear();
        Array.Clear(carriersLost);
        Array.Fill(conditionsSeen, WaitCondition.None);
        engine = null;
        State = AgentState.Down;
        world.Trace.World(now, Index, "agent ends");
    }
}
