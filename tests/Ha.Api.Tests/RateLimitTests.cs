using Ha.Api.Access.Security;

namespace Ha.Api.Tests;

public sealed class RateLimitTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly RateLimit limit = new(burst: 3, Second);

    [Fact]
    public void Client_GetsItsBurst_AndThenOneRequestPerInterval()
    {
        Assert.Equal([null, null, null, Second, Second], Take("a", 5, TimeSpan.Zero));
        Assert.Equal([null, 0.5 * Second], Take("a", 2, 1.5 * Second));
        Assert.Equal([null, null, null, Second], Take("a", 4, 100 * Second));
    }

    [Fact]
    public void Clients_HaveSeparateLimits()
    {
        Take("a", 10, TimeSpan.Zero);

        Assert.Null(limit.Take("b", TimeSpan.Zero));
    }

    [Fact]
    public void ClientsBeyondTheTable_ShareALimit_UntilOthersExpire()
    {
        for (var i = 0; i < RateLimit.MaxClients; i++) limit.Take($"{i}", TimeSpan.Zero);
        Take("a", 3, TimeSpan.Zero);

        Assert.NotNull(limit.Take("b", TimeSpan.Zero));
        Assert.Null(limit.Take("0", TimeSpan.Zero));
        Take("a", 3, 60 * Second);
        Assert.Null(limit.Take("b", 60 * Second));
    }

    private List<TimeSpan?> Take(string client, int count, TimeSpan now) =>
        [.. Enumerable.Range(0, count).Select(_ => limit.Take(client, now))];
}
