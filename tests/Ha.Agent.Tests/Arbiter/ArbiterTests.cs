using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Arbiter;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>Nodes that ask a real etcd through the real client.</summary>
public sealed class ArbiterTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(2);

    [Fact]
    public void OneNodeIsGranted_TheOtherLearnsWhoHoldsIt_AndIsGrantedWhenThatIsGivenBackOrRunsOut()
    {
        using var etcd = new EtcdServers();
        using var s1 = new ArbiterSeat("s1", etcd.Settings(Lease));
        using var s2 = new ArbiterSeat("s2", etcd.Settings(Lease));
        var first = s1.TakeUntilGranted();
        Assert.Equal((Lease, "s1"), (first.Lease, first.Holder));

        // Long enough for a node that may be slow to renew it.
        s1.Ask(true);
        var refused = s2.AskUntil(false, static one => one.Holder is not null);
        Assert.Equal((ArbiterGrant.Others, "s1", null), (refused.Grant, refused.Holder, refused.Problem));

        s1.AskUntil(false, static one => one is { Problem: null, Holder: null });
        var second = s2.Ask(true);
        Assert.Equal(ArbiterGrant.Mine, second.Grant);
        Assert.True((second.Epoch, second.Revision).CompareTo((first.Epoch, first.Revision)) > 0);

        // s2 is silent from here on.
        var renewed = s2.AskedAt;
        s1.TakeUntilGranted();
        Assert.True(LoopClocks.Monotonic - renewed >= Lease, "granted while another may still act on its grant");
    }

    [Fact]
    public void EtcdLosesItsDisk_NobodyIsGrantedForAWholeLease_ThenInANewEpoch()
    {
        using var etcd = new EtcdServers();
        using var s1 = new ArbiterSeat("s1", etcd.Settings(Lease));
        using var s2 = new ArbiterSeat("s2", etcd.Settings(Lease));
        var before = s1.TakeUntilGranted();
        s2.AskUntil(false, static one => one.Problem is null);
        before = s1.Ask(true);
        var renewed = s1.AskedAt;
        etcd.Kill(0);
        Assert.NotNull(s1.Ask(true, 1).Problem);
        etcd.LoseDisk(0);
        etcd.Start(0);

        var after = s2.TakeUntilGranted();
        Assert.True(LoopClocks.Monotonic - renewed >= Lease, "granted while another may still act on its grant");
        Assert.True(after.Epoch > before.Epoch);
    }

    [Fact]
    public void MembersStandStillOrDie_AMajorityAnswers_WithoutOneItIsReported_AndTheGrantOutlivesIt()
    {
        using var etcd = new EtcdServers(3);
        using var s1 = new ArbiterSeat("s1", etcd.Settings(TimeSpan.FromSeconds(5)));
        var granted = s1.TakeUntilGranted();

        // One of them leads: each stands still once.
        for (var member = 0; member < 3; member++)
        {
            etcd.Freeze(member);
            s1.TakeUntilGranted();
            etcd.Thaw(member);
        }

        etcd.Kill(0);
        s1.TakeUntilGranted();
        etcd.Kill(1);
        Assert.Contains("https://", s1.AskUntil(true, static one => one.Problem is not null, 2).Problem);
        etcd.Start(0);
        Assert.Equal(granted.Revision, s1.TakeUntilGranted().Revision);
    }

    [Fact]
    public void EtcdIsFull_TheHolderIsNotified_AndTheOtherStillLearnsWhoHoldsIt()
    {
        using var etcd = new EtcdServers(1, quotaBytes: 200_000);
        using var s1 = new ArbiterSeat("s1", etcd.Settings(Lease));
        using var s2 = new ArbiterSeat("s2", etcd.Settings(Lease));
        using var gateway = etcd.Open();
        var until = LoopClocks.Monotonic + TimeSpan.FromSeconds(60);
        s1.TakeUntilGranted();
        var full = Assert.Throws<ArbiterException>(() =>
        {
            for (var i = 0; i < 100; i++)
            {
                gateway.Request("/v3/kv/txn", new EtcdTransaction(
                    [], [new() { RequestPut = new([1], new byte[20_000]) }], []), EtcdJson.Default.EtcdTransaction,
                    EtcdJson.Default.EtcdTransactionResponse, until);
            }
        });

        Assert.Contains("NOSPACE", full.Message, StringComparison.Ordinal);
        Assert.Contains("NOSPACE", s1.Ask(true).Problem, StringComparison.Ordinal);
        Assert.Null(s2.Ask(false).Problem);
    }

    [Fact]
    public void HistoryOfRenewals_IsCompacted_UnlessSomebodyElseUsesEtcd()
    {
        using var etcd = new EtcdServers();
        using var s1 = new ArbiterSeat("s1", etcd.Settings(Lease));
        s1.TakeUntilGranted();
        using var gateway = etcd.Open();
        var grant = new EtcdGrant(gateway, "/ha-appliance/s1+s2");
        var until = LoopClocks.Monotonic + TimeSpan.FromSeconds(60);
        Assert.Equal("s1", grant.Read(until)?.Holder);
        Assert.True(grant.Compact(until));
        Assert.Equal("s1", grant.Read(until)?.Holder);

        gateway.Request("/v3/kv/txn", new EtcdTransaction([], [new() { RequestPut = new([7], [7]) }], []),
            EtcdJson.Default.EtcdTransaction, EtcdJson.Default.EtcdTransactionResponse, until);
        Assert.False(grant.Compact(until));
    }

    [Theory]
    [InlineData("echo no licence >&2; exit 3", "no licence")]
    [InlineData("exec sleep 600", "not responding")]
    [InlineData("echo rubbish; exec sleep 600", "not running")]
    [InlineData("x=1234567890; while :; do x=$x$x; done", "not running")]
    [InlineData("while :; do echo words; done >&2", "not responding")]
    public void ClientDiesHangsOrGrows_EachQuestionIsAnsweredAllTheSame(string script, string problem)
    {
        using var etcd = new EtcdServers();
        using var seat = new ArbiterSeat("s1", etcd.Settings(Lease), new("/bin/sh", "-c", script));
        for (var i = 0; i < 5; i++) Assert.Equal(ArbiterGrant.Unknown, seat.Ask(true, 0.2).Grant);
        seat.AskUntil(true, one => one.Problem!.Contains(problem, StringComparison.Ordinal), 0.2);
    }

    [Fact]
    public void ClientNeedsLongerToStartThanThreeQuestionsMayTake_GetsTheGrantInTheEnd()
    {
        using var etcd = new EtcdServers();
        using var seat = new ArbiterSeat("s1", etcd.Settings(Lease),
            new("/bin/sh", "-c", "sleep 2; exec \"$0\" \"$1\"", AgentProgram.Path, ArbiterClient.Verb));

        var response = seat.AskUntil(true, static one => one.Grant != ArbiterGrant.Unknown, seconds: 0.5);

        Assert.Equal(ArbiterGrant.Mine, response.Grant);
    }

    [Fact]
    public void DocumentNamesAnArbiter_WhoseClientCannotRunIsRefused_OneThatDoesNotAnswerIsAWarning()
    {
        using var etcd = new EtcdServers();
        using (var seat = new ArbiterSeat("s1", etcd.Settings(Lease))) seat.TakeUntilGranted();
        var check = new ArbiterCheck(new("s1", "", ["s1", "s2"]), ArbiterSeat.Client)
        {
            Limit = TimeSpan.FromSeconds(60),
        };
        var good = etcd.Settings(Lease);
        Assert.DoesNotContain(check.Check(good, null), static one => one.Severity == FindingSeverity.Error);

        var noKey = good with { ArbiterAccess = good.ArbiterAccess with { Key = "/etc/ha.d/no.key" } };
        var refused = Assert.Single(check.Check(noKey, good));
        Assert.Equal(FindingSeverity.Error, refused.Severity);
        Assert.Contains("/etc/ha.d/no.key", refused.Problem, StringComparison.Ordinal);

        var wrongKey = good with { ArbiterAccess = good.ArbiterAccess with { Key = etcd.Authority } };
        Assert.Equal(FindingSeverity.Error, Assert.Single(check.Check(wrongKey, good)).Severity);

        var foreign = good with { ArbiterAccess = good.ArbiterAccess with { Authority = etcd.Certificate } };
        var distrusted = Assert.Single(check.Check(foreign, good));
        Assert.Equal(FindingSeverity.Warning, distrusted.Severity);

        etcd.Kill(0);
        Assert.Equal(FindingSeverity.Warning, Assert.Single(check.Check(good, null)).Severity);
        Assert.Empty(check.Check(good, good));
    }
}
