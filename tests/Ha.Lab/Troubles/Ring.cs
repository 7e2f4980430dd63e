using System.Globalization;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Ha.Lab.Topologies;

namespace Ha.Lab.Troubles;

/// <summary>
/// Injects one fault after another into a cluster and checks these rules: while one node is healthy the client is
/// served, except during detection and failover; after the fault the cluster recovers soon without an operator; no open
/// connection hangs (<see cref="ConnectionRules"/>); and health, incidents and alerts match what the client experienced
/// (<see cref="ReportingRules"/>, <see cref="ReadinessRule"/>). <see cref="RolloutTrial"/> checks rollouts.
/// </summary>
/// <param name="pauses">What this machine itself takes from everybody.</param>
internal sealed class Ring(MachinePauses pauses) : IDisposable
{
    /// <summary>Silence of 400 ms, the decision, the takeover with a start of HAProxy, the client's next try.</summary>
    internal const double TakeoverSeconds = 2;

    private const double EarlyTakeoverSeconds = 0.6;

    /// <summary>What the slowest of the services takes to start.</summary>
    private const double StartSeconds = 2;

    /// <summary>A script from haresources is looked at this often.</summary>
    private const double ScriptMonitorSeconds = 10;

    /// <summary>The other nodes know of a connection of this age.</summary>
    private const double ConnectionAgeSeconds = 0.3;

    private const double WorthLookingMs = 100;

    private static readonly TimeSpan CheckRecovery = TimeSpan.FromSeconds(60);

    /// <summary>Talking connections, and as many waiting ones, that are opened together.</summary>
    private const int Connections = 3;

    /// <summary>A fault of this length gets more connections halfway through, which the failback has to move.</summary>
    private const double LongFaultSeconds = 3;

    private static readonly TimeSpan MaxTry = TimeSpan.FromSeconds(30);

    private RingCluster? kept;

    /// <summary>Lets it happen to a healthy cluster and judges.</summary>
    internal Verdict Evaluate(Trouble trouble)
    {
        var at = Healthy(trouble);
        using var rollout = trouble.Kind.Rollout is null ? null : new RolloutTrial(trouble, at);
        if (at.Reporting.Prepare(trouble.Kind.IsHarmless) is { Count: > 0 } unready)
            throw Abort(trouble, $"the cluster is not healthy before the fault: {string.Join("; ", unready)}");
        var course = new Course(at.Cluster.Nodes);
        using var connections = new OpenConnections(at.Cluster.Lab);
        if (connections.Open(Connections, Connections, Course.Recovery) < 2 * Connections)
            throw Abort(trouble, $"the healthy cluster does not serve new connections: {connections.Unserved}");

        Last(ConnectionAgeSeconds);
        var (from, fromAt) = (LabClock.Now, DateTimeOffset.UtcNow);
        var broken = Happen(trouble, at, course, connections, rollout);
        var (ended, endedAt) = (LabClock.Now, DateTimeOffset.UtcNow);

        IReadOnlyList<string> open;
        double later = 0;
        // A response from just before an instant fault does not show a recovery.
        IReadOnlyList<string> Problems() => at.Problems() is [_, ..] found ? found
            : at.Probe.LastAnswer > ended ? [] : ["the service is down"];
        while ((open = Problems()).Count > 0 && SecondsSince(ended) < Course.Recovery.TotalSeconds + later
            + StartSeconds + pauses.Delay(ended, LabClock.Now))
        {
            // What has really failed until now is tried again at an announced time, which counts instead.
            if (at.NextTry - endedAt is { } next && next <= MaxTry)
                later = Math.Max(later, (next - Course.Recovery).TotalSeconds);
            LabClock.Pause(TimeSpan.FromMilliseconds(100));
        }
        var well = open.Count == 0 ? SecondsSince(ended) : (double?)null;

        if (rollout is not null) broken.AddRange(rollout.AfterRecovery());
        var responders = trouble.Kind.FollowsSwitchover ? ConnectionRules.CheckResponders(at.Cluster) : [];
        // Finishing the connections ends the drain and removes its rules.
        var network = TopologyNetwork.Describe(at.Cluster.Lab);
        connections.Finish(trouble.MustEndConnections ? Course.Recovery : TimeSpan.Zero);

        var now = LabClock.Now;
        var outages = at.Probe.OutagesSince(from, WorthLookingMs).Append(new Outage(at.Probe.LastAnswer, now)).ToList();
        var allowed = Allowed(trouble) + later;
        broken.AddRange(outages
            .Select(outage => (Outage: outage, Owed: course.OwedMs(outage) / 1000))
            .Where(one => one.Owed > allowed + pauses.Delay(one.Outage.From, one.Outage.To))
            .Select(one => string.Create(CultureInfo.InvariantCulture,
                $"outage of {one.Owed:0.0} s while a node was healthy (limit {allowed:0.0} s), starting "
                + $"{LabClock.Milliseconds(from, one.Outage.From) / 1000:0.0} s after the fault began")));
        if (well is null) broken.AddRange(open.Select(one => "unresolved: " + Short(one)));
        broken.AddRange(responders);
        if (trouble.MustEndConnections)
            broken.AddRange(ConnectionRules.CheckEnds(trouble, connections, at.Cluster, fromAt));
        var kind = trouble.Kind;
        if (broken.Count == 0)
            broken.AddRange(at.Reporting.Check(kind.IsHarmless, kind.ReportToleranceSeconds, from).Select(Short));
        var powersOff = broken.Count == 0 && trouble.EndsWithPowerOff && ReadinessRule.Applies(at);
        if (powersOff) broken.AddRange(ReadinessRule.Check(at, at.Active, pauses));
        var verdict = new Verdict(trouble, outages.Max(one => one.Milliseconds), well, broken);
        if (broken.Count > 0) SaveReport(trouble, verdict.ToString(), network);
        // A switchover pins the service to its new node, which would change what the next fault does.
        if (broken.Count > 0 || trouble.Kind.FollowsSwitchover || trouble.MustKeepConnections || powersOff) Forget();
        return verdict;
    }

    /// <summary>The cluster is in an unknown state: the next trouble gets a new one.</summary>
    internal void Forget()
    {
        kept?.Dispose();
        kept = null;
    }

    public void Dispose() => Forget();

    /// <summary>Saves the evidence of a failed fault.</summary>
    internal static void SaveReport(string id, IEnumerable<string> parts)
    {
        var folder = Path.Combine(Programs.RepositoryRoot, "artifacts", "troubles");
        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Combine(folder, id.Replace('/', '-') + ".txt"), string.Join("\n\n", parts));
    }

    private InvalidOperationException Abort(Trouble trouble, string problem)
    {
        SaveReport(trouble, problem, TopologyNetwork.Describe(kept!.Cluster.Lab));
        return new InvalidOperationException(problem);
    }

    private void SaveReport(Trouble trouble, string verdict, string network) => SaveReport(trouble.Id,
        [verdict, .. kept!.Cluster.Nodes.Select(kept.Status), kept.Cluster.Transcript,
            kept.Reports.Describe(), network]);

    private RingCluster Healthy(Trouble trouble)
    {
        if (kept is { } known && (known.Size != trouble.Nodes || known.Service != trouble.Service
            || known.Cluster.Lab.Topology != trouble.Topology || trouble.MustKeepConnections))
            Forget();
        // Other faults edit HAProxy's files, and must be reproducible without the rollouts before them.
        if (kept is { HasManagedFiles: true } && trouble.Kind.Rollout is null) Forget();
        return kept ??= new RingCluster(trouble.Nodes, trouble.Service, trouble.Topology, pauses,
            takesOverEarly: trouble.MustKeepConnections);
    }

    /// <returns>The violations that were found while the fault lasted.</returns>
    private List<string> Happen(
        Trouble trouble, RingCluster at, Course course, OpenConnections connections, RolloutTrial? rollout)
    {
        var active = at.Active;
        var others = at.Cluster.Nodes.Where(node => node != active).ToList();
        if (trouble.Kind.FollowsSwitchover) SwitchOver(others[0]);
        HaNode[][] turns = trouble.Place switch
        {
            Place.Active => [[active]],
            Place.Standby => [[others[0]]],
            Place.Both => [[active, .. others]],
            Place.InTurn => [[active], .. others.Select(node => new[] { node })],
        };
        var broken = new List<string>();
        for (var turn = 0; turn < turns.Length; turn++)
        {
            if (turn > 0) Last(trouble.Pause);
            for (var time = 0; time < trouble.Times; time++)
            {
                if (time > 0) Last(trouble.Pause);
                broken.AddRange(Strike(trouble, at, [.. turns[turn].Select(node => new Patient(at.Cluster, node))],
                    course, connections, rollout));
            }
        }
        return broken;
    }

    private static void SwitchOver(HaNode to)
    {
        // The previous fault may have failed a check, and the cluster rightly keeps the groups off that node.
        LabClock.WaitUntil(() => to.Snapshot?.Checks.SelectMany(static check => check.Nodes).All(on =>
                on.Node != to.Node.Name || on.State is CheckState.Healthy or CheckState.Unknown) == true,
            CheckRecovery, () => $"a health check on {to.Node.Name} has not recovered");
        var result = to.Cli("takeover", "--wait");
        if (result.ExitCode != 0)
            throw new InvalidOperationException($"the switchover failed: {result.Output}{result.Error}".Trim());
        // The former owner installs its rules only after the new one has announced the virtual IP.
        Last(1);
    }

    private IReadOnlyList<string> Strike(Trouble trouble, RingCluster at, IReadOnlyList<Patient> patients,
        Course course, OpenConnections connections, RolloutTrial? rollout)
    {
        rollout?.BeforeFault();
        var from = LabClock.Now;
        var ends = new Action?[patients.Count];
        IReadOnlyList<string> broken = [];
        try
        {
            Parallel.For(0, patients.Count, i => ends[i] = trouble.Kind.Begin(patients[i]));
            var begun = LabClock.Now;
            if (trouble is { Seconds: >= LongFaultSeconds, MustEndConnections: true })
            {
                Last(trouble.Seconds / 2);
                connections.Open(Connections, Connections, TimeSpan.FromSeconds(1));
            }
            Last(Math.Max(0, trouble.Seconds - SecondsSince(begun)));
            if (trouble is { Kind.DisablesStandby: true, IsUndetectable: false })
                broken = CheckUnreadyStandby(at, course, begun);
            if (trouble is { Kind.LeavesOneResponder: true, Seconds: >= LongFaultSeconds } && patients.Count == 1)
                broken = ConnectionRules.CheckResponders(at.Cluster);
            if (rollout is not null) broken = rollout.DuringFault(patients);
        }
        finally
        {
            Parallel.For(0, patients.Count, i => ends[i]?.Invoke());
        }
        var sick = trouble.Kind.Leaves switch
        {
            Leaves.NodeWell => [],
            Leaves.OthersWell when trouble is { Place: Place.Active, IsUndetectable: true } => at.Cluster.Nodes,
            Leaves.OthersWell => patients.Select(patient => patient.Sick),
            Leaves.NobodyWell => at.Cluster.Nodes,
        };
        foreach (var node in sick) course.WasSick(node, from, LabClock.Now);
        return broken;
    }

    private IReadOnlyList<string> CheckUnreadyStandby(RingCluster at, Course course, long begun)
    {
        Last(pauses.Delay(begun, LabClock.Now));
        if (!ReadinessRule.Applies(at)) return [];
        var (active, from) = (at.Active, LabClock.Now);
        var broken = ReadinessRule.Check(at, active, pauses);
        new Patient(at.Cluster, active).Boot();
        course.WasSick(active, from, LabClock.Now);
        return broken;
    }

    private static string Short(string text)
    {
        const int Enough = 400;
        var line = text.ReplaceLineEndings(" / ");
        return line.Length <= Enough ? line : line[..Enough] + "…";
    }

    private static double Allowed(Trouble trouble) => trouble.MustKeepConnections ? EarlyTakeoverSeconds
        : TakeoverSeconds + trouble.Kind.NoticedAfterSeconds
        + (!trouble.Kind.IsSeenByMonitor ? 0 : trouble.Service == Service.Script ? ScriptMonitorSeconds : 1);

    private static double SecondsSince(long at) => LabClock.Milliseconds(at, LabClock.Now) / 1000;

    private static void Last(double seconds) => LabClock.Pause(TimeSpan.FromSeconds(seconds));
}
