using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Core.Protocol;

namespace Ha.Core.Tests.Fencing;

public sealed class LeaseVoterTests
{
    private const uint Owner = 1, Successor = 2, Third = 3;
    private const ulong Context = 7;

    private static readonly LeaseTimes Times = new(LeaseTimes.MinDelay);

    private LeaseVoter voter = new(default);
    private MonotonicTime now = new MonotonicTime(0) + Times.Promise;
    private ulong serial;

    [Fact]
    public void Promise_OutlastsTheGateOfItsRequest_ByATickOfTheKernel() =>
        Assert.True(Times.Interval + Times.Gate + TimeSpan.FromMilliseconds(10) < Times.Promise);

    [Fact]
    public void OnlyTheSuccessorTakesAnOffer_AfterThePromise_AndThenKeepsTheOwnerOut()
    {
        Assert.True(Grants(LeaseVerb.Hold, Owner));
        now += Times.Promise - TimeSpan.FromMilliseconds(1);
        Assert.False(Grants(LeaseVerb.Take, Successor));
        now += TimeSpan.FromMilliseconds(1);
        Assert.False(Grants(LeaseVerb.Take, Third));
        Assert.True(Grants(LeaseVerb.Take, Successor));
        Assert.False(Grants(LeaseVerb.Withdraw, Owner));

        now += Times.Promise;

        Assert.False(Grants(LeaseVerb.Hold, Owner));
        Assert.True(Grants(LeaseVerb.Withdraw, Owner));
        Assert.False(Grants(LeaseVerb.Take, Successor));
    }

    [Fact]
    public void PollsOfAnOwnerThatReceivesNothing_DoNotKeepTheVote()
    {
        Assert.True(Grants(LeaseVerb.Hold, Owner));
        now += Times.Promise;
        Assert.True(Grants(LeaseVerb.Poll, Owner));

        Assert.True(Grants(LeaseVerb.Take, Successor));
    }

    [Fact]
    public void DelayedOffer_HasNoEffectAfterItsWithdrawal_EvenAfterARestart()
    {
        var offer = Request(LeaseVerb.Hold, Owner);
        Assert.True(Grants(LeaseVerb.Withdraw, Owner));
        Assert.Null(voter.Vote(offer, Context, now));

        voter = new(now);
        now += Times.Promise;
        Assert.Equal(LeaseVerb.Refused, voter.Vote(offer, Context + 1, now)?.Verb);

        now += Times.Promise;
        Assert.False(Grants(LeaseVerb.Take, Successor));
    }

    [Fact]
    public void RestartedVoter_GrantsNothingForOnePromise()
    {
        voter = new(now);
        Assert.False(Grants(LeaseVerb.Withdraw, Owner));

        now += Times.Promise;

        Assert.True(Grants(LeaseVerb.Withdraw, Owner));
    }

    [Fact]
    public void Message_SurvivesTheWire_AndShortOrUnknownOnesAreRejected()
    {
        var (message, bytes) = (Request(LeaseVerb.Take, Successor), new byte[LeaseMessage.Length]);
        message.Write(bytes);

        Assert.Equal(message, LeaseMessage.Read(bytes));
        Assert.Null(LeaseMessage.Read(bytes.AsSpan(..^1)));
        Assert.Null(LeaseMessage.Read([99, .. bytes.AsSpan(1)]));
    }

    private bool Grants(LeaseVerb verb, uint requester) =>
        voter.Vote(Request(verb, requester), Context, now)!.Value.Verb == LeaseVerb.Granted;

    private LeaseMessage Request(LeaseVerb verb, uint requester) => new()
    {
        Verb = verb, Owner = Owner, Successor = Successor, Requester = requester, Serial = ++serial, Offer = 5,
        Context = Context, Times = Times, Addresses = 0x8001,
    };
}
