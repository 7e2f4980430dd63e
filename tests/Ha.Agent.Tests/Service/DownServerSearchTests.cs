using Ha.Agent.Monitoring.Probes;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Agent.Tests.Service.HaproxySamples;

namespace Ha.Agent.Tests.Service;

/// <summary>Backend servers that fail HAProxy's check.</summary>
public sealed class DownServerSearchTests
{
    private readonly List<ShellReported> events = [];
    private readonly DownServerSearch search;
    private bool serves = true;

    public DownServerSearchTests() => search = new(_ => serves, input =>
    {
        events.Add((ShellReported)input);
        return true;
    });

    [Fact]
    public void ServerFailsAndReturns_RaisesOneEventEach_DespiteAReloadAndAFrozenHaproxy()
    {
        Assert.Equal(["web0"], Update(WithServers("DOWN", "MAINT", "DRAIN", "UP")));
        Assert.Equal(["web0"], Update(WithServers() with { Problem = "frozen" }));
        Assert.Empty(Update(WithServers("UP 1/3")));
        Assert.Equal(["web0"], Update(WithServers("DOWN")));
        Assert.Empty(Update(WithServers("UP")));

        Assert.Equal(
            [(EventKind.CheckFailed, EventSeverity.Warning), (EventKind.CheckRecovered, EventSeverity.Info)],
            events.Select(static raised => (raised.Kind, raised.Severity)));
        Assert.All(events, static raised => Assert.Equal("app/web0", raised.Subject));
    }

    [Fact]
    public void Standby_ListsTheServer_AndRaisesNoEventEvenAfterATakeover()
    {
        serves = false;
        Assert.Equal(["web0"], Update(WithServers("DOWN")));
        serves = true;
        Update(WithServers("DOWN"));

        Assert.Empty(events);
    }

    [Fact]
    public void FiveThousandServersFail_EventsAreLimited_AndTheRestIsCounted()
    {
        var status = WithServers(Enumerable.Repeat("DOWN", 5000));
        Update(status);
        Assert.Equal(DownServerSearch.MaxEvents, events.Count);

        Update(status, DownServerSearch.Window);

        Assert.Equal(ProbeMessages.BackendServerEventsSuppressed("s1", 5000 - DownServerSearch.MaxEvents),
            Assert.Single(events.Skip(DownServerSearch.MaxEvents)).Message);
    }

    private string[] Update(HaproxyStatus status, TimeSpan after = default) =>
        [.. search.Update("s1", [status], ProbedCluster.Start + after).Select(static down => down.Server)];
}
