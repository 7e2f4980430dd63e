using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The server on port 9002 is drained.</summary>
public sealed class ServerReviewTests
{
    private static readonly ServiceDefinition Shop = Site("shop", 80, 9001, 9002);

    private static readonly ServerIntent Drain = new()
    {
        Backend = "ha.shop", Server = "127.0.0.1:9002", State = HaproxyServerAdmin.Drain,
        Actor = "anna", At = default, Reason = "",
    };

    [Fact]
    public void NewNameOfADrainedServerOrItsService_IsAWarning()
    {
        var named = Shop with { Servers = [.. Shop.Servers.Select(static (one, at) => one with { Name = $"n{at}" })] };

        Assert.Contains("ha.shop/n1", Assert.Single(Warnings(Shop, named)));
        Assert.Contains("ha.store/127.0.0.1:9002", Assert.Single(Warnings(Shop, Shop with { Id = "store" })));
        Assert.Single(Warnings(Shop, Shop with { PathRules = [new() { Path = "/v", Servers = Shop.Servers }] }));
    }

    [Fact]
    public void ReturnOfAServerThatIsStillDrained_IsAWarning() =>
        Assert.Contains("ha.shop/127.0.0.1:9002", Assert.Single(Warnings(Site("shop", 80, 9001), Shop)));

    [Fact]
    public void NewWeightThatAnOverrideHides_IsAWarning()
    {
        var next = Shop with { Servers = [.. Shop.Servers.Select(static one => one with { Weight = 5 })] };

        Assert.Single(new ServerReview([Shop], [next], [Drain with { State = null, Weight = 1 }], []).Of(next));
    }

    [Fact]
    public void RemovalOfTheLastServingServer_IsAWarning()
    {
        Assert.Single(Warnings(Shop, Site("shop", 80, 9002)));
        Assert.Empty(Warnings(Shop, Site("shop", 80, 9001)));
        Assert.Empty(Warnings(Shop, Site("shop", 80, 9002, 9003)));
    }

    [Fact]
    public void DatabaseThatWouldForgetItsServerInUse_IsAWarning()
    {
        var database = Shop with { Id = "db", Mode = ServiceMode.Tcp, Balance = BalanceMethod.First };

        Assert.Single(Warnings(database, database with { Id = "orders" }));
        Assert.Single(Warnings(database, database with { Mode = ServiceMode.Forward }));
        Assert.Empty(Warnings(database, database with { Allow = ["10.0.0.0/8"] }));
    }

    private static IEnumerable<string> Warnings(ServiceDefinition before, ServiceDefinition after) =>
        new ServerReview([before], [after], [Drain], []).Of(after);
}
