using Ha.Agent.Commands;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>Which server an override reaches, and which overrides are rejected.</summary>
public sealed class ServerGuardTests
{
    private const string OwnFile = """
        backend own
            server a 192.0.2.1:80
            server off 192.0.2.2:80 disabled
            server idle 192.0.2.3:80 weight 0
        listen pool
            server-template web 2-3 pool.test:80
        ring logs
            server collector 192.0.2.9:514
        """;

    private static readonly ServiceDefinition Site = new()
    {
        Id = "site", Listen = ["192.0.2.100:80"],
        Servers = [new() { Address = "192.0.2.1:80", Name = "main" }, new() { Address = "b:80", Name = "canary" }],
    };

    private static readonly ServiceDefinition Relay = new()
    {
        Id = "relay", Listen = ["192.0.2.100:81"], Mode = ServiceMode.Tcp,
        Servers = [new() { Address = "192.0.2.1:80" }, new() { Address = "c:80", Name = "spare" }],
    };

    [Theory]
    [InlineData("site/canary", "ha.site")]
    [InlineData("ha.site/canary", "ha.site")]
    [InlineData("own/off", "own")]
    [InlineData("pool/web3", "pool")]
    public void Server_IsNamedByItsServiceOrItsBackend(string name, string backend)
    {
        var (command, rejection) = Review(Disable(name));

        Assert.Null(rejection);
        Assert.Equal(("haproxy", backend), (command.Server!.Resource, command.Server.Backend));
    }

    [Theory]
    [InlineData("sight/canary")]
    [InlineData("site/canray")]
    [InlineData("ha.site/a")]
    [InlineData("pool/web1")]
    [InlineData("pool/collector")]
    public void UnknownServer_IsRejected_EvenIfForced(string name) => Assert.All([Disable(name), Enable(name)],
        static change => Assert.Equal(RejectionCode.UnknownServer, Review(change, force: true).Rejection?.Code));

    [Theory]
    [InlineData("site/gone", "ha.site/gone")]
    [InlineData("gone/a", "gone/a")]
    [InlineData("site/canary", "site/canary")]
    public void OverrideWithoutAServer_CanBeReverted(string name, string overridden)
    {
        var (command, rejection) = Review(Enable(name), disabled: overridden);

        Assert.Null(rejection);
        Assert.Equal(overridden, $"{command.Server!.Backend}/{command.Server.Server}");
    }

    [Theory]
    [InlineData("own/a", null, null)]
    [InlineData("site/main", "ha.site/canary", null)]
    [InlineData("site/main", null, "ha.site/canary")]
    [InlineData("pool/web2", null, "pool/web3")]
    public void LastServingServer_IsTakenOutOnlyIfForced(string name, string? disabled, string? down)
    {
        ServerChange[] changes =
        [
            Disable(name), Disable(name) with { State = HaproxyServerAdmin.Drain },
            Disable(name) with { State = null, Weight = 0 },
        ];

        Assert.All(changes, change =>
        {
            Assert.Equal(RejectionCode.ServiceWouldStop, Review(change, disabled, down).Rejection?.Code);
            Assert.Null(Review(change, disabled, down, force: true).Rejection);
        });
    }

    [Fact]
    public void ServerThatIsDown_CanBeDisabled_AlthoughNoOtherServes() =>
        Assert.Null(Review(Disable("own/a"), down: "own/a").Rejection);

    [Theory]
    [InlineData(false, "ha.site Maintenance")]
    [InlineData(true, "ha.site Maintenance, ha.relay Drain")]
    public void Drain_DisablesAnHttpServerAtOnce_AndCanIncludeOtherServices(bool all, string expected)
    {
        var (command, rejection) = Review(Drain("site/main") with { AllServices = all });

        Assert.Null(rejection);
        Assert.Equal(expected, string.Join(", ", (command.FurtherServers ?? []).Prepend(command.Server!)
            .Select(static change => $"{change.Backend} {change.State}")));
    }

    [Fact]
    public void Drain_IsRejectedAsAWhole_IfAnotherServiceWouldLoseItsLastServer()
    {
        var drain = Drain("site/main") with { AllServices = true };

        Assert.Equal(RejectionCode.ServiceWouldStop, Review(drain, down: "ha.relay/spare").Rejection?.Code);
        Assert.Null(Review(drain, down: "ha.relay/spare", force: true).Rejection);
    }

    private static ServerChange Drain(string name) =>
        Disable(name) with { State = HaproxyServerAdmin.Drain, Graceful = true };

    private static ServerChange Disable(string name) =>
        new() { Backend = name.Split('/')[0], Server = name.Split('/')[1], State = HaproxyServerAdmin.Maintenance };

    private static ServerChange Enable(string name) => Disable(name) with { State = HaproxyServerAdmin.Ready };

    private static (OperatorCommand Command, CommandRejection? Rejection) Review(
        ServerChange change, string? disabled = null, string? down = null, bool force = false)
    {
        var pair = ExampleCluster.Pair();
        var haproxy = pair.Groups[0].Resources[0] with
        {
            ServerIntents = disabled?.Split('/') is not [var backend, var server] ? [] :
            [
                new()
                {
                    Backend = backend, Server = server, State = HaproxyServerAdmin.Maintenance, Actor = "", Reason = "",
                    At = default,
                },
            ],
        };
        var cluster = pair with
        {
            Groups = [pair.Groups[0] with { Resources = [haproxy] }],
            Services = [new(Site.Id, haproxy.Id, [], 2), new(Relay.Id, haproxy.Id, [], 2)],
            DownServers = down?.Split('/') is not [var pool, var member] ? []
                : [new("s1", haproxy.Id, pool, member), new("s2", haproxy.Id, pool, member)],
        };
        return new ServerGuard(cluster, static id => id == Site.Id ? Site : id == Relay.Id ? Relay : null,
                static _ => ConfiguredServer.Read(OwnFile.Split('\n'), []))
            .Review(OperatorCommands.New(CommandKind.SetServer) with { Server = change, Force = force });
    }
}
