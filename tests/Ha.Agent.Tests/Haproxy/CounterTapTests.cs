using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Haproxy;

public sealed class CounterTapTests
{
    [Fact]
    public async Task Counters_ComeFromTheNextStatus_AndCountAFailedRequestOnce()
    {
        using var bench = new HaproxyBench();
        bench.WriteConfiguration(servers: "retries 0");
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        bench.Request("/app");
        bench.Request();
        Assert.Empty(await bench.Instances.Counters.ReadAsync(TimeSpan.Zero, CancellationToken.None));

        var reading = bench.Instances.Counters.ReadAsync(HaproxyBench.Limit, CancellationToken.None);
        bench.PeriodicStatus();

        var backend = Assert.Single(Assert.Single(await reading).Backends);
        Assert.Equal([1, 1], backend.Total.Counts.Take(2));
        Assert.Equal(1, backend.Servers.Sum(static server => server.Counts[1]));
        Assert.NotNull(backend.Total.TimeMs);
    }
}
