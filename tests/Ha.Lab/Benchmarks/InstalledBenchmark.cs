using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench installed</c>: the package with the defaults of <c>ha-agent setup</c>, and Debian's keepalived with its
/// textbook configuration. Both run on systemd hosts, and take turns in one run.
/// </summary>
internal static class InstalledBenchmark
{
    private const int Clients = 200;

    /// <summary>500 new connections a second.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(2);

    /// <summary>The programs finish their start in this time, so that it does not count as idle cost.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(45);

    internal static void Run(int runs, TimeSpan idle, Results results)
    {
        using var ours = new Contestant(new InstalledHaAppliance(), TimerProfile.Setup, Pace);
        using var keepalived = new Contestant(new InstalledKeepalived(), TimerProfile.Setup, Pace);
        Contestant[] all = [ours, keepalived];
        foreach (var contestant in all) contestant.ColdStart();
        LabClock.Pause(WarmUp);
        var (first, second) = (ServerOf(ours, ours.Lab.S1), ServerOf(ours, ours.Lab.S2));
        List<Meter> meters = [.. InstalledFootprint.Programs.Select(
            program => new Meter(ours.Software.Name, $"idle, {program.What}", first, program.Processes))];
        meters.Insert(1, meters[0] with
        {
            Software = keepalived.Software.Name, Server = ServerOf(keepalived, keepalived.Lab.S1),
            Processes = [keepalived.Software.Process],
        });
        MeasureCost(meters, runs, idle, results);
        var (active, standby) = (new InstalledFootprint(first, results), new InstalledFootprint(second, results));
        using (active.OpenDashboard())
        {
            LabClock.Pause(WarmUp / 3);
            MeasureCost([meters[^1] with { What = "all programs with an open dashboard" }], runs, idle / 2, results);
        }

        for (var run = 0; run < runs; run++) active.MeasureApiStart();
        for (var run = 0; run < runs; run++)
        {
            Console.Error.WriteLine($"run {run + 1} of {runs}, load {File.ReadAllText("/proc/loadavg").Trim()}");
            standby.MakeDashboardIdle();
            MeasureOutages(ours, results, standby.MeasureFirstPage);
            MeasureOutages(keepalived, results);
        }
    }

    private static void MeasureOutages(Contestant contestant, Results results, Action? afterFailover = null)
    {
        void Add(string what, double? value) => results.Add(what, contestant.Software.Name, value);
        Add("node failure, ms", contestant.Death(afterFailover: afterFailover).OutageMs);
        Add("HAProxy killed, ms", contestant.HaproxyKilled());
        var switchover = contestant.HandOver(Clients);
        Add($"switchover: open connections cut, of {Clients}", switchover.Cut);
        Add("switchover: new connections that failed", switchover.Failed);
        Add("switchover: longest wait, ms", switchover.LongestMs);
    }

    private static Server ServerOf(Contestant contestant, LabNode node) =>
        ((InstalledSoftware)contestant.Software).On(node);

    private static void MeasureCost(List<Meter> meters, int runs, TimeSpan time, Results results)
    {
        for (var run = 0; run < runs; run++)
        {
            var before = meters.ConvertAll(static meter => meter.Read());
            LabClock.Pause(time / runs);
            foreach (var (meter, earlier) in meters.Zip(before))
            {
                var cost = meter.Read();
                results.Add($"{meter.What}: resident memory, MB", meter.Software, cost.ResidentMegabytes);
                results.Add($"{meter.What}: proportional memory, MB", meter.Software, cost.ProportionalMegabytes);
                results.Add($"{meter.What}: CPU, % of one core", meter.Software, cost.PercentSince(earlier));
            }
        }
    }

    private sealed record Meter(string Software, string What, Server Server, string[] Processes)
    {
        public ProcessCost Read() => ProcessCost.Of([.. Processes.SelectMany(Server.Processes)]);
    }
}
