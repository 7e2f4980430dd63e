using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.State;
using Ha.Core.Model;

namespace Ha.Core.Tests.Engine;

/// <summary>A member with an older release must be able to read the cluster configuration.</summary>
public sealed class ReleaseSupportTests
{
    [Theory]
    [InlineData(true, NodeState.Online, true)]
    [InlineData(false, NodeState.Online, false)]
    [InlineData(true, NodeState.Left, true)]
    public void FirstService_IsRejectedWhileANodeHasAnOlderRelease(bool isOlder, NodeState state, bool isRejected)
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peers = new NodeTable(options).Peers;
        var peer = peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.LacksManagedFiles) = (state, NodeProduct.HaAppliance, isOlder);

        var rejection = ReleaseSupport.Reject(
            peers, options.Configuration, () => options.Configuration
                with { Services = [new("web", "haproxy", [], 1)] });

        Assert.Equal(isRejected ? RejectionCode.InvalidConfiguration : null, rejection?.Code);
    }

    [Theory]
    [InlineData(true, NodeState.Online, CheckKind.Tcp, CheckKind.Service, true)]
    [InlineData(false, NodeState.Online, CheckKind.Tcp, CheckKind.Service, false)]
    [InlineData(true, NodeState.Left, CheckKind.Tcp, CheckKind.Service, false)]
    [InlineData(true, NodeState.Online, CheckKind.Tcp, CheckKind.Http, false)]
    [InlineData(true, NodeState.Online, CheckKind.Service, CheckKind.Service, false)]
    public void FirstServiceCheck_IsRejectedWhileAnOlderReleaseRuns(
        bool isOlder, NodeState state, CheckKind present, CheckKind wanted, bool isRejected)
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peers = new NodeTable(options).Peers;
        var peer = peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.CannotDecrypt) = (state, NodeProduct.HaAppliance, isOlder);
        ActiveConfiguration With(CheckKind kind) =>
            options.Configuration with { Checks = [new CheckDefinition { Id = "check", Kind = kind }] };

        var rejection = ReleaseSupport.Reject(peers, With(present), () => With(wanted), ignoresAbsent: true);

        Assert.Equal(isRejected ? RejectionCode.InvalidConfiguration : null, rejection?.Code);
    }

    [Theory]
    [InlineData(true, CheckKind.Udp, 1, true)]
    [InlineData(true, CheckKind.Tcp, 10, true)]
    [InlineData(true, CheckKind.Tcp, 1, false)]
    [InlineData(false, CheckKind.Udp, 10, false)]
    public void UdpCheckOrTimeoutAboveTheInterval_IsRejectedWhileAnOlderReleaseRuns(
        bool isOlder, CheckKind kind, int timeout, bool isRejected)
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peer = new NodeTable(options).Peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.LacksNodeInterfaces) =
            (NodeState.Online, NodeProduct.HaAppliance, isOlder);
        var check = new CheckDefinition
        {
            Id = "check", Kind = kind, Interval = TimeSpan.FromSeconds(3), Timeout = TimeSpan.FromSeconds(timeout),
        };

        var rejection = ReleaseSupport.Reject(
            [peer], options.Configuration, () => options.Configuration with { Checks = [check] });

        Assert.Equal(isRejected, rejection is not null);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void StallToleranceEarlyTakeoverAndBgp_AreRejectedWhileAnOlderReleaseRuns(bool isOlder)
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peer = new NodeTable(options).Peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.LacksNodeInterfaces) =
            (NodeState.Online, NodeProduct.HaAppliance, isOlder);

        var rejection = ReleaseSupport.Reject([peer], options.Configuration,
            () => options.Configuration with { StallTolerance = new(TimeSpan.FromSeconds(10), default) });
        var early = ReleaseSupport.Reject([peer], options.Configuration,
            () => DocumentCompiler.Compile(EarlyPair.Document, options.Nodes));
        var bgp = ReleaseSupport.Reject([peer], options.Configuration,
            () => options.Configuration with { Bgp = new() { LocalAs = 1, Neighbors = [] } });

        Assert.All([rejection, early, bgp], found => Assert.Equal(isOlder, found is not null));
    }

    [Fact]
    public void FirstRoleHook_IsRejectedWhileAnOlderReleaseRuns()
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peer = new NodeTable(options).Peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.LacksManagedFiles) =
            (NodeState.Online, NodeProduct.HaAppliance, true);

        Assert.NotNull(ReleaseSupport.Reject([peer], options.Configuration,
            () => options.Configuration with { RoleHooks = [new() { Id = "a", Group = "web", Command = "true" }] }));
    }

    [Theory]
    [InlineData("haproxy.service", true)]
    [InlineData(null, false)]
    public void HaproxyUnit_IsRejectedWhileAnOlderReleaseRuns(string? unit, bool isRejected)
    {
        var options = new ScenarioCluster().Options("s1", 1);
        var peer = new NodeTable(options).Peers.Single();
        (peer.State, peer.Product, peer.Heartbeats.LacksManagedFiles) =
            (NodeState.Online, NodeProduct.HaAppliance, true);
        var group = options.Configuration.Groups[0];
        var haproxy = group.Resources[^1] with { Class = "builtin", Type = "haproxy" };
        if (unit is not null) haproxy = haproxy with { Parameters = haproxy.Parameters.Add("unit", unit) };

        var rejection = ReleaseSupport.Reject([peer], options.Configuration,
            () => options.Configuration with { Groups = [group with { Resources = [haproxy] }] });

        Assert.Equal(isRejected, rejection is not null);
    }
}
