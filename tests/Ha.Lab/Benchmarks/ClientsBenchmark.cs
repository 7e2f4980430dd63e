using System.Diagnostics;
using System.Net.Sockets;
using Ha.Lab.Interop;
using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench clients</c>: what open connections cost the package, beside keepalived with the same HAProxy.
/// </summary>
internal sealed class ClientsBenchmark(LoadedPair ours, int runs, Results results)
{
    private const int Crowd = 9500, NewPerSecond = 100;

    private static readonly string[] Programs = ["ha-agent", "ha-api", "keepalived"];
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(5);

    internal static void Run(int runs, Results results)
    {
        using var ours = LoadedPair.OfProduct();
        var benchmark = new ClientsBenchmark(ours, runs, results);
        using (var keepalived = LoadedPair.OfKeepalived()) benchmark.MeasureCrowd(keepalived);
        benchmark.MeasureCrowd(ours);
        benchmark.MeasureLargeCrowd();
    }

    private static int Churn()
    {
        var (clock, count, response) = (Stopwatch.StartNew(), 0, new byte[1024]);
        for (; clock.Elapsed < Period; count++)
        {
            using var client = new TcpClient(LoadedPair.Vip, 80) { ReceiveTimeout = 5000 };
            client.Client.Send("GET / HTTP/1.0\r\n\r\n"u8);
            client.Client.Receive(response);
            Thread.Sleep((int)Math.Max(0, (count * 1000 / NewPerSecond) - clock.ElapsedMilliseconds));
        }

        return count;
    }

    private void Add(string what, double value, LoadedPair? pair = null) =>
        results.Add(what, (pair ?? ours).Software.Name, value);

    private void MeasureCrowd(LoadedPair pair)
    {
        using var server = IdleCrowd.Listen(pair.Lab.Gateway, LoadedPair.CrowdPort);
        if (pair == ours) pair.AddCrowdService();
        using var crowd = new IdleCrowd(pair.Lab, LoadedPair.CrowdPort, ports: 1, Crowd);
        // The arrival of the crowd is no part of the steady state.
        NetworkNamespace.Run(pair.Lab.Client.Namespace, Churn);
        for (var run = 0; run < runs; run++)
        {
            var (own, haproxy) = (pair.CostOf(Programs), pair.CostOf("haproxy"));
            NetworkNamespace.Run(pair.Lab.Client.Namespace, Churn);
            Add($"{Crowd} clients: CPU, % of a core", pair.CostOf(Programs).PercentSince(own), pair);
            Add($"{Crowd} clients: HAProxy's CPU, % of a core", pair.CostOf("haproxy").PercentSince(haproxy), pair);
        }

        MeasureResets(pair, crowd, Period * 2);
        if (pair == ours) pair.Recover();
    }

    // One HAProxy may not have descriptors for so many, so they connect to ports of the node itself.
    private void MeasureLargeCrowd()
    {
        var servers = Enumerable.Range(7001, 10).Select(port => IdleCrowd.Listen(ours.Lab.S1, port)).ToList();
        using var crowd = new IdleCrowd(ours.Lab, 7001, servers.Count, perPort: 10_000);
        LabClock.Pause(Period);
        Add($"{crowd.Open} clients: agent's proportional memory, MB", ours.CostOf("ha-agent").ProportionalMegabytes);
        MeasureResets(ours, crowd, TimeSpan.FromMinutes(1));
        servers.ForEach(static server => server.Dispose());
        ours.Recover();
    }

    private void MeasureResets(LoadedPair pair, IdleCrowd crowd, TimeSpan limit)
    {
        var (count, from) = (crowd.Open, pair.Lab.S1.Die());
        if (crowd.Reaches(0, limit))
            Add($"{count} clients: all reset after, s", LabClock.Milliseconds(from, LabClock.Now) / 1000, pair);
        Add($"{count} clients: not reset after a power loss", crowd.Open, pair);
    }
}
