using Ha.Agent.Safety.Arbiter;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Arbiter;

/// <summary>The rules of the grant, in virtual time, with an etcd that only keeps what it is told.</summary>
public sealed class GrantRegisterTests
{
    private const long Calendar = 1_700_000_000;

    private GrantRecord? stored;
    private MonotonicTime now = new(1_000_000);

    private static GrantRegister Of(string node, GrantRecord? seen = null, string machine = "1") =>
        new(new ArbiterSettings
        {
            Node = node, Machine = machine, Place = "/x", LeaseMs = 10_000, Endpoints = [],
            SeenEpoch = seen?.Epoch ?? 0, SeenRevision = seen?.Revision ?? 0,
        }, $"{node}/{machine}/{Guid.NewGuid()}");

    private ArbiterGrant Ask(GrantRegister register, ArbiterVerb verb = ArbiterVerb.Take, Uplink uplink = default)
    {
        var step = register.Decide(stored, verb, now, Calendar, uplink);
        stored = step.Write ?? stored;
        return step.Grant;
    }

    private void Pass(double seconds) => now += TimeSpan.FromSeconds(seconds);

    // An etcd that is new may have been another one a moment ago.
    private void Begin(params GrantRegister[] registers)
    {
        foreach (var one in registers) Assert.Equal(ArbiterGrant.Unknown, Ask(one, ArbiterVerb.GiveBack));
        Pass(10);
    }

    [Fact]
    public void NewEtcd_NobodyIsGrantedBeforeALeaseHasPassed()
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Assert.Equal(ArbiterGrant.Unknown, Ask(s1));
        Assert.Equal(ArbiterGrant.Unknown, Ask(s2));
        Pass(9.9);
        Assert.Equal(ArbiterGrant.Unknown, Ask(s1));
        Pass(0.1);
        Assert.Equal(ArbiterGrant.Mine, Ask(s1));
        Assert.Equal(ArbiterGrant.Others, Ask(s2));
    }

    [Fact]
    public void HolderRenews_TheOtherWaits_HolderIsSilent_TheOtherIsGrantedALeaseAfterItSawTheLastRenewal()
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Begin(s1, s2);
        for (var i = 0; i < 20; i++)
        {
            Assert.Equal(ArbiterGrant.Mine, Ask(s1));
            Pass(2.5);
            Assert.Equal(ArbiterGrant.Others, Ask(s2));
        }

        Pass(9.9);
        Assert.Equal(ArbiterGrant.Others, Ask(s2));
        Pass(0.1);
        Assert.Equal(ArbiterGrant.Mine, Ask(s2));
        Assert.Equal(ArbiterGrant.Others, Ask(s1));
    }

    [Fact]
    public void ClientOfTheOtherStartsAgain_ItHasSeenNothing_AndWaitsAWholeLease()
    {
        var s1 = Of("s1");
        Begin(s1);
        Ask(s1);
        Pass(60);
        var s2 = Of("s2");
        Assert.Equal(ArbiterGrant.Others, Ask(s2));
        Pass(10);
        Assert.Equal(ArbiterGrant.Mine, Ask(s2));
    }

    [Fact]
    public void ClientOfTheHolderStartsAgain_ItGoesOnAtOnce_AnotherMachineOfThatNameDoesNot()
    {
        var s1 = Of("s1");
        Begin(s1);
        Ask(s1);
        Assert.Equal(ArbiterGrant.Mine, Ask(Of("s1")));
        Assert.Equal(ArbiterGrant.Others, Ask(Of("s1", machine: "2")));
    }

    [Fact]
    public void GivenBack_TheOtherIsGrantedAtOnce_AndNoNodeGivesBackWhatIsNotHis()
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Begin(s1, s2);
        Ask(s1);
        Assert.Equal(ArbiterGrant.Others, Ask(s2, ArbiterVerb.GiveBack));
        Assert.Equal("s1", stored!.Holder);
        Ask(s1, ArbiterVerb.GiveBack);
        Assert.Equal(ArbiterGrant.Mine, Ask(s2));
    }

    [Fact]
    public void EtcdIsSetBackToABackup_WhoSawLaterGrantsBeginsANewEpoch_AndNobodyIsGrantedForALease()
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Begin(s1, s2);
        Ask(s2);
        var backup = stored;
        Ask(s2, ArbiterVerb.GiveBack);
        Ask(s1);
        Ask(s2);
        var epoch = stored!.Epoch;

        stored = backup;
        Assert.Equal(ArbiterGrant.Unknown, Ask(s2));
        Assert.True(stored!.Epoch > epoch);
        Pass(9.9);
        Assert.Equal(ArbiterGrant.Unknown, Ask(s2));
        Assert.Equal(ArbiterGrant.Unknown, Ask(s1));
        Pass(0.1);
        Assert.Equal(ArbiterGrant.Mine, Ask(s2));
    }

    [Fact]
    public void ClientThatStartsAgain_LearnsWhatTheAgentHasSeen_AndDoesNotBelieveAnOlderEtcd()
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Begin(s1, s2);
        Ask(s2);
        var backup = stored;
        Ask(s2, ArbiterVerb.GiveBack);
        Ask(s1);
        var seen = stored;
        stored = backup;
        Assert.Equal(ArbiterGrant.Unknown, Ask(Of("s2", seen)));
    }

    [Fact]
    public void Probe_ChangesNothing()
    {
        var s1 = Of("s1");
        Ask(s1, ArbiterVerb.Look);
        Assert.Null(stored);
        Begin(s1);
        Ask(s1);
        var before = stored;
        Ask(Of("s1"), ArbiterVerb.Look);
        Assert.Same(before, stored);
    }

    [Theory]
    [InlineData(Uplink.Lost, Uplink.Works, true)]
    [InlineData(Uplink.Lost, Uplink.Lost, false)]
    [InlineData(Uplink.Lost, Uplink.Unknown, false)]
    [InlineData(Uplink.Works, Uplink.Works, null)]
    public void OnlyAConnectedPeerClaimsAnOfferedGrant_AndTheHolderKeepsIt(Uplink holder, Uplink peer, bool? claimed)
    {
        var (s1, s2) = (Of("s1"), Of("s2"));
        Begin(s1, s2);
        Assert.Equal(ArbiterGrant.Mine, Ask(s1, uplink: holder));
        Assert.Equal(ArbiterGrant.Others, Ask(s2, uplink: peer));
        Assert.Equal(ArbiterGrant.Mine, Ask(s1, uplink: holder));
        Assert.Equal(claimed, stored!.Claimed);

        Ask(s1, uplink: Uplink.Works);
        Assert.Null(stored.Claimed);
    }
}
