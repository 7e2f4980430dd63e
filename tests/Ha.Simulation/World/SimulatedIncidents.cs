using System.Globalization;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Monitoring.Observations;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>Drives a node's real tracker as the agent's <c>IncidentWatch</c> and <c>IncidentFile</c> do.</summary>
internal sealed class SimulatedIncidents(SimulatedWorld world, SimulatedNode node)
{
    private const long Interval = 250 * Micros.Millisecond;

    /// <summary>A message carries only its index, because serializing would take most of a run's time.</summary>
    private readonly List<IncidentState> sent = [];

    private readonly Queue<Action> inputs = new();
    private IncidentOutbox outbox = new();
    private GatewayPings gateway = new();
    private ClusterSnapshot? published;
    private DateTimeOffset? gatewayLostAt;
    private StoredIncidents? unwritten;
    private (StoredIncidents State, DateTimeOffset At)? file;
    private bool hasRebooted, isObserving;
    private long version, roundAt, writeAt;

    public IncidentTracker Tracker { get; private set; } = new(SimulationProfile.NodeName(node.Index));

    /// <summary>What the node has observed before this time was due on its disk, whether or not it got there.</summary>
    public long LastWriteTurn { get; private set; }

    private DateTimeOffset Now => node.Clock.Read(world.Now).Wall;

    public void Start()
    {
        (Tracker, outbox, gateway) = (new(SimulationProfile.NodeName(node.Index)), new(), new());
        (published, gatewayLostAt, unwritten, isObserving) = (null, null, null, false);
        (version, roundAt, writeAt) = (Tracker.Version, world.Now + Interval, world.Now + Micros.Second);
        inputs.Clear();
        if (file is var (state, lastAlive)) Tracker.Restore(state, lastAlive, hasRebooted, Now);
    }

    public void LosePower() => hasRebooted = true;

    public void Halt()
    {
        Publish();
        Round(isLast: true);
        Write();
    }

    /// <summary>Call after each step of the engine.</summary>
    public void Publish()
    {
        if (node.Snapshot(world.Now) is { } snapshot && !ReferenceEquals(snapshot, published)) Publish(snapshot);
    }

    public void Observe(ClusterEvent happened)
    {
        var at = Now;
        if (IncidentTracker.Uses(happened.Kind)) inputs.Enqueue(() => Tracker.Observe(happened, at));
    }

    public void Observe(Reading reading) => Tracker.Observe(reading);

    public void Receive(SideMessageReceived message) => inputs.Enqueue(() => Tracker.Receive(message.Peer,
        world.Nodes[SimulationProfile.NodeIndex(message.Peer)].Incidents!
            .sent[int.Parse(message.Text, CultureInfo.InvariantCulture)]));

    /// <summary>Runs the threads that are due.</summary>
    public void Advance()
    {
        if (node.State != AgentState.Running || world.Now < roundAt) return;
        roundAt = world.Now + Interval;
        if (world.Now >= writeAt) Write();
        PingGateway();
        Round(isLast: false);
    }

    private void Publish(ClusterSnapshot snapshot)
    {
        published = snapshot;
        var completed = snapshot with
        {
            TakenAt = Now, GatewayLoss = gatewayLostAt is { } since ? new("192.168.1.2", since) : null,
        };
        inputs.Enqueue(() => Tracker.Observe(completed, completed.TakenAt));
    }

    private void PingGateway()
    {
        var now = node.Clock.Read(world.Now).Monotonic;
        gateway.Advance(now, hasPeers: published!.View?.Members.Length != 1);
        if (gateway.TakeRequest(now) && world.Receives(world.Now, node) && world.Transmits(world.Now, node)
            && world.PathsOf(world.Now, node) is { AnswersArp: true, HasDefaultRoute: true }) gateway.Succeed(now, Now);
        if (gatewayLostAt == gateway.LostSince) return;
        gatewayLostAt = gateway.LostSince;
        Publish(published);
    }

    private void Round(bool isLast)
    {
        List<IncidentState> messages;
        try
        {
            while (inputs.TryDequeue(out var input)) input();
            Tracker.Update(Now);
            messages = outbox.Take(Tracker, Now);
        }
        catch (Exception broken)
        {
            throw new ViolationException(new(
                "exception", world.Now, $"the tracker of {SimulationProfile.NodeName(node.Index)}: {broken}"));
        }

        if (published!.View is not null && (version != Tracker.Version || messages.Count > 0 || isLast))
            (unwritten, isObserving) = (Tracker.Stored, true);
        version = Tracker.Version;
        foreach (var message in isLast ? [] : messages)
        {
            sent.Add(message);
            node.Input(world.Now, new SendSideMessage(
                peer: null, PeerTopics.Observations, (sent.Count - 1).ToString(CultureInfo.InvariantCulture)));
        }
    }

    private void Write()
    {
        writeAt = world.Now + Micros.Second;
        LastWriteTurn = world.Now - Interval;
        if (!isObserving) return;
        (file, unwritten, hasRebooted) = ((unwritten ?? file!.Value.State, Now), null, false);
    }
}
