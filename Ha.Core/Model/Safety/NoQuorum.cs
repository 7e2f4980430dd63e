namespace Ha.Core.Model.Safety;

public enum NoQuorumDemand
{
    /// <summary>Stop everything that needs quorum.</summary>
    StopAll = 0,

    /// <summary>Keep what runs; start and recover nothing.</summary>
    Freeze = 1,

    /// <summary>Act as if there were quorum.</summary>
    GoOn = 2,

    /// <summary>Stop feeding the watchdog, so every node of the partition resets itself.</summary>
    FenceSelf = 3,
}

/// <summary>
/// The timing of a no-quorum-policy (S1c of docs/internals/simulation-testing.md): when the partition without quorum
/// has stopped (T_nq), and when the partition with quorum may recover its resources.
/// </summary>
/// <param name="QuietWithin">
/// T_nq, counted from the last proof of authority; null when nothing bounds it.
/// </param>
/// <param name="RecoverAfter">Time from a lost node's last packet until its resources may be recovered without fencing;
/// null if only fencing makes that safe.</param>
public sealed record NoQuorum(
    NoQuorumDemand Demand, TimeSpan? QuietWithin, TimeSpan? RecoverAfter, Message Description)
{
    /// <param name="safety">Watchdog and authority; checked by <see cref="SelfFencing.Check"/>.</param>
    public static NoQuorum Of(NoQuorumPolicy policy, SafetySettings safety, TimeSpan deadtime)
    {
        TimeSpan? quiet = safety.Watchdog is null
            ? null : SelfFencing.GoneWithin(safety.AuthorityValidity, safety.Watchdog);
        TimeSpan? recover = safety.Watchdog is null ? null : SelfFencing.TakeoverDelayOf(safety, deadtime);
        var fences = !safety.Devices.IsEmpty;
        return policy switch
        {
            NoQuorumPolicy.Stop => new(NoQuorumDemand.StopAll, quiet, recover, quiet is { } bound
                ? GuaranteeMessages.GuaranteeStopEnforced(bound, recover!.Value)
                : GuaranteeMessages.GuaranteeStopUnenforced(fences)),
            NoQuorumPolicy.Freeze => new(NoQuorumDemand.Freeze, null, null, GuaranteeMessages.GuaranteeFreeze(fences)),
            NoQuorumPolicy.Ignore => new(NoQuorumDemand.GoOn, null, TimeSpan.Zero, GuaranteeMessages.GuaranteeIgnore()),
            NoQuorumPolicy.Fence when quiet is { } bound => new(NoQuorumDemand.FenceSelf, quiet, recover,
                GuaranteeMessages.GuaranteeSelfFence(bound, recover!.Value)),
            // Without a watchdog a node cannot fence itself; it can only stop its resources.
            NoQuorumPolicy.Fence => new(NoQuorumDemand.StopAll, null, null,
                GuaranteeMessages.GuaranteeSelfFenceWithoutWatchdog(fences)),
        };
    }
}
