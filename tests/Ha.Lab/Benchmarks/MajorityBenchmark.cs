using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench majority</c>, the last part of <c>bench installed</c>: the package with setup's defaults, as a pair with a
/// witness and on three nodes.
/// </summary>
internal static class MajorityBenchmark
{
    private static readonly TimeSpan FaultTime = TimeSpan.FromSeconds(4), ShortPause = TimeSpan.FromSeconds(1.5);

    internal static void Run(int runs, Results results)
    {
        Run("with a witness", nodes: 2, runs, results);
        Run("on three nodes", nodes: 3, runs, results);
    }

    private static void Run(string layout, int nodes, int runs, Results results)
    {
        var product = new InstalledHaAppliance();
        using var cluster = new Contestant(product, TimerProfile.Setup, InstalledBenchmark.Pace, nodes);
        var (lab, name) = (cluster.Lab, $"{product.Name} {layout}");
        product.FailBack(lab);
        using var witness = nodes == 2 ? new LabWitness(lab) : null;
        witness?.AddTo(arguments => product.On(lab.S1).Start(["ha-agent", .. arguments]));
        for (var run = 0; run < runs; run++) Add("power loss", cluster.PowerLoss());
        for (var run = 0; run < runs; run++)
        {
            Add("machine paused for 1.5 s", cluster.MachinePause(ShortPause));
            Add("daemon stalled for 4 s", cluster.DaemonStall(FaultTime));
            if (witness is null) continue;
            Add("owner cut off", cluster.Suspend(FaultTime, () =>
            {
                lab.Switch.Cut(lab.S1);
                return lab.Switch.Heal;
            }));
            Add("heartbeats cut", cluster.Suspend(FaultTime, () => lab.Switch.Disturb("udp dport 694 drop")));
            results.Add("witness: resident memory, MB", name, ProcessCost.Of([witness.ProcessId]).ResidentMegabytes);
            Add("witness down", cluster.Suspend(FaultTime, () =>
            {
                witness.Stop();
                return witness.Start;
            }));
        }

        void Add(string what, Interruption seen)
        {
            results.Add($"{what}: new clients wait, ms", name, seen.OutageMs);
            results.Add($"{what}: connections cut, of {Contestant.KeptAlive}", name, seen.Cut);
            results.Add($"{what}: the virtual IP is on two nodes, ms", name, seen.TwoOwnersMs);
        }
    }
}
