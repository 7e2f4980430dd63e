using System.Diagnostics;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench scale</c>: a power loss and the dashboard's list, with 50 and with 1,000 HTTPS services.</summary>
internal static class ScaleBenchmark
{
    private const string Product = HaApplianceSoftware.Product;

    internal static void Run(int runs, Results results)
    {
        using var pair = LoadedPair.OfProduct();
        var probed = WebServers.Service("probed", 80) with
        {
            Servers = [new() { Address = $"{pair.Lab.Gateway.Address}:80" }],
            BackendLines = ["http-response set-header X-Served-By %[hostname]"],
        };
        var known = 0;
        foreach (var count in (int[])[50, 1000])
        {
            var sites = Enumerable.Range(1, count - 1)
                .Select(static number => LoadedPair.Site(number, servers: 2, $"www{number}")).ToList();
            pair.AddCertificates(sites.Skip(known).SelectMany(static site => site.Certificates));
            pair.Configure([probed, .. sites]);
            known = sites.Count;
            MeasurePage(pair, count, runs, results);
            for (var run = 0; run < runs; run++)
                results.Add($"{count} services: power loss, ms", Product, pair.Contestant.Death());
        }
    }

    // The first load also starts ha-web's code for this page.
    private static void MeasurePage(LoadedPair pair, int count, int runs, Results results)
    {
        using var browser = new InstalledFootprint(pair.S1, results).OpenDashboard();
        for (var run = 0; run <= runs; run++)
        {
            var (page, clock) = ($"{count} services: {(run == 0 ? "first page" : "page")}", Stopwatch.StartNew());
            browser.Evaluate("window.isOld = true; location.href = '/services'");
            browser.WaitUntil("!window.isOld && document.querySelector('tr[data-service]')");
            results.Add($"{page}, until the list, ms", Product, clock.ElapsedMilliseconds);
            browser.WaitUntil("document.querySelector('[data-server-state=up]')");
            results.Add($"{page}, until its servers and traffic, ms", Product, clock.ElapsedMilliseconds);
            LabClock.Pause(TimeSpan.FromSeconds(1.5));
        }
    }
}
