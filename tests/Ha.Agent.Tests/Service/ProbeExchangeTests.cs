using Ha.Agent.Monitoring.Probes;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Agent.Tests.Service.ProbedCluster;

namespace Ha.Agent.Tests.Service;

/// <summary>Probe results between two nodes whose clocks differ by an hour.</summary>
public sealed class ProbeExchangeTests
{
    private static readonly ServiceProbe Passing = new("s2", Group, "s1", Address, 80, Problem: null)
    {
        Protocol = ProbeProtocol.Http, Since = Start.AddHours(1), ProbedAt = Start.AddHours(1),
    };

    private readonly ProbeExchange s1 = new(() => Start, static _ => true);
    private readonly ProbeExchange s2;
    private int messages;

    public ProbeExchangeTests() => s2 = new(() => Start.AddHours(1), input =>
    {
        var message = (SendSideMessage)input;
        messages++;
        s1.Receive(new SideMessageReceived("s2", message.Topic, message.Text), Start);
        return true;
    });

    [Fact]
    public void TimesOfAPeer_AreConvertedToTheLocalClock_AndAreSentOnlyOnce()
    {
        s2.Publish(Snapshot("s2"), [Passing]);
        var sent = messages;
        s2.Publish(Snapshot("s2"), [Passing]);

        Assert.Equal(Passing with { Since = Start, ProbedAt = Start },
            Assert.Single(s1.All(Snapshot("s1"), TimeSpan.Zero)));
        Assert.Equal(sent, messages);
    }

    [Theory]
    [InlineData(false, false, "refused")]
    [InlineData(true, false, null)]
    [InlineData(false, true, null)]
    public void ResultOfAGroup_IsTheWorstThatAffectsClients(bool isNeverReached, bool isStandby, string? problem)
    {
        var failing = Passing with
        {
            Port = 443, Problem = "refused", IsNeverReached = isNeverReached, IsStandby = isStandby,
        };

        s2.Publish(Snapshot("s2"), [failing, Passing]);

        Assert.Equal(new ClientLook("s2", Group, "s1", problem), Assert.Single(s1.Results(Snapshot("s1"))));
    }

    [Fact]
    public void ResultOfAGroup_IncludesTheHoldersFailedRequest()
    {
        s2.Publish(Snapshot("s2"), [Passing]);
        s1.Publish(Snapshot("s1"), [Passing with { From = "s1", Problem = "503", IsGatewayError = true }]);

        Assert.Equal(new ClientLook("s2", Group, "s1", "503"), Assert.Single(s1.Results(Snapshot("s1"))));
    }

    [Theory]
    [InlineData("[")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("""{"probes":[null]}""")]
    [InlineData("""{"probes":[{"from":"s1"}]}""")]
    public void InvalidMessage_IsIgnored(string text)
    {
        s1.Receive(new SideMessageReceived("s2", PeerTopics.ServiceProbes.Name, text), Start);

        Assert.Empty(s1.All(Snapshot("s1"), TimeSpan.Zero));
    }
}
