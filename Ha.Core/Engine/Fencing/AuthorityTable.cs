using static Ha.Core.Catalog.AuthorityMessages;
using static Ha.Core.Engine.Fencing.ArbiterEvidence;
using static Ha.Core.Engine.Fencing.AuthorityAction;
using static Ha.Core.Engine.Fencing.FencingEvidence;
using static Ha.Core.Engine.Fencing.HeldResources;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Who of two nodes may act: the decision table of docs/internals/partition-handling.md. The first row that matches
/// decides; every combination of inputs has one. A column that a row does not name matches everything.
/// </summary>
/// <remarks>
/// To be asked after every step in which an input changed, before anything is started, and again when the wait that the
/// row asks for is over: a row gives permission for the moment, never for later. It allocates nothing.
/// </remarks>
public static class AuthorityTable
{
    // What "lost" means to both sides: this is what the echo is for.
    private const PeerEvidence Gone = PeerEvidence.Half | PeerEvidence.Lost;
    private const HeldResources Anything = Clones | Exclusive;
    private const HeldResources Standby = Nothing | Clones;
    private const ArbiterEvidence NotOthers = Mine | ArbiterEvidence.Unknown | ArbiterEvidence.NotConfigured;

    /// <summary>The rows, in the order in which they are tried.</summary>
    public static readonly ImmutableArray<AuthorityRow> Rows =
    [
        new("1", NormalPolicy, AuthorityNormal)
        { Peer = PeerEvidence.Ok },
        new("2", TakeOverNow, AuthorityPeerLeft)
        { Peer = PeerEvidence.Left },
        new("3", TakeOverNow, AuthorityPeerFenced)
        { Peer = Gone, Fencing = Confirmed },
        new("4", WaitForAll, AuthorityWaitsForPeer)
        { Peer = Gone, SeenFullView = YesNo.No, Reason = AuthorityPeerNotSeen() },

        new("lease", StayPassive, AuthorityServesUnderLease)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = Others | ArbiterEvidence.Unknown,
            Holds = Nothing, NeedsLease = true, Reason = AuthorityAwaitsGrant() },

        new("5", ReleaseNow, AuthorityReleasesToGrantHolder)
        { Peer = Gone, Arbiter = Others, Holds = Anything, Reason = AuthorityPeerHoldsGrant() },
        new("6", StayPassive, AuthorityYieldsToGrantHolder)
        { Peer = Gone, Arbiter = Others, Holds = Nothing, Reason = AuthorityPeerHoldsGrant() },

        new("5 ceded", ReleaseNow, AuthorityReleasesCededGrant)
        { Peer = Gone, Arbiter = Ceded, Holds = Anything, Reason = AuthorityGrantCeded() },
        new("6 ceded", StayPassive, AuthorityPassiveAfterCession)
        { Peer = Gone, Arbiter = Ceded, Holds = Nothing, Reason = AuthorityGrantCeded() },
        new("7", KeepAndFence, AuthorityKeepsAndFences)
        { Peer = Gone, Fencing = Try, Arbiter = NotOthers, Holds = Exclusive },
        new("7 clones", KeepAndFence, AuthorityKeepsClonesAndFences)
        { Peer = Gone, Fencing = Try, Arbiter = ArbiterEvidence.Unknown | ArbiterEvidence.NotConfigured,
            Ping = PingEvidence.Lost, Holds = Clones },
        new("8", Wait, AuthorityIsolatedDoesNotFence)
        { Peer = Gone, Fencing = Try, Arbiter = ArbiterEvidence.Unknown | ArbiterEvidence.NotConfigured,
            Ping = PingEvidence.Lost, Holds = Nothing, Reason = AuthorityNoPingNode() },
        new("9", FenceThenTakeOver, AuthorityFencesThenTakesOver)
        { Peer = Gone, Fencing = Try, Arbiter = NotOthers, Holds = Standby },
        new("10", KeepAndRetryFencing, AuthorityKeepsAndRetriesFencing)
        { Peer = Gone, Fencing = Unreachable, Arbiter = NotOthers, Holds = Exclusive },
        new("11", WaitAndRetryFencing, AuthorityBlockedByFencing)
        { Peer = Gone, Fencing = Unreachable, Arbiter = NotOthers, Holds = Standby },

        new("12", KeepWhileGranted, AuthorityKeepsWithGrant)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = Mine, Holds = Exclusive },
        new("13", TakeOverAfterDelay, AuthorityTakesOverAfterWatchdog)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = Mine, Watchdog = YesNo.Yes,
            Holds = Standby },
        new("14", TakeOverAfterLease, AuthorityTakesOverAfterLease)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = Mine, Watchdog = YesNo.No,
            Holds = Standby },
        new("15", ReleaseAtAuthorityEnd, AuthorityReleasesOnExpiry)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.Unknown,
            Holds = Anything, Reason = AuthorityNoArbiter() },
        new("16", StayPassive, AuthorityPassiveWithoutArbiter)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.Unknown, Holds = Nothing,
            Reason = AuthorityNoArbiter() },

        new("17 veto", ReleaseNow, AuthorityIsolatedReleases)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Ping = PingEvidence.Lost, Holds = Anything, Mode = UnprotectedMode.Veto, Reason = AuthorityNoPingNode() },
        new("17 unreached", ReleaseNow, AuthorityUnreachedReleases)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Served = AddressEvidence.OnlyOnPeer, Holds = Exclusive, Reason = AuthorityUnreached() },
        new("17", KeepUnprotected, AuthorityIsolatedKeeps)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Ping = PingEvidence.Lost, Holds = Exclusive },
        new("18 veto", Wait, AuthorityIsolatedWaits)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Ping = PingEvidence.Lost, Holds = Nothing, Mode = UnprotectedMode.Veto, Reason = AuthorityNoPingNode() },
        new("18 served", LeaveAddresses, AuthorityLeavesAddresses)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Served = AddressEvidence.OnPeer },
        new("19", KeepUnprotected, AuthorityKeepsUnprotected)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Holds = Exclusive },
        new("20", TakeOverUnprotected, AuthorityTakesOverUnprotected)
        { Peer = Gone, Fencing = FencingEvidence.NotConfigured, Arbiter = ArbiterEvidence.NotConfigured,
            Holds = Standby },
    ];

    /// <exception cref="ArgumentException">No row matches: a field is not set to exactly one value.</exception>
    public static AuthorityRow Decide(in AuthorityInputs inputs)
    {
        foreach (var row in Rows)
        {
            if (row.Matches(inputs)) return row;
        }

        throw new ArgumentException($"no row of the authority table matches {inputs}", nameof(inputs));
    }
}
