using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Running;

/// <summary>A service of the demo, and the character of its traffic.</summary>
/// <param name="Id">The service's name.</param>
/// <param name="Port">Its port on the virtual IP and on its servers.</param>
/// <param name="ServerPrefix">Begins the names of its servers.</param>
/// <param name="Servers">The number of servers.</param>
/// <param name="Rate">The average number of requests per second.</param>
/// <param name="ResponseMs">The typical response time.</param>
/// <param name="ResponseBytes">The typical size of a response.</param>
internal sealed record DemoService(
    string Id, int Port, string ServerPrefix, int Servers, double Rate, double ResponseMs, int ResponseBytes)
{
    private const string ConfigurationFile = "/var/lib/ha-appliance/cluster.json";

    internal static IReadOnlyList<DemoService> All { get; } =
    [
        new("storefront", 8001, "web", 4, Rate: 70, ResponseMs: 45, ResponseBytes: 12_000),
        new("api", 8002, "app", 3, Rate: 45, ResponseMs: 18, ResponseBytes: 900),
        new("media", 8003, "cdn", 2, Rate: 12, ResponseMs: 110, ResponseBytes: 30_000),
    ];

    /// <summary>The addresses of its servers: further addresses of the gateway, in the virtual IP's /24.</summary>
    internal IEnumerable<string> Hosts(string virtualIp) => Enumerable.Range(1, Servers)
        .Select(number => $"{virtualIp[..virtualIp.LastIndexOf('.')]}.{(Port % 10 * 10) + 20 + number}");

    /// <summary>Adds all services to a node's cluster configuration, so that the first start needs no change.</summary>
    internal static void Configure(LabNode node)
    {
        var document = JsonNode.Parse(node.Read(ConfigurationFile))!;
        document["services"] =
            new JsonArray([.. All.Select(static service => service.Json(Laboratory.VirtualAddress))]);
        node.Write(ConfigurationFile, document.ToJsonString(), ClusterFiles.SecretMode);
    }

    /// <summary>A factor between 0.25 and 1.75 that rises and falls, differently for each service.</summary>
    internal double Load(TimeSpan elapsed) => 1 + (0.45 * Math.Sin((elapsed.TotalSeconds / 31) + (Port % 10 * 0.5)))
        + (0.3 * Math.Sin((elapsed.TotalSeconds / 9) + (Port % 10)));

    internal JsonNode Json(string virtualIp) =>
        JsonSerializer.SerializeToNode(Definition(virtualIp), HaJson.Default.ServiceDefinition)!;

    private ServiceDefinition Definition(string virtualIp) => new()
    {
        Id = Id,
        Listen = [$"{virtualIp}:{Port}"],
        Check = new() { Type = ServerCheckType.Http, Path = "/health" },
        Servers =
        [
            .. Hosts(virtualIp).Select((host, index) =>
                new ServiceServer { Address = $"{host}:{Port}", Name = $"{ServerPrefix}{index + 1}" }),
        ],
    };
}
