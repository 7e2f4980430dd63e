using System.Collections.Immutable;
using System.Globalization;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

/// <summary>Real engines with a tracker beside each, as in the agents, and a client that records the truth.</summary>
internal sealed class TrackedCluster
{
    public const string Vip = "192.168.1.100";
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);
    private const int TicksPerPing = 10;
    private const int TicksPerUpdate = 25;

    private readonly Dictionary<string, Agent> agents = [];
    private readonly Dictionary<string, (StoredIncidents State, DateTimeOffset At)> disks = [];
    private readonly HashSet<string> unplugged = [];
    private readonly HashSet<string> frozen = [];
    private readonly HashSet<string> poweredOff = [];
    private readonly List<IncidentState> messages = [];
    private long ticks;

    public TrackedCluster(params string[] names) : this(new ScenarioCluster(names: names))
    {
    }

    public TrackedCluster(ScenarioCluster cluster, double age = 10, bool hasPingNode = true)
    {
        Cluster = cluster;
        if (hasPingNode) cluster.PingNodes = ["gateway"];
        foreach (var name in Cluster.Names) Start(name);
        Run(age);
        ClientOutages.Clear();
    }

    public ScenarioCluster Cluster { get; }

    public DateTimeOffset Now => Cluster.Clock.Wall;

    /// <summary>Adds what the agents observe outside the engine.</summary>
    public Func<ClusterSnapshot, ClusterSnapshot> Observations
    {
        get;
        set
        {
            field = value;
            foreach (var name in agents.Keys) Publish(name);
        }
    } = static snapshot => snapshot;

    /// <summary>Whether the trackers miss the snapshots of all steps.</summary>
    public bool SkipsSnapshots { get; set; }

    /// <summary>Whether the trackers' messages are lost for good.</summary>
    public bool LosesMessages { get; set; }

    /// <summary>Whether a node misses the events about its restart, which can precede its first heartbeat.</summary>
    public bool LosesRestartEvents { get; set; }

    /// <summary>Whether the trackers' writes stay in the page cache, which a power loss discards.</summary>
    public bool DelaysWrites { get; set; }

    /// <summary>The periods in which no reachable node ran the whole group.</summary>
    public List<Period> ClientOutages { get; } = [];

    /// <summary>The events that the trackers have raised.</summary>
    public List<ShellReported> Events { get; } = [];

    /// <summary>The alerts that a node with a working network had to send.</summary>
    public HashSet<(string Incident, EventSeverity Severity)> Alerts { get; } = [];

    public IncidentTracker this[string name] => agents[name].Tracker;

    /// <summary>The incidents of a node, without switchovers.</summary>
    public ImmutableArray<Incident> IncidentsOf(string name) =>
        [.. this[name].State.Incidents.Where(static incident => incident.Kind != IncidentKind.Switchover)];

    public void Start(string name, bool tracks = true)
    {
        var (node, tracker) = (Cluster[name], new IncidentTracker(name, Cluster.Options(name, 1).Ping.Deadping));
        var hasRebooted = poweredOff.Remove(name);
        if (disks.TryGetValue(name, out var disk)) tracker.Restore(disk.State, disk.At, hasRebooted);
        if (tracks) agents[name] = new(tracker) { Messages = node.Heard.Count };
        node.Stepped = version =>
        {
            if (!SkipsSnapshots && agents.TryGetValue(name, out var agent) && agent.Version != version) Publish(name);
        };
        node.Appended = happened =>
        {
            if (LosesRestartEvents && happened.Kind == EventKind.NodeRestarted && happened.Subject == name) return;
            if (IncidentTracker.Uses(happened.Kind)) tracker.Observe(happened, node.Clock.Wall);
        };
        node.Start();
    }

    public void KillAgent(string name)
    {
        Cluster[name].KillAgent();
        agents.Remove(name);
    }

    public void PowerOff(string name, bool losesDisk = false)
    {
        Cluster[name].PowerOff();
        agents.Remove(name);
        poweredOff.Add(name);
        if (losesDisk) disks.Remove(name);
    }

    public void Unplug(string name)
    {
        unplugged.Add(name);
        foreach (var other in Cluster.Names.Remove(name)) Cluster.CutBoth(name, other);
    }

    /// <summary>The node also loses the hosts outside the cluster.</summary>
    public void Isolate(string name)
    {
        Unplug(name);
        Cluster[name].HasNeighbour = Cluster[name].AnswersProbes = false;
        Cluster.ArbiterProblem = node => unplugged.Contains(node) ? "timeout" : null;
    }

    public void Freeze(string name)
    {
        frozen.Add(name);
        Cluster[name].Pause();
    }

    public void Reconnect()
    {
        foreach (var name in unplugged) Cluster[name].HasNeighbour = Cluster[name].AnswersProbes = true;
        unplugged.Clear();
        Cluster.HealAll();
    }

    /// <summary>Ends all cuts and freezes, and starts the nodes that are off.</summary>
    public void Heal()
    {
        Reconnect();
        foreach (var name in frozen.ToList().Where(frozen.Remove)) Cluster[name].Resume();
        foreach (var name in Cluster.Names.Where(name => !agents.ContainsKey(name))) Start(name);
    }

    public void Run(double seconds)
    {
        for (var end = Now.AddSeconds(seconds); Now < end;)
        {
            Cluster.Run(Tick);
            RecordClient();
            ticks++;
            foreach (var name in Cluster.Names.Except(frozen))
            {
                if (ticks % TicksPerPing == 0 && Cluster.PingNodes is not [])
                    Cluster[name].ReceivesPing(0, unplugged.Contains(name) ? PingOutcome.Missed : PingOutcome.Answered);
                if (ticks % TicksPerUpdate == 0 && agents.TryGetValue(name, out var agent)) Update(name, agent);
            }
        }
    }

    /// <summary>The incidents and the story, for the message of a failed assertion.</summary>
    public override string ToString() => string.Join('\n', agents.SelectMany(static agent =>
            agent.Value.Tracker.State.Incidents.Select(incident => $"{agent.Key}: {incident.Id} {incident.Kind} "
                + $"{incident.Severity} {incident.StartedAt:HH:mm:ss.fff}-{incident.EndedAt:HH:mm:ss.fff} "
                + $"{incident.Title} / {incident.Effect} / {string.Join(' ', incident.Outages.Select(static outage =>
                    $"{outage.From:HH:mm:ss.fff}-{outage.To:HH:mm:ss.fff}"))} / "
                + string.Join(' ', incident.Problems.Select(static entry => entry.Problem.Id))))
        .Concat(ClientOutages.Select(static outage => $"client: {outage.From:HH:mm:ss.fff}-{outage.To:HH:mm:ss.fff}")));

    private void Publish(string name)
    {
        var (agent, snapshot) = (agents[name], Cluster[name].Snapshot);
        agent.Version = snapshot.Version;
        agent.Tracker.Observe(Observations(snapshot), snapshot.TakenAt);
    }

    private void Update(string name, Agent agent)
    {
        var (node, now) = (Cluster[name], Cluster[name].Clock.Wall);
        foreach (var words in node.Heard.Skip(agent.Messages).Select(static line => line.Split(' ')))
            agent.Tracker.Receive(words[0], messages[int.Parse(words[^1], CultureInfo.InvariantCulture)]);
        agent.Messages = node.Heard.Count;
        Events.AddRange(agent.Tracker.Update(now));
        foreach (var message in agent.Outbox.Take(agent.Tracker, now))
        {
            if (LosesMessages) continue;
            messages.Add(message);
            node.Relay(null, "incidents", (messages.Count - 1).ToString(CultureInfo.InvariantCulture));
        }

        if (!DelaysWrites && (agent.Tracker.IsIdle || node.Halted is not null || node.Snapshot.View is not null))
            disks[name] = (agent.Tracker.IsIdle ? disks[name].State : agent.Tracker.Stored, now);
        if (node.Halted is not null) agents.Remove(name);
        if (agent.Tracker.IsLeader && !unplugged.Contains(name))
        {
            Alerts.UnionWith(agent.Tracker.State.Incidents.Where(static incident => incident.AlertSeverity is not null)
                .Select(static incident => (incident.Id, incident.AlertSeverity!.Value)));
        }
    }

    private void RecordClient()
    {
        if (Cluster.Names.Except(unplugged).Except(frozen).Any(name =>
            Cluster[name].Runs(ScenarioCluster.Group) && Cluster[name].Runs(ScenarioCluster.Proxy))) return;
        if (ClientOutages is [.., var last] && last.To == Now - Tick) ClientOutages[^1] = last with { To = Now };
        else ClientOutages.Add(new(Now - Tick, Now));
    }

    private sealed class Agent(IncidentTracker tracker)
    {
        public IncidentTracker Tracker => tracker;

        public IncidentOutbox Outbox { get; } = new();

        public long Version { get; set; } = -1;

        public int Messages { get; set; }
    }
}
