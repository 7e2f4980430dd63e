using Ha.Agent.Node.Control;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>Clients of the control socket that follow snapshots and events.</summary>
public sealed class ControlSubscriptionTests
{
    [Fact]
    public async Task FollowerBeginsFarBack_GetsEveryEventInOrderAcrossPages_ThenTheNewOnes()
    {
        await using var agent = new ControlFixture(eventCount: 1234);
        using var client = agent.Connect();
        client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Subscribe, After = 0 });
        var positions = new List<long>();
        while (positions.Count < 1234) Take(client, positions);
        agent.Add(777);
        while (positions.Count < 2011) Take(client, positions);

        Assert.Equal(Enumerable.Range(1, 2011).Select(static number => (long)number), positions);
    }

    [Fact]
    public async Task SubscriberDoesNotReadForAWhile_GetsTheLatestSnapshotNotAllOfThem()
    {
        await using var agent = new ControlFixture();
        using var client = agent.Connect();
        client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Subscribe });
        // Far more than the socket buffers hold.
        var large = string.Concat(Enumerable.Repeat("a long warning ", 2000));
        for (var version = 100; version <= 600; version++)
            agent.Publish(ExampleCluster.Snapshot() with { Version = version, Warnings = [large] });

        var seen = new List<long>();
        while (seen.Count == 0 || seen[^1] != 600)
            if (Next(client) is SnapshotPush(var snapshot)) seen.Add(snapshot.Version);

        Assert.Equal(seen.Order(), seen);
        Assert.True(seen.Count < 400, $"{seen.Count} of 501 snapshots were sent");
    }

    [Fact]
    public async Task SubscriberThatTakesNothing_IsDropped()
    {
        await using var agent = new ControlFixture(sendLimit: TimeSpan.FromMilliseconds(200));
        using var client = new RawClient(agent.SocketPath);
        client.Send("{\"id\":1,\"method\":\"subscribe\"}\n");
        Assert.Null(client.Reply().Error);
        var large = string.Concat(Enumerable.Repeat("a long warning ", 20_000));
        var version = 100;
        Wait.Until(
            () =>
            {
                agent.Publish(ExampleCluster.Snapshot() with { Version = version++, Warnings = [large] });
                return agent.Dropped;
            },
            "the subscriber is dropped");

        // What the kernel still holds can be read; then the connection is at its end.
        string? line;
        do line = client.Line();
        while (line is not null);
    }

    [Fact]
    public async Task Subscriber_GetsSignsOfLife()
    {
        await using var agent = new ControlFixture();
        using var client = agent.Connect();
        client.Request(new ControlRequest { Id = 0, Method = ControlMethod.Subscribe });
        var signs = new List<AliveSign>();
        while (signs.Count < 2)
            if (Next(client) is AlivePush(var sign)) signs.Add(sign);

        Assert.Equal(7, signs[1].SnapshotVersion);
        Assert.True(signs[1].At > signs[0].At);
    }

    [Fact]
    public async Task SecondSubscriptionOnAConnection_IsRefused()
    {
        await using var agent = new ControlFixture();
        using var client = new RawClient(agent.SocketPath);
        client.Send("{\"id\":1,\"method\":\"subscribe\"}\n{\"id\":2,\"method\":\"subscribe\"}\n");
        Assert.Null(client.Reply().Error);
        string? line;
        do line = client.Line();
        while (!line!.Contains("\"id\":2", StringComparison.Ordinal));

        Assert.Contains("has a subscription", line, StringComparison.Ordinal);
    }

    private static void Take(ControlClient client, List<long> positions)
    {
        if (Next(client) is EntryPush(var entry)) positions.Add(entry.Position);
    }

    private static ControlPush Next(ControlClient client) => Assert.NotNull(client.Next(TimeSpan.FromSeconds(60)));
}
