using Ha.Agent.Monitoring.Probes;
using static Ha.Agent.Tests.Service.ProbedCluster;

namespace Ha.Agent.Tests.Service;

/// <summary>A port that disappears is an outage, unless it was removed on purpose.</summary>
public sealed class ExpectedPortsTests
{
    private readonly ExpectedPorts ports = new();

    [Fact]
    public void LastPortOfAnAddress_LeavesTheConfigurationBeforeItCloses_AndIsNoLongerExpected()
    {
        var port = new ServicePort(80, ProbeProtocol.Http, new ResourceOrigin("haproxy"));
        FoundPort[][] rounds = [[new(port)], [new(port with { Origin = new ProgramOrigin("haproxy") }, 7)], []];

        foreach (var found in rounds)
            ports.Update(found, static _ => false, DateTimeOffset.UnixEpoch, origin => origin is ResourceOrigin);

        Assert.Empty(ports.Ports);
    }

    [Fact]
    public void ReloadRemovesAPort_ItIsDroppedAtOnce()
    {
        Update(TimeSpan.Zero, process: 7, 80, 443);

        Assert.Equal([80], Update(TimeSpan.Zero, process: 7, 80));
    }

    [Fact]
    public void ReloadLosesThePortOfAService_ItStaysExpected()
    {
        Update(TimeSpan.Zero, process: 7, 80, 443);

        ports.Update([], static _ => false, Start, isConfigured: static _ => true, static port => port == 443);

        Assert.Equal([(443, false)], ports.Ports.Select(static port => (port.Number, port.IsListening)));
    }

    [Fact]
    public void ServiceDies_ItsPortsStay_UntilItIsRetired()
    {
        Update(TimeSpan.Zero, process: 7, 80, 443);
        Update(TimeSpan.Zero, process: 7);
        Assert.Equal([80, 443], Update(TimeSpan.FromDays(9), process: 7));

        ports.Update([], static _ => true, Start);

        Assert.Empty(ports.Ports);
    }

    [Fact]
    public void ServiceRestartsWithoutAPort_ItIsDroppedAfterTheGracePeriod()
    {
        Update(TimeSpan.Zero, process: 7, 80, 443);

        Assert.Equal([80, 443], Update(TimeSpan.Zero, process: 8, 80));
        Assert.Equal([80], Update(ExpectedPorts.RestartGrace, process: 8, 80));
    }

    [Fact]
    public void NewHolderLacksAPort_ItStaysExpectedForLonger()
    {
        ports.Adopt([Target(80).Port, Target(443).Port]);
        Update(TimeSpan.Zero, process: 0, 80);

        Assert.Equal([80, 443], Update(ExpectedPorts.RestartGrace, process: 0, 80));
        Assert.Equal([80], Update(ExpectedPorts.TakeoverGrace, process: 0, 80));
    }

    [Fact]
    public void MissingPort_IsNotListening()
    {
        ports.Adopt([Target(80).Port with { HasListened = true, IsListening = true }]);

        Update(TimeSpan.Zero, process: 7);

        Assert.True(Assert.Single(ports.Ports) is { HasListened: true, IsListening: false });
    }

    [Fact]
    public void HighPortThatListenedBriefly_IsDropped_OnlyIfItsServiceStillListens()
    {
        Update(TimeSpan.Zero, process: 7, 21, 30_000);
        Assert.Equal([21, 30_000], Update(TimeSpan.FromSeconds(1), process: 7));

        Assert.Equal([21], Update(TimeSpan.FromSeconds(2), process: 8, 21));
    }

    [Fact]
    public void ConfigurationWithoutPorts_DropsAFormerHoldersPort_AfterTheGracePeriod()
    {
        ports.Adopt([Target(80).Port]);
        ports.Update([], static _ => false, Start, isConfigured: static _ => true);
        Assert.Single(ports.Ports);

        ports.Update([], static _ => false, Start + ExpectedPorts.TakeoverGrace, isConfigured: static _ => true);

        Assert.Empty(ports.Ports);
    }

    private int[] Update(TimeSpan after, int process, params int[] found)
    {
        ports.Update([.. found.Select(port => new FoundPort(Target(port).Port, process))], _ => false, Start + after);
        return [.. ports.Ports.Select(static port => port.Number)];
    }
}
