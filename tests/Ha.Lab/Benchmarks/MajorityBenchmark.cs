using Ha.Lab.Clusters;
using Ha.Lab.Watching;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// <c>bench majority</c>: the package with setup's defaults, as a pair with a witness and on three nodes, beside
/// keepalived's default.
/// </summary>
internal static class MajorityBenchmark
{
    private static readonly TimeSpan FaultTime = TimeSpan.FromSeconds(4), ShortPause = TimeSpan.FromSeconds(1.8);

    internal static void Run(int runs, Results results)
    {
        using var keepalived = new Contestant(new InstalledKeepalived(), TimerProfile.Setup, InstalledBenchmark.Pace);
        Run("with a witness", nodes: 2, keepalived, runs, results);
        Run("on three nodes", nodes: 3, keepalived, runs, results);
    }

    private static void Run(string layout, int nodes, Contestant keepalived, int runs, Results results)
    {
        var product = new InstalledHaAppliance();
        using var cluster = new Contestant(product, TimerProfile.Setup, InstalledBenchmark.Pace, nodes);
        var (lab, name) = (cluster.Lab, $"{product.Name} {layout}");
        product.FailBack(lab);
        using var witness = nodes == 2 ? new LabWitness(lab) : null;
        witness?.AddTo(arguments => product.On(lab.S1).Start(["ha-agent", .. arguments]));
        for (var run = 0; run < runs; run++)
        {
            // The third false alarm has suspended early takeover.
            if (run > 0) product.Restart(lab);
            results.Add("power loss: new clients wait, ms", keepalived.Software.Name, keepalived.Death());
            Measure("power loss", () => cluster.PowerLoss());
            Measure("machine paused for 1.8 s", () => cluster.MachinePause(ShortPause));
            if (witness is null) continue;
            Measure("agent stalled for 1.8 s", () => cluster.DaemonStall(ShortPause));
            results.Add("witness: resident memory, MB", name, ProcessCost.Of([witness.ProcessId]).ResidentMegabytes);
            Measure("witness down for 4 s", () => cluster.Suspend(FaultTime, () =>
            {
                witness.Stop();
                return witness.Start;
            }));
            Measure("agent stalled for 4 s", () => cluster.DaemonStall(FaultTime));
        }

        void Measure(string what, Func<Interruption> fault)
        {
            product.AwaitEarlyTakeover(lab);
            using var watch = new AcceptanceWatch(lab);
            var seen = fault();
            results.Add($"{what}: new clients wait, ms", name, seen.OutageMs);
            results.Add($"{what}: connections cut, of {Contestant.KeptAlive}", name, seen.Cut);
            results.Add($"{what}: nodes that accept at once", name, watch.Rounds
                .Where(round => round.At < seen.EndedAt).Max(static round => round.Nodes.Length));
        }
    }
}
