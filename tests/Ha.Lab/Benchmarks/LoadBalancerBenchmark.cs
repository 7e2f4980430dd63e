using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench load-balancer</c>: the duration of a change, its effect on clients, and throughput.</summary>
internal static class LoadBalancerBenchmark
{
    private const string Product = HaApplianceSoftware.Product;
    private const string Vip = Laboratory.VirtualAddress;
    private const int Changes = 100;
    private const int Renewals = 20;

    private static readonly TimeSpan ThroughputRun = TimeSpan.FromSeconds(1);

    internal static void Run(int runs, Results results)
    {
        RunChange(runs, results);
        RunThroughput(runs, results);
        RunUnderLoad(results);
        RunScale(Math.Min(runs, ScaleBenchmark.DefaultRuns), results);
        RequestLogBenchmark.Run(runs, results);
    }

    internal static void RunChange(int runs, Results results) => OnCluster(cluster =>
    {
        var service = new ChangingService(cluster, WebServers.Service("shop", 80), $"http://{Vip}/");
        service.Change();
        for (var run = 0; run < runs; run++)
            results.Add("a change is live on both nodes, ms", Product, service.Change().TotalMilliseconds);
    });

    internal static void RunThroughput(int runs, Results results) => OnCluster(cluster =>
    {
        const string Generated = $"http://{Vip}:8081/", HandWritten = $"http://{Vip}:8082/";
        const string File = "/run/hand-written.cfg";
        var lab = cluster.Lab;
        cluster.S1.Put(WebServers.Service("shop", 8081) with { RequestLog = RequestLogMode.Off });
        lab.S1.Write(File, LoadBalancerCluster.GlobalSection + $"""
            defaults
                mode http
                timeout connect 5s
                timeout client 1m
                timeout server 1m
            frontend shop
                bind {Vip}:8082
                option forwardfor
                http-request set-header X-Forwarded-Proto http
                default_backend shop
            backend shop
                balance roundrobin
                server web1 {WebServers.Address(1)} check
                server web2 {WebServers.Address(2)} check

            """);
        lab.S1.Run("haproxy", "-W", "-D", "-f", File);

        double Rate(string url)
        {
            var run = Wrk.Saturate(lab, url, ThroughputRun);
            return run.Failed == 0 ? run.PerSecond : throw new InvalidOperationException(run.Output);
        }

        _ = (Rate(Generated), Rate(HandWritten)); // Warm-up.
        for (var run = 0; run < runs; run++)
        {
            // The symmetric order cancels a steady change in the machine's speed.
            double[] rates = [Rate(Generated), Rate(HandWritten), Rate(HandWritten), Rate(Generated)];
            var (generated, handWritten) = ((rates[0] + rates[3]) / 2, (rates[1] + rates[2]) / 2);
            results.Add("throughput, requests per second", Product, generated);
            results.Add("throughput, requests per second", "hand-written haproxy.cfg", handWritten);
            results.Add("throughput, % of hand-written", Product, 100 * generated / handWritten);
        }
    });

    internal static void RunUnderLoad(Results results) => OnCluster(cluster =>
    {
        const string Name = "shop.example.test";
        var lab = cluster.Lab;
        cluster.S1.AddCertificate("shop", cluster.Authority.Order(Name));
        var service = new ChangingService(
            cluster, WebServers.Service("shop", 443) with { Certificates = ["shop"] }, $"https://{Name}/");
        service.Change();
        cluster.S1.WaitUntilIssued("shop");

        using var persistent = Wrk.Start(lab, $"https://{Vip}/", pauseMs: 10, keepAlive: true);
        using var reconnecting = Wrk.Start(lab, $"https://{Vip}/", pauseMs: 300, keepAlive: false);
        Parallel.Invoke(ChangeAll, RenewAll);
        Report("persistent connections", persistent.Stop());
        Report("new connections", reconnecting.Stop());

        void ChangeAll()
        {
            for (var change = 0; change < Changes; change++) service.Change();
        }

        void RenewAll()
        {
            for (var renewal = 0; renewal < Renewals; renewal++)
            {
                var renewed = cluster.S1.Renew("shop");
                SiteResponse.WaitFor(lab, $"https://{Name}/", response => response.Fingerprint == renewed,
                    "--cacert", cluster.Authority.RootFile);
            }
        }

        void Report(string connections, WrkResult load)
        {
            var row = $"{Changes} changes and {Renewals} renewals, {connections}";
            results.Add($"{row}: requests", Product, load.Requests);
            results.Add($"{row}: failed requests", Product, load.Failed);
            if (load.Failed > 0) Console.Error.WriteLine(load.Output);
        }
    });

    internal static void RunScale(int runs, Results results) =>
        OnCluster(cluster => ScaleBenchmark.Run(cluster, runs, results));

    private static void OnCluster(Action<LoadBalancerCluster> measure)
    {
        using var cluster = new LoadBalancerCluster(TimerProfile.FastPatient);
        try
        {
            measure(cluster);
        }
        catch
        {
            Console.Error.WriteLine(cluster.Describe());
            throw;
        }
    }
}
