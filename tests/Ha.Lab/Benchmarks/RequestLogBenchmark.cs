using System.Diagnostics;
using System.Text;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary><c>bench request-log</c>: what the log costs, and how long a search takes, on the installed package.
/// </summary>
internal static class RequestLogBenchmark
{
    private const string Product = HaApplianceSoftware.Product;
    private const string Vip = Laboratory.VirtualAddress;
    private const string Directory = "/var/lib/ha-api/api/requests/own";
    private const int Stored = 1_000_000, Files = 10;

    private static readonly TimeSpan ThroughputRun = TimeSpan.FromSeconds(1);

    /// <summary>Long enough to use up the receiver's burst.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(8);

    internal static void Run(int runs, Results results)
    {
        var product = new InstalledHaAppliance();
        using var cluster = new Contestant(product, TimerProfile.Setup);
        var (lab, s1) = (cluster.Lab, product.On(cluster.Lab.S1));
        LabClock.WaitUntil(() => product.IsSettled(lab), LoadBalancerClient.Timeout, () => "the cluster is unstable");
        using var servers = new WebServers(lab);
        AddServices(s1);
        LabClock.WaitUntil(() => s1.Try("ha-agent", "service", "log", "on") is { ExitCode: 0, Error: "" },
            LoadBalancerClient.Timeout, () => "the APIs do not respond");
        MeasureSearch(s1, runs, results);
        MeasureThroughput(lab, "HAProxy has no log of its own", runs, results);
        foreach (var node in lab.Nodes.Select(product.On))
        {
            node.Run("sed", "-i", "s|^global$|&\\n    log /dev/log local0|", "/etc/haproxy/haproxy.cfg");
            node.Run("systemctl", "reload", "haproxy");
        }

        foreach (var id in (string[])["on", "off"]) s1.Run("ha-agent", "service", "remove", id, "--wait");
        AddServices(s1);
        s1.Run("grep", "-q", "log global", "/etc/haproxy/ha-appliance/services.cfg");
        MeasureThroughput(lab, "HAProxy logs to the journal, as in Debian", runs, results);
    }

    private static void AddServices(Server node)
    {
        foreach (var (mode, port) in ((string, int)[])[("on", 8081), ("off", 8082)])
        {
            node.Run("ha-agent", "service", "add", mode, "--listen", $"{Vip}:{port}", "--request-log", mode,
                "--server", WebServers.Address(1), "--server", WebServers.Address(2), "--wait");
        }
    }

    private static void MeasureThroughput(Laboratory lab, string setting, int runs, Results results)
    {
        double Rate(int port, TimeSpan time)
        {
            var run = Wrk.Saturate(lab, $"http://{Vip}:{port}/products/1234?colour=blue", time);
            return run.Failed == 0 ? run.PerSecond : throw new InvalidOperationException(run.Output);
        }

        Rate(8081, WarmUp);
        for (var run = 0; run < runs; run++)
        {
            // The symmetric order cancels a steady change in the machine's speed.
            var rates = Array.ConvertAll<int, double>([8081, 8082, 8082, 8081], port => Rate(port, ThroughputRun));
            var (on, off) = ((rates[0] + rates[3]) / 2, (rates[1] + rates[2]) / 2);
            results.Add($"{setting}: with the request log, requests per second", Product, on);
            results.Add($"{setting}: without it, requests per second", Product, off);
            results.Add($"{setting}: with the request log, % of that without", Product, 100 * on / off);
        }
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
