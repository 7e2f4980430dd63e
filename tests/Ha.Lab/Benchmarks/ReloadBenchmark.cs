using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench reloads</c>: the requests that fail while a service and its certificate change.</summary>
internal static class ReloadBenchmark
{
    private const string Product = HaApplianceSoftware.Product;
    private const string Vip = Laboratory.VirtualAddress;
    private const int Changes = 100;
    private const int Renewals = 20;

    internal static void Run(Results results) => OnCluster(cluster =>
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
