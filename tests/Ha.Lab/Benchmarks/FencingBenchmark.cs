using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench fencing</c>: two nodes with board controllers as fence devices. First the heartbeats are cut while both
/// live: who survives, and whether both ever serve. Then the power of the node that serves is cut: how long from the
/// device's confirmation to the first answer of the other.
/// </summary>
internal static class FencingBenchmark
{
    private const string Software = "HaAppliance";
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);

    internal static void Run(int runs, Results results)
    {
        using var cluster = new ReferenceCluster(TimerProfile.Fast, haproxy: ReferenceHaproxy.Failback);
        cluster.StartAndServe();
        using var boards = new NodeBoards(cluster);
        boards.Use();
        for (var run = 0; run < runs; run++)
        {
            Console.Error.WriteLine($"run {run + 1} of {runs}, load {File.ReadAllText("/proc/loadavg").Trim()}");
            using var probe = new Probe(cluster.Lab);
            Settle(cluster, boards, probe);
            Split(cluster, boards, probe, results);
            Settle(cluster, boards, probe);
            Die(cluster, boards, probe, results);
        }
    }

    private static void Settle(ReferenceCluster cluster, NodeBoards boards, Probe probe)
    {
        LabClock.WaitUntil(() => boards.AreKnown && cluster.Nodes.All(static node => node.Snapshot is
            { Transition: null, View.Members.Length: 2 }), WaitTimeout,
            () => "the cluster did not stabilize:\n" + cluster.Transcript);
        probe.WaitUntilServedBy(cluster.Lab.S1, WaitTimeout, TimeSpan.FromSeconds(1));
    }

    private static void Split(ReferenceCluster cluster, NodeBoards boards, Probe probe, Results results)
    {
        var before = cluster.Nodes.Select(node => boards[node].Requests.Count).ToList();
        var from = LabClock.Now;
        var heal = cluster.Lab.Switch.Partition(cluster.Lab.S1, cluster.Lab.S2);

        HaNode? Lost() => cluster.Nodes.Where((node, at) => boards[node].Requests.Count > before[at]).FirstOrDefault();
        LabClock.WaitUntil(() => Lost() is not null, WaitTimeout, () => "no node was fenced:\n" + cluster.Transcript);
        var holderLives = Lost() != cluster.S1;
        heal();
        Settle(cluster, boards, probe);
        var fenced = cluster.Nodes.Where((node, at) => boards[node].Requests.Count > before[at]).Count();
        results.Add("partition: the active node survives (1: yes)", Software, holderLives && fenced == 1 ? 1 : 0);
        results.Add("partition: two owners, ms", Software,
            cluster.Lab.Vip.Ownership.WithSeveralOwners(from, LabClock.Now).Sum(static one => one.Milliseconds));
        results.Add("partition: outage, ms", Software, probe.Recording.LongestOutage(from)?.Milliseconds);
    }

    private static void Die(ReferenceCluster cluster, NodeBoards boards, Probe probe, Results results)
    {
        var from = LabClock.Now;
        cluster.Lab.S1.Die();
        probe.WaitUntilAnsweredBy(cluster.Lab.S2, from, WaitTimeout);
        var answered = probe.Recording.Records.First(one => one.IsAnswered && one.Start > from
            && one.Node == cluster.Lab.S2.Name).End;
        var confirmed = cluster.S2.Events.Last(one => one.Kind == EventKind.NodeFenced
            && one.MonotonicMicroseconds * 1000 > from).MonotonicMicroseconds * 1000;
        results.Add("node failure: fencing confirmation to first response, ms", Software,
            LabClock.Milliseconds(confirmed, answered));
        results.Add("node failure: until fencing is confirmed, ms", Software, LabClock.Milliseconds(from, confirmed));
    }
}
