using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

public sealed class DeliveryLedgerTests : IDisposable
{
    private readonly ApiOptions options =
        new() { StateDirectory = Directory.CreateTempSubdirectory("ha-api-").FullName };
    private readonly ManualClock clock = new();
    private readonly AgentClient agent;

    public DeliveryLedgerTests() => agent = new(options, clock, NullLogger<AgentClient>.Instance);

    [Fact]
    public void Entry_OnlyAdvances_OutlastsARestart_AndExpires()
    {
        var entry = new LedgerEntry("wh-1", "a", clock.Now.AddHours(1));
        using (var first = Open())
        {
            first.Add([entry with { Severity = EventSeverity.Critical }]);
            first.Add([entry with { IsResolved = true }, entry]);
        }

        clock.Now += TimeSpan.FromMinutes(59);
        using var second = Open();
        Assert.Equal(entry with { Severity = EventSeverity.Critical, IsResolved = true }, second.Find("wh-1", "a"));
        Assert.Equal(Sample.Noon, second.KeptSince);

        clock.Now += TimeSpan.FromMinutes(1);
        Assert.Null(second.Find("wh-1", "a"));
    }

    [Fact]
    public void FullLedger_DropsTheEntryThatExpiresFirst()
    {
        using var ledger = Open();

        ledger.Add([.. Enumerable.Range(1, DeliveryLedger.MaxEntries + 1)
            .Select(number => new LedgerEntry("wh-1", $"{number}", clock.Now.AddSeconds(number)))]);

        Assert.Null(ledger.Find("wh-1", "1"));
        Assert.NotNull(ledger.Find("wh-1", "2"));
    }

    public void Dispose()
    {
        agent.Dispose();
        Directory.Delete(options.StateDirectory, recursive: true);
    }

    private DeliveryLedger Open() => new(options, agent, clock, NullLogger<DeliveryLedger>.Instance);

    private sealed class ManualClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = Sample.Noon;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
