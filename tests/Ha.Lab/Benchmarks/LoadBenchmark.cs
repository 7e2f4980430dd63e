using System.Diagnostics;
using System.Net.Sockets;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab.Clusters;
using Ha.Lab.Interop;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench load</c>: what the installed package costs under load, beside keepalived with the same HAProxy.
/// </summary>
internal sealed class LoadBenchmark(LoadedPair ours, int runs, Results results)
{
    private const int Crowd = 9500, NewPerSecond = 100;

    private static readonly string[] Programs = ["ha-agent", "ha-api", "keepalived"];
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(2), Period = TimeSpan.FromSeconds(5);

    internal static void Run(int runs, Results results)
    {
        using var ours = LoadedPair.OfProduct();
        var benchmark = new LoadBenchmark(ours, runs, results);
        using (var keepalived = LoadedPair.OfKeepalived())
        {
            benchmark.MeasureThroughput(keepalived);
            benchmark.MeasureIdle(ours, keepalived);
            benchmark.MeasureCrowd(keepalived);
        }

        benchmark.MeasureCrowd(ours);
        benchmark.MeasureLargeCrowd();
        benchmark.MeasureChanges();
        benchmark.MeasureThousandServices();
    }

    private static double Rate(LoadedPair pair, string url, string? host = null) =>
        Wrk.Saturate(pair.Lab, url, Burst, host) is var run && run.Failed == 0
            ? run.PerSecond : throw new InvalidOperationException(run.Output);

    // The symmetric order cancels a steady change in the machine's speed.
    private static (double First, double Second) Alternate(Func<double> first, Func<double> second)
    {
        double[] rates = [first(), second(), second(), first()];
        return ((rates[0] + rates[3]) / 2, (rates[1] + rates[2]) / 2);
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

    private void MeasureThroughput(LoadedPair peer)
    {
        foreach (var (name, url) in LoadedPair.Protocols.SelectMany(protocol => Enumerable.Repeat(protocol, runs)))
        {
            var (own, other) = Alternate(() => Rate(ours, url), () => Rate(peer, url));
            Add($"{name}: requests a second", own);
            Add($"{name}: requests a second", other, peer);
            Add($"{name}: % of the hand-written frontend", 100 * own / other);
        }
    }

    private void MeasureIdle(params LoadedPair[] pairs)
    {
        for (var run = 0; run < runs; run++)
        {
            var before = Array.ConvertAll(pairs, static pair => pair.CostOf(Programs));
            LabClock.Pause(Period * 2);
            foreach (var (pair, earlier) in pairs.Zip(before))
            {
                var cost = pair.CostOf(Programs);
                Add("idle: CPU, % of a core", cost.PercentSince(earlier), pair);
                Add("idle after traffic: proportional memory, MB", cost.ProportionalMegabytes, pair);
            }
        }
    }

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

    private void MeasureChanges()
    {
        var services = Enumerable.Range(1, 500).Select(ScaleBenchmark.Service).ToList();
        ScaleBenchmark.AddCertificates(ours.Client, services.SelectMany(static service => service.Certificates));
        ours.Configure(services);
        foreach (var site in services.Take(runs))
        {
            var weighted = site.Servers.SetItem(0, site.Servers[0] with { Weight = 2 });
            var added = site with { Servers = weighted.Add(site.Servers[1] with { Name = "added" }) };
            Time("a weight", () => ours.Client.Put(site with { Servers = weighted }));
            Time("a new server", () => ours.Client.Put(added));
            Time("a certificate", () => ours.Client.Complete(ours.Client.Start(
                new CertificateRequestMessage { Action = CertificateAction.Renew, Name = site.Certificates[0] })));
            Time("another change", () => ours.Client.Put(added with { Hsts = HstsScope.Subdomains }));
            Time("HAProxy's own reload", Reload);
        }

        void Time(string what, Action change)
        {
            LabClock.Pause(Burst);
            var clock = Stopwatch.StartNew();
            change();
            Add($"500 services: {what}, ms", clock.ElapsedMilliseconds);
        }
    }

    // A signal, because the unit's reload validates the files first.
    private void Reload()
    {
        var before = ours.S1.Processes("haproxy");
        ours.S1.Run("systemctl", "kill", "--kill-who=main", "--signal=USR2", "haproxy");
        if (!LabClock.Holds(() => ours.S1.Processes("haproxy").Except(before).Any(), LoadBalancerClient.Timeout,
                TimeSpan.FromMilliseconds(50))) throw new TimeoutException("HAProxy has no new worker");
    }

    private void MeasureThousandServices()
    {
        ours.Configure(Enumerable.Range(1, 1000).Select(static number => WebServers.Service($"n{number}", 80) with
        {
            Listen = [$"{LoadedPair.Vip}:80", .. number > 990 ? (string[])[$"{LoadedPair.Vip}:82"] : []],
            Hosts = [$"n{number}.test"], Check = new() { Type = ServerCheckType.Tcp, Interval = "10s", Fall = 1 },
        }));
        for (var run = 0; run < runs; run++)
        {
            var (many, few) = Alternate(() => Rate(ours, $"http://{LoadedPair.Vip}/", "n999.test"),
                () => Rate(ours, $"http://{LoadedPair.Vip}:82/", "n999.test"));
            Add("1000 hosts on a port: % of the throughput with ten", 100 * many / few);
        }

        ours.StopServers();
        LabClock.Holds(() => Down() == 1000, TimeSpan.FromMinutes(1), Burst);
        Add("1000 failed services: down on both nodes", Down());
        var before = ours.CostOf(Programs);
        LabClock.Pause(Period * 2);
        Add("1000 failed services: CPU, % of a core", ours.CostOf(Programs).PercentSince(before));

        int Down() => ours.Lab.Nodes.Min(static node => ServiceStates.Of(ControlClient.Snapshot(node)!)
            .Count(static service => service.State == ServiceState.Down));
    }
}
