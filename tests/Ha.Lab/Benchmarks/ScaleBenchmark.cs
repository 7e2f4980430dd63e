using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Watching;

namespace Ha.Lab.Benchmarks;

/// <summary>One change among 500 services, 5,000 servers and 1,000 certificates, and the heartbeats' delay.</summary>
internal static class ScaleBenchmark
{
    internal const int DefaultRuns = 5;

    private const int Services = 500;

    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(4);

    internal static void Run(LoadBalancerCluster cluster, int runs, Results results)
    {
        void Add(string what, double value) =>
            results.Add($"{Services} services: {what}", HaApplianceSoftware.Product, value);

        var lab = cluster.Lab;
        var services = Enumerable.Range(1, Services).Select(Service).ToList();
        var watch = Stopwatch.StartNew();
        AddCertificates(cluster.S1, services.SelectMany(static service => service.Certificates));
        Add("adding all certificates, s", watch.Elapsed.TotalSeconds);
        Configure(cluster, services);

        var changing = new ChangingService(cluster, services[0], $"https://{services[0].Hosts[0]}/");
        using var wire = PacketCapture.AtPortOf(lab.S1, LatenessBenchmark.IsStatus);
        var start = LabClock.Now;
        for (var run = 0; run < runs; run++)
        {
            var from = LabClock.Now;
            LabClock.Pause(IdleTime);
            Add("longest heartbeat delay between changes, ms", LongestDelaySince(from));
            from = LabClock.Now;
            Add("a change is live on both nodes, ms", changing.Change().TotalMilliseconds);
            Add("longest heartbeat delay during a change, ms", LongestDelaySince(from));
        }
        Add("virtual IP owner changes", lab.Vip.Ownership.Changes.Count(change => change.At > start));
        Add("agent's resident memory, MB", ProcessCost.Of(lab.S1.Processes(HaNode.AgentProcess)).ResidentMegabytes);

        // The window includes a heartbeat on either side, so that a gap at its edge counts.
        double LongestDelaySince(long from)
        {
            var margin = TimeSpan.FromMilliseconds(200);
            LabClock.Pause(margin);
            return lab.Nodes.Max(node => LatenessBenchmark
                .Lateness(wire.Frames, node.Address, from - (long)margin.TotalNanoseconds, LabClock.Now).Quantile(1));
        }
    }

    internal static ServiceDefinition Service(int number) =>
        WebServers.Service($"site{number}", 443, WebServers.Count) with
        {
            Hosts = [HostName($"www{number}"), HostName($"api{number}")],
            Certificates = [$"www{number}", $"api{number}"],
            // Both nodes and the servers share this machine, on which the default would be 5,000 checks per second.
            Check = new() { Type = ServerCheckType.Tcp, Interval = "30s" },
        };

    private static string HostName(string certificate) => certificate + ".example.test";

    internal static void AddCertificates(LoadBalancerClient client, IEnumerable<string> names)
    {
        var certificates = names.Select(static name => new NamedCertificate(
            name, new CertificateSettings { Source = CertificateSource.SelfSigned, Names = [HostName(name)] }));
        foreach (var batch in certificates.Chunk(CertificateRequestMessage.MaxBatch))
        {
            client.Complete(
                client.Start(new CertificateRequestMessage { Action = CertificateAction.Add, Batch = [.. batch] }));
        }
    }

    private static void Configure(LoadBalancerCluster cluster, List<ServiceDefinition> services)
    {
        const string File = "/run/services.json";
        var node = cluster.Cluster.S1;
        var document = JsonNode.Parse(node.Cli("config", "show").Output)!;
        document["services"] = new JsonArray([.. services.Select(
            static service => JsonSerializer.SerializeToNode(service, HaJson.Default.ServiceDefinition))]);
        node.Node.Write(File, document.ToJsonString());
        node.Node.Run("ha-agent", "config", "set", File, "--wait");
        SiteResponse.WaitFor(cluster.Lab, $"https://{services[^1].Hosts[^1]}/", static _ => true, "--insecure");
        cluster.WaitUntilStable();
    }
}
