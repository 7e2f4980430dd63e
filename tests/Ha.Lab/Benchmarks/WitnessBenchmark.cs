using Ha.Lab.Clusters;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench witness</c>: the package with setup's defaults, after <c>ha-agent witness add</c>.</summary>
internal static class WitnessBenchmark
{
    private static readonly TimeSpan FaultTime = TimeSpan.FromSeconds(4);

    internal static void Run(int runs, Results results)
    {
        var product = new InstalledHaAppliance();
        using var pair = new Contestant(product, TimerProfile.Setup);
        var lab = pair.Lab;
        product.FailBack(lab);
        using var witness = new LabWitness(lab);
        witness.AddTo(arguments => product.On(lab.S1).Start(["ha-agent", .. arguments]));
        for (var run = 0; run < runs; run++)
        {
            Measure("power loss", () => pair.PowerLoss());
            Measure("owner cut off", () => pair.Suspend(FaultTime, () =>
            {
                lab.Switch.Cut(lab.S1);
                return lab.Switch.Heal;
            }));
            Measure("heartbeats cut", () => pair.Suspend(FaultTime, () => lab.Switch.Disturb("udp dport 694 drop")));
            var switchover = pair.HandOver(Contestant.KeptAlive);
            results.Add($"switchover: connections cut, of {Contestant.KeptAlive}", product.Name, switchover.Cut);
            results.Add("switchover: longest wait, ms", product.Name, switchover.LongestMs);
            results.Add("graceful stop: new clients wait, ms", product.Name, pair.GracefulStop());
            results.Add("witness: resident memory, MB", product.Name,
                ProcessCost.Of([witness.ProcessId]).ResidentMegabytes);
            Measure("witness down", () => pair.Suspend(FaultTime, () =>
            {
                witness.Stop();
                return witness.Start;
            }));
        }

        void Measure(string what, Func<Interruption> fault)
        {
            var seen = fault();
            results.Add($"{what}: new clients wait, ms", product.Name, seen.OutageMs);
            results.Add($"{what}: connections cut, of {Contestant.KeptAlive}", product.Name, seen.Cut);
            results.Add($"{what}: two owners, ms", product.Name, seen.TwoOwnersMs);
        }
    }
}
