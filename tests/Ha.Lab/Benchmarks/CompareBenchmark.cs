using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench compare</c>: what clients notice with HaAppliance, keepalived and Heartbeat, turn by turn by the same
/// client on the same machine. Each part has labs of its own: heartbeats each 5 ms would be in the others' figures.
/// </summary>
internal static class CompareBenchmark
{
    private const int Clients = 200;

    /// <summary>500 new connections a second.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(2);

    internal static void Run(int runs, TimeSpan hold, Results results)
    {
        RunUsualTimes(runs, results);
        RunShortestTimes(runs, results);
        HoldBenchmark.RunBesideKeepalived(hold, results);
        RunAtRest(runs, TimeSpan.FromMinutes(1), results);
        ReturnBenchmark.Run(runs, results);
    }

    /// <summary>Heartbeats each 100 ms: a planned move, a death, a killed HAProxy.</summary>
    private static void RunUsualTimes(int runs, Results results)
    {
        using var ours = new Contestant(new HaApplianceSoftware(ReferenceHaproxy.Failback), TimerProfile.Fast, Pace);
        using var keepalived = new Contestant(new KeepalivedSoftware(), TimerProfile.Fast, Pace);
        using var heartbeat = new Contestant(new HeartbeatSoftware(), TimerProfile.Fast, Pace);
        TurnByTurn(runs, [ours, keepalived, heartbeat], one =>
        {
            void Add(string what, double? value) => results.Add(what, one.Software.Name, value);
            var handed = one.HandOver(Clients);
            Add($"switchover: open connections cut, of {Clients}", handed.Cut);
            Add("switchover: new connections that failed", handed.Failed);
            Add("switchover: longest wait, ms", handed.LongestMs);
            Add("baseline without a switchover: longest wait, ms", handed.CalmMs);
            // Heartbeat starts HAProxy at each move, and does not watch it.
            if (one != heartbeat)
            {
                var apart = one.HandOver(Clients, apart: true);
                Add("switchover, cluster software on its own CPU: longest wait, ms", apart.LongestMs);
                Add("… baseline without a switchover: longest wait, ms", apart.CalmMs);
                Add("HAProxy killed, ms", one.HaproxyKilled());
            }

            if (one == ours)
            {
                Add("HAProxy stopped (SIGSTOP): until detected, ms", one.HaproxyFrozen().NoticedMs);
                Add("graceful stop: outage, ms", one.GracefulStop());
            }

            var (outage, reported) = one.DeathWithWaitingClients(Clients);
            Add($"node failure: waiting clients that are reset within 1 s, of {Clients}", reported);
            Add("node failure, keepalive 100 ms: outage, ms", outage);
        });
    }

    /// <summary>The shortest times of each: a death.</summary>
    private static void RunShortestTimes(int runs, Results results)
    {
        using var ours =
            new Contestant(new HaApplianceSoftware(ReferenceHaproxy.Failback), TimerProfile.FastestEarly, Pace);
        using var keepalived = new Contestant(new KeepalivedSoftware(), TimerProfile.Fastest, Pace);
        TurnByTurn(runs, [ours, keepalived], one =>
        {
            if (one == ours) ours.Lab.S1.Run("ha-agent", "early-takeover", "on", "--delay", "10", "--wait");
            results.Add("node failure, fast profile, ms", one.Software.Name, one.Death());
        });
    }

    /// <summary>The reference cluster's own times: memory and processor of the node that serves.</summary>
    private static void RunAtRest(int runs, TimeSpan time, Results results)
    {
        using var ours = new Contestant(new HaApplianceSoftware(), TimerProfile.Seed);
        using var keepalived = new Contestant(new KeepalivedSoftware(), TimerProfile.Seed);
        using var heartbeat = new Contestant(new HeartbeatSoftware(), TimerProfile.Seed);
        Contestant[] all = [ours, keepalived, heartbeat];
        foreach (var one in all) one.ColdStart();
        for (var run = 0; run < runs; run++)
        {
            var before = Array.ConvertAll(all, static one => one.Cost());
            LabClock.Pause(time / runs);
            foreach (var (one, earlier) in all.Zip(before))
            {
                var cost = one.Cost();
                results.Add("idle: resident memory, MB", one.Software.Name, cost.ResidentMegabytes);
                results.Add("idle: CPU, % of one core", one.Software.Name, cost.PercentSince(earlier));
            }
        }
    }

    private static void TurnByTurn(int runs, Contestant[] all, Action<Contestant> measure)
    {
        foreach (var one in all) one.ColdStart();
        for (var run = 0; run < runs; run++)
        {
            Console.Error.WriteLine($"run {run + 1} of {runs}, load {File.ReadAllText("/proc/loadavg").Trim()}");
            foreach (var one in all) measure(one);
        }
    }
}
