using Ha.Core.Catalog;
using Ha.Core.Engine.Fencing;
using Ha.Tests;

namespace Ha.Core.Tests.Fencing;

/// <summary>The authority table, by enumeration of everything that can be put into it.</summary>
[Collection(MeasuredAlone.Name)]
public sealed class AuthorityTableTests(ITestOutputHelper output)
{
    internal static readonly AuthorityInputs Quiet = new()
    {
        Peer = PeerEvidence.Ok, Fencing = FencingEvidence.NotConfigured,
        Watchdog = YesNo.No, Arbiter = ArbiterEvidence.NotConfigured, Ping = PingEvidence.NotConfigured,
        Holds = HeldResources.Nothing, SeenFullView = YesNo.Yes, Mode = UnprotectedMode.Classic,
        Served = AddressEvidence.NotOnPeer,
    };

    internal static T[] Values<T>() where T : struct, Enum =>
        [.. Enum.GetValues<T>().Where(value => Convert.ToInt32(value) != 0)];

    internal static IEnumerable<AuthorityInputs> Combinations(UnprotectedMode mode) =>
        from peer in Values<PeerEvidence>()
        from fencing in Values<FencingEvidence>()
        from watchdog in Values<YesNo>()
        from arbiter in Values<ArbiterEvidence>()
        from ping in Values<PingEvidence>()
        from served in Values<AddressEvidence>()
        from holds in Values<HeldResources>()
        from seen in Values<YesNo>()
        select new AuthorityInputs
        {
            Peer = peer, Fencing = fencing, Watchdog = watchdog, Arbiter = arbiter,
            Ping = ping, Served = served, Holds = holds, SeenFullView = seen, Mode = mode,
        };

    [Fact]
    public void EveryCombination_HasOneFirstRow_AndEveryRowIsUsed()
    {
        var hits = AuthorityTable.Rows.ToDictionary(row => row.Id, _ => 0);
        foreach (var mode in Values<UnprotectedMode>())
        {
            Assert.Equal(8640, Combinations(mode).Count());
            foreach (var inputs in Combinations(mode)) hits[AuthorityTable.Decide(inputs).Id]++;
        }

        Assert.Equal(2 * 8640, hits.Values.Sum());
        var leased = Quiet with { Peer = PeerEvidence.Lost, Arbiter = ArbiterEvidence.Others, HasLease = true };
        hits[AuthorityTable.Decide(leased).Id]++;
        output.WriteLine(string.Join('\n', hits.Select(hit => $"{hit.Key,-12}{hit.Value,6}")));
        Assert.DoesNotContain(0, hits.Values);
        Assert.Equal(hits.Count, AuthorityTable.Rows.Length);
    }

    // One line per row: how many of the 8,640 it decides in classic and in veto mode. A change here is a change of who
    // may act, and is made only with docs/internals/partition-handling.md.
    [Theory]
    [InlineData("1", 2160, 2160)]
    [InlineData("2", 2160, 2160)]
    [InlineData("3", 1080, 1080)]
    [InlineData("4", 1620, 1620)]
    [InlineData("5", 216, 216)]
    [InlineData("6", 108, 108)]
    [InlineData("5 ceded", 216, 216)]
    [InlineData("6 ceded", 108, 108)]
    [InlineData("7", 108, 108)]
    [InlineData("7 clones", 24, 24)]
    [InlineData("8", 24, 24)]
    [InlineData("9", 168, 168)]
    [InlineData("10", 108, 108)]
    [InlineData("11", 216, 216)]
    [InlineData("12", 36, 36)]
    [InlineData("13", 36, 36)]
    [InlineData("14", 36, 36)]
    [InlineData("15", 72, 72)]
    [InlineData("16", 36, 36)]
    [InlineData("17", 8, 0)]
    [InlineData("17 unreached", 12, 8)]
    [InlineData("17 veto", 0, 24)]
    [InlineData("18 veto", 0, 12)]
    [InlineData("18 served", 32, 24)]
    [InlineData("19", 8, 8)]
    [InlineData("20", 48, 32)]
    public void Row_DecidesAsManyCombinationsAsItDid(string row, int classic, int veto)
    {
        Assert.Equal(classic, Combinations(UnprotectedMode.Classic).Count(i => AuthorityTable.Decide(i).Id == row));
        Assert.Equal(veto, Combinations(UnprotectedMode.Veto).Count(i => AuthorityTable.Decide(i).Id == row));
    }

    // The table in words of docs/internals/partition-handling.md, one sample per row.
    [Theory]
    [InlineData("Ok", "NotConfigured", "NotConfigured", "NotConfigured", "Nothing", "1", "NormalPolicy")]
    [InlineData("Left", "Try", "Others", "Lost", "Nothing", "2", "TakeOverNow")]
    [InlineData("Lost", "Confirmed", "Others", "Lost", "Nothing", "3", "TakeOverNow")]
    [InlineData("Half", "Try", "Others", "Some", "Exclusive", "5", "ReleaseNow")]
    [InlineData("Lost", "Unreachable", "Others", "Some", "Nothing", "6", "StayPassive")]
    [InlineData("Lost", "Try", "Unknown", "Lost", "Exclusive", "7", "KeepAndFence")]
    [InlineData("Lost", "Try", "NotConfigured", "Lost", "Nothing", "8", "Wait")]
    [InlineData("Half", "Try", "Mine", "Lost", "Nothing", "9", "FenceThenTakeOver")]
    [InlineData("Lost", "Unreachable", "Mine", "Some", "Exclusive", "10", "KeepAndRetryFencing")]
    [InlineData("Lost", "Unreachable", "Mine", "Some", "Nothing", "11", "WaitAndRetryFencing")]
    [InlineData("Lost", "NotConfigured", "Mine", "Lost", "Exclusive", "12", "KeepWhileGranted")]
    [InlineData("Lost", "NotConfigured", "Mine", "Lost", "Nothing", "14", "TakeOverAfterLease")]
    [InlineData("Lost", "NotConfigured", "Unknown", "Some", "Exclusive", "15", "ReleaseAtAuthorityEnd")]
    [InlineData("Half", "NotConfigured", "Unknown", "Some", "Nothing", "16", "StayPassive")]
    [InlineData("Lost", "NotConfigured", "NotConfigured", "Lost", "Exclusive", "17", "KeepUnprotected")]
    [InlineData("Lost", "NotConfigured", "NotConfigured", "Some", "Exclusive", "19", "KeepUnprotected")]
    [InlineData("Half", "NotConfigured", "NotConfigured", "NotConfigured", "Nothing", "20", "TakeOverUnprotected")]
    public void Situation_IsDecidedByItsRow(
        string peer, string fencing, string arbiter, string ping, string holds, string row, string action)
    {
        var decided = AuthorityTable.Decide(Quiet with
        {
            Peer = Enum.Parse<PeerEvidence>(peer), Fencing = Enum.Parse<FencingEvidence>(fencing),
            Arbiter = Enum.Parse<ArbiterEvidence>(arbiter), Ping = Enum.Parse<PingEvidence>(ping),
            Holds = Enum.Parse<HeldResources>(holds),
        });
        Assert.Equal((row, Enum.Parse<AuthorityAction>(action)), (decided.Id, decided.Action));
    }

    [Fact]
    public void Lease_GivesNoAuthority()
    {
        foreach (var inputs in Combinations(UnprotectedMode.Classic))
            Assert.Equal(AuthorityTable.Decide(inputs).Action, Leased(inputs).Action);

        static AuthorityRow Leased(AuthorityInputs inputs) => AuthorityTable.Decide(inputs with { HasLease = true });
    }

    [Fact]
    public void ArmedWatchdogs_TurnRow14Into13()
    {
        var inputs = Quiet with { Peer = PeerEvidence.Lost, Arbiter = ArbiterEvidence.Mine };
        Assert.Equal("14", AuthorityTable.Decide(inputs).Id);
        var watched = AuthorityTable.Decide(inputs with { Watchdog = YesNo.Yes });
        Assert.Equal(("13", AuthorityAction.TakeOverAfterDelay), (watched.Id, watched.Action));
    }

    [Fact]
    public void NodeThatHasNotSeenItsPeerSinceBoot_NeitherStartsNorFences()
    {
        foreach (var mode in Values<UnprotectedMode>())
        {
            foreach (var inputs in Combinations(mode).Where(i => i.SeenFullView == YesNo.No
                && i.Peer is PeerEvidence.Lost or PeerEvidence.Half && i.Fencing != FencingEvidence.Confirmed))
            {
                var row = AuthorityTable.Decide(inputs with { SeenFullView = YesNo.No });
                Assert.False(row.MayFence || row.MayTakeOver || row.MayKeep, $"{inputs} -> {row}");
            }
        }
    }

    [Fact]
    public void Row_NamesBothNodesInItsMessage()
    {
        var message = AuthorityTable.Decide(Quiet with { Peer = PeerEvidence.Lost }).Describe("s2", "s1");

        Assert.True(message.Is(nameof(AuthorityMessages.AuthorityTakesOverUnprotected)));
        Assert.Equal(("s2", "s1"), (message.Fact("node"), message.Fact("peer")));
    }

    [Fact]
    public void EachRow_HasItsOwnMessage_AndAReasonIfItBlocksResources()
    {
        Assert.Distinct(AuthorityTable.Rows.Select(static row => row.Describe("s1", "s2").Code));
        Assert.All(AuthorityTable.Rows, static row => Assert.Equal(row.MayKeep || row.MayFence, row.Reason.IsNone));
    }

    [Fact]
    public void InputThatIsNotSet_IsABug() =>
        Assert.Throws<ArgumentException>(() => AuthorityTable.Decide(Quiet with { Peer = PeerEvidence.None }));

    [Fact]
    public void Decision_AllocatesNothing()
    {
        var inputs = Quiet with { Peer = PeerEvidence.Lost };
        AuthorityTable.Decide(inputs);
        Assert.Equal(0, Allocated.Least(() =>
        {
            for (var i = 0; i < 1000; i++) AuthorityTable.Decide(inputs);
        }));
    }
}
