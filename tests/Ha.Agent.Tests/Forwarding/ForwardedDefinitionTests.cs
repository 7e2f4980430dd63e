using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.LoadBalancer;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.Forwarding;

public sealed class ForwardedDefinitionTests : IDisposable
{
    private static readonly ServiceDefinition Forwarded = new()
    {
        Id = "db", Mode = ServiceMode.Forward, Listen = ["192.0.2.100:53"],
        Servers = [new() { Address = "192.0.2.11:53" }],
    };

    private readonly ServiceCluster cluster = new();

    public void Dispose() => cluster.Dispose();

    [Theory]
    [InlineData("'sendProxy':'v2'", "/sendProxy")]
    [InlineData("'acceptProxy':true", "/acceptProxy")]
    [InlineData("'certificates':['a']", "/certificates")]
    [InlineData("'balance':'leastConnections'", "/balance")]
    [InlineData("'persistence':'source'", "/persistence")]
    [InlineData("'rateLimit':{'limit':1}", "/rateLimit")]
    [InlineData("'backendLines':['retries 1']", "/backendLines")]
    [InlineData("'timeouts':{'connect':'1s'}", "/timeouts/connect")]
    [InlineData("'check':{'type':'dns'}", "/check/host")]
    [InlineData("'servers':[{'address':'db.test:1'}]", "/servers/0/address")]
    [InlineData("'servers':[{'address':'127.0.0.1:1'}]", "/servers/0/address")]
    [InlineData("'servers':[{'address':'169.254.0.9:1'}]", "/servers/0/address")]
    [InlineData("'servers':[{'address':'224.0.0.1:1'}]", "/servers/0/address")]
    [InlineData("'servers':[{'address':'192.0.2.202:1'}]", "/servers/0/address")]
    [InlineData("'listen':['192.0.2.100:53','[fd00::100]:53']", "/listen/1")]
    [InlineData("'mode':'tcp','protocol':'udp'", "/protocol")]
    [InlineData("'mode':'tcp','mirror':true", "/mirror")]
    [InlineData("'mode':'tcp','check':{'type':'udp'}", "/check/type")]
    public void FieldThatCannotApply_IsRejected(string fields, string field)
    {
        var json = JsonSerializer.SerializeToNode(Forwarded, HaJson.Default.ServiceDefinition)!;
        foreach (var (name, value) in JsonNode.Parse($"{{{fields.Replace('\'', '"')}}}")!.AsObject())
            json[name] = value!.DeepClone();

        AssertRejected(field, json.Deserialize(HaJson.Default.ServiceDefinition)!);
    }

    [Theory]
    [InlineData("interface", "lo")]
    [InlineData("mac", "00:00:5e:00:01:07")]
    public void AddressThatCannotSupportIt_IsRejected(string parameter, string value)
    {
        cluster.Put(Forwarded with { Mode = ServiceMode.Tcp });
        var (resources, vip) = (cluster.Document.Resources, cluster.Document.Resources[^1]);
        cluster.Adopt(cluster.Document with
        {
            Resources = resources.Replace(vip, vip with { Parameters = vip.Parameters.Add(parameter, value) }),
        });

        Assert.Contains("/listen/0", cluster.TryPut(Forwarded)!.Errors.Select(static error => error.Pointer));
    }

    [Fact]
    public void UdpPortOfAnotherProcess_IsRejected()
    {
        cluster.Listeners.Add(new(System.Net.IPAddress.Any, 53));

        AssertRejected("/listen/0", Forwarded with { Protocol = ForwardedProtocol.Udp });
    }

    [Fact]
    public void Port_HasOneServiceForEachProtocol()
    {
        cluster.Put(Site("web") with { Listen = Forwarded.Listen });
        cluster.Put(Forwarded with { Protocol = ForwardedProtocol.Udp });

        AssertRejected("/listen/0", Forwarded with { Id = "tcp" });
        AssertRejected("/listen/0",
            Forwarded with { Id = "range", Protocol = ForwardedProtocol.Udp, Listen = ["192.0.2.100:50-60"] });
    }

    [Fact]
    [Trait(Category.Name, Category.Extended), Trait(Category.Name, Category.Ci)]
    public void RandomDefinitions_ReplaceEachOtherInTheKernel_AndLeaveNothingBehind() => NetworkNamespace.Run(_ =>
    {
        var (random, timeout) = (new Random(Rounds.Seed(76)), TimeSpan.FromMinutes(1));
        using var listing = new RuleListing();
        Apply([]);
        var empty = listing.PartsOf(ForwardRules.Table);
        for (var round = 0; round < 25; round++)
        {
            cluster.Put(Draw(random));
            Apply([.. ForwardedService.In(cluster.Document).Select(service =>
                new SelectedServers(service, [.. service.Servers.Where(_ => random.Next(4) > 0)], []))]);
        }

        Apply([]);
        Assert.Equal(empty, listing.PartsOf(ForwardRules.Table));

        void Apply(List<SelectedServers> services) => Assert.Null(PacketFilter.Run(
            new ForwardRules(services, []).ToScript(listing.PartsOf(ForwardRules.Table)), timeout));
    });

    [Fact]
    [Trait(Category.Name, Category.Extended), Trait(Category.Name, Category.Ci)]
    public void SavedRuleset_LoadsBesideTheAnchor_AndBeforeItsInterfacesExist() => NetworkNamespace.Run(_ =>
    {
        UnroutedLink[] links = [new(7, "bond0", IsSix: false, null), new(8, "br0", IsSix: true, "02:00:00:00:00:01")];
        cluster.Put(Forwarded with { Protocol = ForwardedProtocol.Both });
        using var anchor = new NatAnchor(links);
        var service = ForwardedService.In(cluster.Document)[0];
        Nft(new ForwardRules([new(service, service.Servers, [])], links.Select(link => link.Condition)).ToScript([]));

        Nft("flush ruleset\n" + Nft("list ruleset\n"));

        Nft("flush ruleset\n");
        Assert.Contains($"{links[0].Condition} drop", Nft("list ruleset\n"), StringComparison.Ordinal);

        static string Nft(string script) => Ha.Lab.Command.Run(["nft", "-f", "-"], script);
    });

    private static ServiceDefinition Draw(Random random)
    {
        T Any<T>(params T[] values) => values[random.Next(values.Length)];
        string[] networks = ["10.0.0.0/8", "10.1.2.3/16", "10.1.2.3", "0.0.0.0/0", "fd00::/8", "::ffff:10.0.0.1"];
        var (id, port) = Any(("0-a_b", 100), ("accept", 200), ("X", 300));
        var families = Any<string[]>(["192.0.2.#"], ["[fd00::#]"], ["192.0.2.#", "[fd00::#]"]);
        return Forwarded with
        {
            Id = id, Protocol = Any(Enum.GetValues<ForwardedProtocol>()), Maintenance = random.Next(8) == 0,
            Listen = [.. families.Select(host => $"{host.Replace("#", "100")}:{port}{Any("", $"-{port + 9}")}")],
            Servers = [.. families.SelectMany(_ => Enumerable.Range(11, random.Next(1, 5)), (host, last) =>
                new ServiceServer { Address = $"{host.Replace("#", $"{last}")}:{port}", Weight = Any(1, 6, 256) })],
            Balance = Any(BalanceMethod.RoundRobin, BalanceMethod.Random, BalanceMethod.Source),
            Mirror = Any(true, false), PreserveClientAddress = Any(true, false),
            Timeouts = new() { Client = Any(null, "100ms", "168h") },
            Allow = [.. networks.Where(_ => random.Next(3) == 0)], Deny = [.. networks.Where(_ => Any(true, false))],
        };
    }

    private void AssertRejected(string field, ServiceDefinition service) =>
        Assert.Equal([field], cluster.TryPut(service)?.Errors.Select(static error => error.Pointer));
}
