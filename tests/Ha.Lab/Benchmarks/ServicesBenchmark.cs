using System.Diagnostics;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Watching;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench services</c>: changes among 500 services, and the routing and the failure of 1,000.</summary>
internal sealed class ServicesBenchmark(LoadedPair ours, int runs, Results results)
{
    private static readonly string[] Programs = ["ha-agent", "ha-api"];
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(2), Period = TimeSpan.FromSeconds(5);

    internal static void Run(int runs, Results results)
    {
        using var ours = LoadedPair.OfProduct();
        var benchmark = new ServicesBenchmark(ours, runs, results);
        benchmark.MeasureChanges();
        benchmark.MeasureThousandServices();
    }

    private static double Rate(LoadedPair pair, string url, string host) =>
        Wrk.Saturate(pair.Lab, url, Burst, host) is var run && run.Failed == 0
            ? run.PerSecond : throw new InvalidOperationException(run.Output);

    // The symmetric order cancels a steady change in the machine's speed.
    private static (double First, double Second) Alternate(Func<double> first, Func<double> second)
    {
        double[] rates = [first(), second(), second(), first()];
        return ((rates[0] + rates[3]) / 2, (rates[1] + rates[2]) / 2);
    }

    private void Add(string what, double value) => results.Add(what, ours.Software.Name, value);

    private void MeasureChanges()
    {
        var services = Enumerable.Range(1, 500).Select(static number =>
            LoadedPair.Site(number, WebServers.Count, $"www{number}", $"api{number}")).ToList();
        ours.AddCertificates(services.SelectMany(static service => service.Certificates));
        ours.Configure(services);
        using var wire = PacketCapture.AtPortOf(ours.Lab.S1, HeartbeatDelays.IsStatus);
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
            var from = LabClock.Now;
            LabClock.Pause(Burst);
            var clock = Stopwatch.StartNew();
            change();
            Add($"500 services: {what}, ms", clock.ElapsedMilliseconds);
            Add($"500 services: {what}, longest gap between heartbeats, ms", ours.Lab.Nodes.Max(node =>
                HeartbeatDelays.Lateness(wire.Frames, node.Address, from, LabClock.Now, intervalMs: 0).Quantile(1)));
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
