using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Agent.Tests.LoadBalancer.ReplicatedDatabase;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The checks that find a primary, between the real HAProxy and the real databases.</summary>
public sealed class PrimaryCheckTests : IDisposable
{
    private const int Port = 7100;
    private const string Password = "a 'b' \"%[c]\" #\\";

    private readonly HaproxyBench bench = new();

    private HaproxyServer[] Servers =>
        [.. bench.Status().Backends.Where(static one => one.Name == "ha.database")
            .SelectMany(static one => one.Servers)];

    public void Dispose() => bench.Dispose();

    [Theory]
    [InlineData(ServerCheckType.Postgresql, null)]
    [InlineData(ServerCheckType.Postgresql, Password)]
    [InlineData(ServerCheckType.Mysql, null)]
    [InlineData(ServerCheckType.Redis, null)]
    [InlineData(ServerCheckType.Redis, Password)]
    public void Writes_NeverReachAReplica_AndFollowAPromotion(ServerCheckType type, string? password)
    {
        using var database = new ReplicatedDatabase(bench.Host, type, password);
        database.Create();
        Assert.False(database.Write(Replica));
        Start(type, password);
        WaitUntil(static servers => servers is [{ Status: "UP" }, { IsReplica: true }]);
        Assert.True(database.Write(Port));

        database.Stop(Primary);
        WaitUntil(static servers => servers[0].State == HaproxyServerState.Down);
        Assert.False(database.Write(Port));
        database.Start(Primary);
        WaitUntil(static servers => servers is [{ Status: "UP" }, { IsReplica: true }]);
        Assert.True(database.Write(Port));
        Assert.Equal(0, Servers[1].Traffic.SessionsTotal);
        Assert.NotEqual(503, Servers[0].Check?.Code);

        database.Stop(Primary);
        database.PromoteReplica();
        WaitUntil(static servers => servers is [{ State: HaproxyServerState.Down }, { Status: "UP" }]);
        Assert.True(database.Write(Port));
    }

    [Fact]
    public void WrongPassword_IsAFailure_AndNotAReplica()
    {
        using var database = new ReplicatedDatabase(bench.Host, ServerCheckType.Redis, Password);
        database.Create();

        Start(ServerCheckType.Redis, "wrong");

        WaitUntil(static servers => servers is [{ Check.Result: "L7RSP" }, { Check.Result: "L7RSP" }]);
        Assert.All(Servers, static server => Assert.False(server.IsReplica));
    }

    private void WaitUntil(Func<HaproxyServer[], bool> condition) => Wait.Until(() => condition(Servers),
        () => string.Join('\n', Servers.Select(static server => $"{server.Status} {server.Check}")), 20);

    private void Start(ServerCheckType type, string? password)
    {
        var service = ServiceTemplates.All.Single(static template => template.Name == "database").Service with
        {
            Listen = [$"127.0.0.1:{Port}"], Writes = WritableServers.Primary, CheckPassword = password,
            Servers = [new() { Address = $"127.0.0.1:{Primary}" }, new() { Address = $"127.0.0.1:{Replica}" }],
            Check = new() { Type = type, User = type == ServerCheckType.Redis ? null : CheckUser, Interval = "500ms" },
        };
        Assert.Empty(ConfigurationReader.CheckService(service));
        var layout = bench.Settings.Generated;
        Directory.CreateDirectory(layout.Directory);
        File.WriteAllText(layout.ServicesFile, ServiceRenderer
            .Render([service], new(layout.Directory, layout.Certificate, layout.ServerStateFile)).ToText());
        bench.RestartAgent();
        var started = bench.Run(OperationKind.Start);
        Assert.True(started.Outcome == OperationOutcome.Succeeded, started.Output);
    }
}
