using Ha.Core.Policy.Model;

namespace Ha.Core.Model.Safety;

/// <summary>What a partition without quorum does under a no-quorum-policy.</summary>
public enum NoQuorumDemand
{
    /// <summary>Stop everything that needs quorum.</summary>
    StopAll = 0,

    /// <summary>Keep what runs; start and recover nothing.</summary>
    Freeze = 1,

    /// <summary>Act as if there were quorum.</summary>
    GoOn = 2,

    /// <summary>No longer pet the watchdog: every node of the partition resets itself.</summary>
    FenceSelf = 3,
}

/// <summary>
/// What a no-quorum-policy means in time (S1c of docs/simulation.md): by when the side without quorum is quiet (T_nq),
/// and when the side with quorum may recover what ran there.
/// </summary>
/// <param name="Demand">What the side without quorum does.</param>
/// <param name="QuietWithin">
/// T_nq, counted from the last proof of authority; null when nothing bounds it.
/// </param>
/// <param name="RecoverAfter">
/// How long after the last packet of a lost node its resources may be recovered without fencing it; null when only
/// fencing allows it, zero when nothing is waited for.
/// </param>
/// <param name="Description">The same as a part of the guarantee.</param>
public sealed record NoQuorum(
    NoQuorumDemand Demand, TimeSpan? QuietWithin, TimeSpan? RecoverAfter, Message Description)
{
    /// <summary>The meaning of a policy.</summary>
    /// <param name="policy">The policy.</param>
    /// <param name="safety">Watchdog and authority; checked by <see cref="SelfFencing.Check"/>.</param>
    /// <param name="deadtime">Silence after which a node is lost.</param>
    public static NoQuorum Of(NoQuorumPolicy policy, SafetySettings safety, TimeSpan deadtime)
    {
        TimeSpan? quiet = safety.Watchdog is null
            ? null : SelfFencing.GoneWithin(safety.AuthorityValidity, safety.Watchdog);
        TimeSpan? recover = safety.Watchdog is null ? null : SelfFencing.TakeoverDelayOf(safety, deadtime);
        return policy switch
        {
            NoQuorumPolicy.Stop => new(NoQuorumDemand.StopAll, quiet, recover, quiet is { } bound
                ? GuaranteeMessages.GuaranteeStopEnforced(bound, recover!.Value)
                : GuaranteeMessages.GuaranteeStopUnenforced()),
            NoQuorumPolicy.Freeze => new(NoQuorumDemand.Freeze, null, null, GuaranteeMessages.GuaranteeFreeze()),
            NoQuorumPolicy.Ignore => new(NoQuorumDemand.GoOn, null, TimeSpan.Zero, GuaranteeMessages.GuaranteeIgnore()),
            NoQuorumPolicy.Fence when quiet is { } bound => new(NoQuorumDemand.FenceSelf, quiet, recover,
                GuaranteeMessages.GuaranteeSelfFence(bound, recover!.Value)),
            // Without a watchdog a node cannot fence itself; it can only stop its resources.
            NoQuorumPolicy.Fence => new(NoQuorumDemand.StopAll, null, null,
                GuaranteeMessages.GuaranteeSelfFenceWithoutWatchdog()),
        };
    }
}
