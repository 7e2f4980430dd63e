using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench lease</c>: the active node's agent is killed or frozen, and the kernel takes its address away.
/// </summary>
internal static class LeaseBenchmark
{
    internal static void Run(int runs, Results results)
    {
        var software = new HaApplianceSoftware(ReferenceHaproxy.Failback);
        using var contestant = new Contestant(software, TimerProfile.BeyondLease);
        contestant.ColdStart();
        for (var run = 0; run < runs; run++)
        {
            foreach (var frozen in (bool[])[false, true])
            {
                var what = frozen ? "agent frozen, not resumed" : "agent killed, not restarted";
                var loss = contestant.AgentLost(frozen);
                results.Add(what + ": last renewal to virtual IP removal, ms", software.Name, loss.HeldMs);
                results.Add(what + ": virtual IP on both nodes, ms", software.Name, loss.TwoOwnersMs);
                results.Add(what + ": outage, ms", software.Name, loss.OutageMs);
            }
        }
    }
}
