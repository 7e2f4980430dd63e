using Ha.Lab.Troubles;

namespace Ha.Packages.Tests.Reachability;

/// <summary>One cell of the matrix of a cluster.</summary>
/// <param name="AtBoot">The victim loses power, and boots with the fault.</param>
internal sealed record ReachabilityCase(HostFault Fault, bool StrikesOwner, bool AtBoot = false)
{
    private static readonly IReadOnlyList<ReachabilityCase> All =
    [
        .. from strikesOwner in (bool[])[false, true]
           from fault in HostFault.Firewalls.Concat(HostFault.Changes)
           from atBoot in (bool[])[false, true]
           where !atBoot || HostFault.Changes.Contains(fault)
           select new ReachabilityCase(fault, strikesOwner, atBoot),
    ];

    /// <summary>Each case comes once before any comes twice.</summary>
    internal static IEnumerable<ReachabilityCase> Draw(ClusterShape cluster, ulong seed, int count) =>
        Enumerable.Range(0, count).Select(index => Trouble.Deal(All, seed, (ulong)cluster, index));

    /// <summary>Whether the owner can and may go on. Of three nodes, one without heartbeats has no quorum.</summary>
    internal bool LeavesOwnerServing(ClusterShape cluster) => !StrikesOwner
        || (!AtBoot && Fault.SparesClients && (cluster != ClusterShape.Three || Fault.Heartbeats == Heartbeats.Pass));

    public override string ToString() =>
        $"{(StrikesOwner ? "owner" : "standby")}: {Fault.Name}{(AtBoot ? ", at boot" : "")}";
}
