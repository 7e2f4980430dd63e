using Ha.Agent.Forwarding;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Forwarding;

/// <summary>What the owner of a virtual IP concludes from one reading of the counters each second.</summary>
public sealed class ForwardingFindingsTests
{
    private const string Outage = ServiceFinding.NotForwarded, Warning = ServiceFinding.ForwardingAtRisk;

    private static readonly FlowCounts Dropped = default(FlowCounts) with { Remote = 1 },
        ReplyLost = Dropped with { Passed = 1, Sent = 1, Replied = 1 }, Served = ReplyLost with { Received = 1 };

    private static readonly ForwardedService Logs = ClosedPortTests.Service(514);

    private readonly ForwardingFindings findings = new("s1");
    private List<SelectedServers> serving = [new(Logs, Logs.Servers, [])];
    private int second;
    private long firewall;

    private List<ServiceFinding> Found => [.. findings.Find(serving, error: null, dropped: null, [])];

    private IEnumerable<string> Kinds => Found.Select(static found => found.Kind);

    [Theory]
    [InlineData(false, true, Outage)]
    [InlineData(null, true, Outage)]
    [InlineData(true, true, Warning)]
    [InlineData(false, false)]
    [InlineData(true, false)]
    public void DroppedClient_IsAnOutage_IfItIsKnownAndNoProbePasses(bool? probes, bool isKnown, params string[] kinds)
    {
        Read(1, Served, probes: true);
        Read(1, Dropped, probes, isKnown);
        Assert.Empty(Found);

        Read(1, Dropped, probes, isKnown);

        Assert.Equal(kinds, Kinds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void ServedProgramOnTheNode_HidesNoOutage(bool losesReplies)
    {
        Read(1, Served, probes: true);
        Read(5, (losesReplies ? ReplyLost : Dropped) with { Sent = 5, Returned = 4 }, probes: losesReplies);

        Assert.Equal(DateTimeOffset.UnixEpoch.AddSeconds(1), Found.Single(static one => one.Kind == Outage).Since);
    }

    [Fact]
    public void Outage_BeginsWithTheKnownClient_AndEndsWhenTheProbesPass()
    {
        Read(10, Dropped, probes: false, isKnown: false);
        Read(3, Dropped, probes: false);
        Assert.Equal(DateTimeOffset.UnixEpoch.AddSeconds(10), Assert.Single(Found).Since);

        Read(1, default, probes: true);

        Assert.Empty(Found);
    }

    [Fact]
    public void RulesThatDropProbesAndAdmitAClient_CauseNoOutage_UntilTheyChange()
    {
        Read(2, Served, probes: false);
        Read(100, default, probes: false);
        Read(5, Dropped, probes: false);
        Assert.Equal([Warning], Kinds);

        firewall++;
        Read(1, Served, probes: false);
        Read(2, Dropped, probes: false);

        Assert.Equal([Outage], Kinds);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void LostReplies_AreRememberedAsAStandby_UntilTheFirewallChangesOrACleanup(bool isCleanup)
    {
        Read(2, ReplyLost, probes: true);
        Assert.Equal([Outage, Warning], Kinds);
        serving = [];
        Read(100, default, probes: true);
        Assert.Equal([Warning], Kinds);

        if (isCleanup) findings.ForgetLostReplies();
        else firewall++;
        Read(1, default, probes: true);

        Assert.Empty(Found);
    }

    private void Read(int seconds, FlowCounts counts, bool? probes, bool isKnown = true)
    {
        for (var last = second + seconds; second < last;)
        {
            var passed = TimeSpan.FromSeconds(++second);
            findings.Read(serving, new(default(MonotonicTime) + passed, DateTimeOffset.UnixEpoch + passed,
                new(StringComparer.Ordinal) { [Logs.Id] = counts }, _ => probes, _ => isKnown, new(firewall)));
        }
    }
}
