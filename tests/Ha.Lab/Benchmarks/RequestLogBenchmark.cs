using System.Diagnostics;
using System.Text;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench request-log</c>: how long a search takes on the installed package.</summary>
internal static class RequestLogBenchmark
{
    private const string Product = HaApplianceSoftware.Product;
    private const string Vip = Laboratory.VirtualAddress;
    private const string Directory = "/var/lib/ha-api/api/requests/own";
    private const int Stored = 1_000_000, Files = 10;

    internal static void Run(int runs, Results results)
    {
        var product = new InstalledHaAppliance();
        using var cluster = new Contestant(product, TimerProfile.Setup);
        var (lab, s1) = (cluster.Lab, product.On(cluster.Lab.S1));
        LabClock.WaitUntil(() => product.IsSettled(lab), LoadBalancerClient.Timeout, () => "the cluster is unstable");
        using var servers = new WebServers(lab);
        s1.Run("ha-agent", "service", "add", "on", "--listen", $"{Vip}:8081", "--server", WebServers.Address(1),
            "--server", WebServers.Address(2), "--wait");
        LabClock.WaitUntil(() => s1.Try("ha-agent", "service", "log", "on") is { ExitCode: 0, Error: "" },
            LoadBalancerClient.Timeout, () => "the APIs do not respond");
        MeasureSearch(s1, runs, results);
    }

    // Each search reads the whole log, because only the oldest request matches.
    private static void MeasureSearch(Server node, int runs, Results results)
    {
        WriteLog(node);
        using var api = new RestClient(node.Host, node.Host.Read("/etc/ha-appliance/api-token").Trim());
        for (var run = -2; run < runs; run++)
        {
            foreach (var filter in (string[])["text=needle", "status=5xx", "server=spare"])
            {
                var clock = Stopwatch.StartNew();
                var response = api.TryGet($"/api/v1/services/on/requests?{filter}");
                if (response?.Body.Contains("/Needle", StringComparison.Ordinal) != true)
                    throw new InvalidOperationException($"the search has failed: {response}");
                if (run < 0) continue;
                results.Add($"search in a million requests, {filter}, ms", Product, clock.ElapsedMilliseconds);
            }
        }
    }

    // In the stored format, because the receiver would take minutes to record so many.
    private static void WriteLog(Server node)
    {
        var (start, random) = (DateTimeOffset.UtcNow.AddHours(-1).ToUnixTimeSeconds() * 1_000_000, new Random(1));
        node.Run("install", "-d", "-o", "ha-api", Path.GetDirectoryName(Directory)!, Directory);
        foreach (var numbers in Enumerable.Range(0, Stored).Chunk(Stored / Files))
        {
            var lines = new StringBuilder();
            foreach (var number in numbers)
            {
                lines.Append(number == 0 ? $"{start} on 502 SH 0 0 -1 1 spare 10.0.0.1 GET shop.example.test /Needle\n"
                    : $"{start + number} on 200 -- {random.Next(99_999)} 0 12 14 "
                        + $"{WebServers.Address(1 + (number % 2))} 203.0.113.{random.Next(256)} "
                        + $"GET shop.example.test /products/{random.Next()}/reviews?***\n");
            }

            node.Host.Write($"{Directory}/{start + numbers[0]}.log", lines.ToString());
        }
    }
}
