using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Forwarding;

public sealed class ServerSelectionTests
{
    private readonly ServerSelection selection = new();

    /// <param name="states">The statuses of the servers 0, 1 and the backup 2, in successive readings.</param>
    [Theory]
    [InlineData("UP,UP,UP", "01", "")]
    [InlineData("DOWN,UP,UP", "1", "0")]
    [InlineData("DRAIN,DOWN,UP", "2", "1")]
    [InlineData("DOWN,UP 1/3,UP 2/3", "1", "")]
    [InlineData("DOWN 1/2,UP,UP", "1", "")]
    [InlineData("MAINT,DOWN,DOWN", "", "0")]
    [InlineData("DOWN L7STS,DOWN,DOWN", "", "0")]
    [InlineData("DOWN,UP,UP;", "1", "")]
    [InlineData("DOWN,UP,UP;INI,INI,INI", "1", "")]
    [InlineData("MAINT,UP,DOWN;INI,DRAIN,DOWN", "0", "")]
    [InlineData("DRAIN,DOWN,DOWN", "", "")]
    [InlineData("DRAIN,DOWN,DOWN,UP", "0", "")]
    public void Connections_EndOnlyOnAServerThatIsCertainlyOut(string states, string targets, string evicted) =>
        Assert.Equal((targets, evicted), Select(BalanceMethod.RoundRobin, states));

    [Theory]
    [InlineData("INI,UP,UP", "")]
    [InlineData("DOWN,UP,UP;UP,UP,UP", "1")]
    [InlineData("DOWN,UP,UP;;INI,INI,INI", "1")]
    [InlineData("UP,UP,UP;MAINT,DOWN,UP", "2")]
    [InlineData("UP,UP,UP;DOWN,UP 1/3,UP 1/3;DOWN,DOWN,DOWN;DOWN 1/2,UP,UP", "0")]
    public void ServerInUse_ChangesOnlyForAHealthyOne(string states, string target) =>
        Assert.Equal(target, Select(BalanceMethod.First, states).Targets);

    [Fact]
    public void Standby_KeepsTheOwnersChoice_AlthoughItFindsThatServerDown()
    {
        selection.InUse.Add(1);

        Assert.Equal("1", Select(BalanceMethod.First, "UP,DOWN,UP;UP,UP,UP", decides: false).Targets);
    }

    private (string Targets, string Evicted) Select(BalanceMethod method, string readings, bool decides = true)
    {
        var service = new ForwardedService(new() { Id = "db", Balance = method }, "haproxy", [.. Enumerable.Range(0, 3)
            .Select(static id => new ForwardedServer((uint)id, $"web{id}", new("192.168.1.2", 80), 1, id == 2))]);
        var last = Array.ConvertAll(readings.Split(';'), one => selection.Select(service, Backend(one), decides))[^1];
        return (string.Concat(last.Targets.Select(static server => server.Id)), string.Concat(last.Evicted));
    }

    private static HaproxyBackend? Backend(string reading)
    {
        var statuses = reading.Split(',');
        var backend = HaproxySamples.WithServers(statuses.Select(static text => text.Split(' ')[0])).Backends[0];
        return reading is "" ? null : backend with
        {
            Servers = [.. backend.Servers.Zip(statuses, static (server, status) => server with
            {
                Status = status.Replace(" L7STS", ""), Check = new(status.Split(' ')[^1], "", "", null, null, 0, 0),
                Admin = status is "MAINT" ? HaproxyServerAdmin.Maintenance : HaproxyServerAdmin.Ready,
            })],
        };
    }
}
