using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.LoadBalancer.ServiceCluster;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Servers that do not run yet, or that the configuration has lost.</summary>
public sealed class AbsentServerTests
{
    [Fact]
    public void NewService_WarnsOfEachServerThatRefusesConnections()
    {
        using var cluster = new ServiceCluster();
        var working = cluster.CheckedServer;
        cluster.CheckedServer = address => address == "127.0.0.1:9001" ? working(address)
            : working(address) with { Check = new("L4CON", "", "", null, null, 1, 1) };

        var reply = cluster.Send(new() { Action = ServiceAction.Add, Service = Site("shop", 80, 9001, 9099) });

        Assert.Contains("127.0.0.1:9099", Assert.Single(reply.Rollout!.Warnings!.Value), StringComparison.Ordinal);
    }

    [Fact]
    public void HaproxyStartsAfterABoot_OrAgain_ANameKeepsItsLastAddress()
    {
        var (defined, _) = ServerDefinition.Read(["backend ha.shop", "    server a app.test:80 check"]);
        var table = ServerTable.Restore([new(defined[0].Key) { Address = "192.0.2.7" }]);

        var first = ServerPlan.Of(table, defined, shown: null);
        var second = ServerPlan.Of(first.Table.Forget(static _ => true), defined, shown: null);

        Assert.Equal(["192.0.2.7", "192.0.2.7"], first.File.Concat(second.File).Select(static line => line.Address));
    }

    [Theory]
    [InlineData("ha.shop", 0)]
    [InlineData("handwritten", 1)]
    public void OverrideOfARemovedServer_IsSentOnlyForAHandwrittenBackend(string backend, int commands)
    {
        var drain = new ServerIntent
        {
            Backend = backend, Server = "a", State = HaproxyServerAdmin.Drain, Actor = "", At = default, Reason = "",
        };

        Assert.Equal(commands, ServerPlan.Of(ServerTable.Restore([]).Want([drain]), [], []).Commands.Count);
    }
}
