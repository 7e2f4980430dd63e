using System.Collections.Immutable;
using System.Globalization;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Incidents;

/// <summary>Real engines with a tracker and a prober beside each, and a client that records the truth.</summary>
internal sealed class TrackedCluster
{
    public const string Vip = "192.168.1.100";
    public const string Address = "group/" + ScenarioCluster.Group;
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

    /// <summary>Whether the addresses are routed, so that no prober observes them.</summary>
    public bool HasNoProber { get; set; }

    /// <summary>Whether clients reach each node that serves. They do not if they follow another node.</summary>
    public bool HasClients { get; set; } = true;

    /// <summary>Whether the kernel and the services of a frozen node keep running.</summary>
    public bool FreezesOnlyAgents { get; set; }

    /// <summary>The nodes whose firewall drops the connections of clients and peers. No engine reacts.</summary>
    public HashSet<string> Firewalled { get; } = [];

    /// <summary>The nodes whose firewall drops only the connections of peers.</summary>
    public HashSet<string> AdmitOnlyClients { get; } = [];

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
        [.. this[name].Own.Incidents.Where(static incident => incident.Kind != IncidentKind.Switchover)];

    /// <summary>The same for one subject.</summary>
    public ImmutableArray<Incident> IncidentsOf(string name, string subject) =>
        [.. IncidentsOf(name).Where(incident => incident.Subject == subject)];

    public void Start(string name, bool tracks = true)
    {
        var (node, tracker) = (Cluster[name], new IncidentTracker(name));
        var hasRebooted = poweredOff.Remove(name);
        if (disks.TryGetValue(name, out var disk)) tracker.Restore(disk.State, disk.At, hasRebooted, node.Clock.Wall);
        if (tracks) agents[name] = new(tracker) { Messages = node.Heard.Count };
        node.Stepped = version =>
        {
            if (!SkipsSnapshots && agents.TryGetValue(name, out var agent) && agent.Version != version) Publish(name);
        };
        node.Appended = happened =>
        {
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
        if (agents.TryGetValue(name, out var agent)) agent.ServesSince = null;
        Cluster[name].Pause();
    }

    public void Thaw(string name)
    {
        frozen.Remove(name);
        Cluster[name].Resume();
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
        foreach (var name in frozen.ToList()) Thaw(name);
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
                if (!agents.TryGetValue(name, out var agent)) continue;
                if (ticks % TicksPerPing == 0 && !HasNoProber) Probe(name, agent);
                if (ticks % TicksPerUpdate == 0) Update(name, agent);
            }
        }
    }

    /// <summary>The incidents and the story, for the message of a failed assertion.</summary>
    public override string ToString() => string.Join('\n', agents.SelectMany(static agent =>
            agent.Value.Tracker.Own.Incidents.Select(incident => $"{agent.Key}: {incident.Id} {incident.Subject} "
                + $"{incident.Kind} {incident.Severity} "
                + $"{incident.StartedAt:HH:mm:ss.fff}-{incident.EndedAt:HH:mm:ss.fff} "
                + $"{incident.Title} / {incident.Effect} / {string.Join(' ', incident.Outages.Select(static outage =>
                    $"{outage.From:HH:mm:ss.fff}-{outage.To:HH:mm:ss.fff}"))} / "
                + string.Join(' ', incident.Problems.Select(static entry => entry.Problem.Id))))
        .Concat(agents.Values.Take(1).SelectMany(static one => one.Tracker.Stored.State.Tracks).Select(static track =>
            $"by {track.Observer}, {track.Subject}: " + string.Join(", ",
                track.Runs.Select(static run => $"{run.Kind} {run.On} {run.From:mm:ss.ff}-{run.To:mm:ss.ff}"))))
        .Concat(ClientOutages.Select(static outage => $"client: {outage.From:HH:mm:ss.fff}-{outage.To:HH:mm:ss.fff}")));

    private void Publish(string name)
    {
        var (agent, snapshot) = (agents[name], Cluster[name].Snapshot);
        agent.Version = snapshot.Version;
        agent.Tracker.Observe(Observations(snapshot), snapshot.TakenAt);
    }

    private bool Serves(string name) => !unplugged.Contains(name) && (FreezesOnlyAgents || !frozen.Contains(name))
        && !Firewalled.Contains(name) && Cluster[name].Runs(ScenarioCluster.Group)
        && Cluster[name].Runs(ScenarioCluster.Proxy);

    private void Probe(string name, Agent agent)
    {
        var (node, now) = (Cluster[name], Cluster[name].Clock.Wall);
        var server = Cluster.Names.FirstOrDefault(other => other != name && !unplugged.Contains(name) && Serves(other)
            && !AdmitOnlyClients.Contains(other) && !(Cluster.IsCut(name, other) && Cluster.IsCut(other, name)));
        var holds = node.Runs(ScenarioCluster.Group);
        foreach (var reading in agent.Prober.Round(server, holds, seesNeighbour: !unplugged.Contains(name), now))
            agent.Tracker.Observe(reading);
        if (!Serves(name) || !HasClients) agent.ServesSince = null;
        else agent.Tracker.Observe(new Reading(ScenarioCluster.Group, Sight.Served, null, agent.ServesSince ??= now)
        {
            AnsweredAt = now,
        });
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
        if (agent.Tracker.IsWriter && !unplugged.Contains(name))
        {
            Alerts.AddRange(agent.Tracker.Own.Incidents.Where(static incident => incident.AlertSeverity is not null)
                .Select(static incident => (incident.Id, incident.AlertSeverity!.Value)));
        }
    }

    private void RecordClient()
    {
        if (Cluster.Names.Any(Serves)) return;
        if (ClientOutages is [.., var last] && last.To == Now - Tick) ClientOutages[^1] = last with { To = Now };
        else ClientOutages.Add(new(Now - Tick, Now));
    }

    private sealed class Agent(IncidentTracker tracker)
    {
        public IncidentTracker Tracker => tracker;

        public IncidentOutbox Outbox { get; } = new();

        public ScenarioProber Prober { get; } = new();

        public DateTimeOffset? ServesSince { get; set; }

        public long Version { get; set; } = -1;

        public int Messages { get; set; }
    }
}
