using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Routed;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench routed</c> and <c>bench cloud</c>: the pairs of the manual, in two subnets.</summary>
internal sealed class RoutedBenchmark(RoutedPair pair, Results results)
{
    private Server owner = pair.S1;

    internal static void RunBgp(int runs, Results results)
    {
        using var pair = new RoutedPair();
        using var router = BgpRouter.Start(pair.Lab, "bird");
        pair.Follow(BgpRouter.Manual, "Set up a pair");
        var bench = new RoutedBenchmark(pair, results);
        for (var run = 0; run < runs; run++)
        {
            bench.PowerLoss();
            bench.Measure("BIRD stopped", static owner => owner.Run("systemctl", "stop", "bird"),
                static former => former.Run("systemctl", "start", "bird"));
            bench.Switchover();
        }
    }

    internal static void RunCloud(int runs, Results results)
    {
        using var pair = new RoutedPair();
        using var provider = CloudNetwork.StartHetzner(pair);
        pair.Follow(CloudNetwork.Manual, "Set up a pair");
        var bench = new RoutedBenchmark(pair, results);
        for (var run = 0; run < runs; run++)
        {
            bench.PowerLoss();
            bench.Switchover();
        }
    }

    private void PowerLoss() => Measure("power loss", static owner => owner.Host.Die(), pair.Boot);

    private void Switchover()
    {
        pair.AwaitHealthy(owner);
        using var attempts = new ConnectionAttempts(pair.Lab, RoutedPair.Address);
        Measure("switchover", static owner => owner.Run("ha-agent", "switchover"), static _ => { });
        pair.AwaitHealthy(owner);
        results.Add("switchover: connections refused", HaApplianceSoftware.Product, attempts.Finish().Count);
    }

    private void Measure(string what, Action<Server> fault, Action<Server> repair)
    {
        pair.AwaitHealthy(owner);
        using var probe = pair.Probe();
        // The fault meets the heartbeats and the polls at any moment of their interval.
        LabClock.Pause(TimeSpan.FromMilliseconds(1000 + Random.Shared.Next(1000)));
        var from = LabClock.Now;
        fault(owner);
        owner = pair.Other(owner);
        probe.WaitUntilServedBy(owner.Host, RoutedPair.Timeout, TimeSpan.FromSeconds(1));
        results.Add($"{what}: new clients wait, ms", HaApplianceSoftware.Product,
            probe.Recording.LongestOutage(from)?.Milliseconds);
        repair(pair.Other(owner));
    }
}
