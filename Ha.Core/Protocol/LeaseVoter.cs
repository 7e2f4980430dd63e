namespace Ha.Core.Protocol;

/// <summary>
/// The votes of one node, or of the witness (docs/internals/partition-handling.md#lease-by-majority). A voter needs no
/// disk: after a start it grants nothing for one promise, and it lets a successor take only an offer that it knows.
/// </summary>
public sealed class LeaseVoter(MonotonicTime startedAt)
{
    private const int MaxOwners = 2 * MembershipView.MaxNodes;

    /// <summary>A node that is restored from a snapshot continues with lower serials.</summary>
    private static readonly TimeSpan SerialMemory = TimeSpan.FromMinutes(1);

    private readonly Dictionary<uint, Lease> leases = [];

    /// <param name="context">See <see cref="LeaseMessage.Context"/>.</param>
    /// <returns>The response; null for a request that is repeated or overtaken.</returns>
    public LeaseMessage? Vote(in LeaseMessage request, ulong context, MonotonicTime now)
    {
        if (request.IsResponse) return null;
        if (!leases.TryGetValue(request.Owner, out var lease))
        {
            if (leases.Count == MaxOwners) return null;
            leases.Add(request.Owner, lease = new());
        }

        var isOwner = request.Requester == request.Owner;
        if (isOwner)
        {
            if (request.Serial <= lease.OwnerSerial && now < lease.OwnerAskedAt + SerialMemory) return null;
            (lease.OwnerSerial, lease.OwnerAskedAt) = (request.Serial, now);
        }
        else if (request.Requester == lease.Successor)
        {
            if (request.Serial <= lease.SuccessorSerial) return null;
            lease.SuccessorSerial = request.Serial;
        }

        var isGranted = now >= startedAt + request.Times.Promise && request.Verb switch
        {
            LeaseVerb.Hold => isOwner && request.Context == context && TryHold(lease, request, now),
            LeaseVerb.Withdraw => isOwner && TryWithdraw(lease, now),
            LeaseVerb.Take => TryTake(lease, request, now),
            _ => true,
        };
        return request with
        {
            Verb = isGranted ? LeaseVerb.Granted : LeaseVerb.Refused, Context = context, Addresses = 0,
        };
    }

    // An owner whose clock has stopped believes that its offer still stands.
    private static bool TryHold(Lease lease, in LeaseMessage request, MonotonicTime now)
    {
        if (lease.IsTaken && (now < lease.Until || lease.Offer == request.Offer)) return false;
        if (lease.Offer != request.Offer) lease.SuccessorSerial = 0;
        (lease.Offer, lease.Successor, lease.IsTaken) = (request.Offer, request.Successor, false);
        lease.Until = now + request.Times.Promise;
        return true;
    }

    private static bool TryWithdraw(Lease lease, MonotonicTime now)
    {
        if (lease.IsTaken && now < lease.Until) return false;
        (lease.Offer, lease.IsTaken) = (0, false);
        return true;
    }

    private static bool TryTake(Lease lease, in LeaseMessage request, MonotonicTime now)
    {
        if (lease.Offer == 0 || lease.Offer != request.Offer || lease.Successor != request.Requester
            || (!lease.IsTaken && now < lease.Until)) return false;
        (lease.IsTaken, lease.Until) = (true, now + request.Times.Promise);
        return true;
    }

    private sealed class Lease
    {
        public ulong OwnerSerial { get; set; }

        public MonotonicTime OwnerAskedAt { get; set; }

        public ulong SuccessorSerial { get; set; }

        /// <summary>0 while the owner may serve without a gate.</summary>
        public ulong Offer { get; set; }

        public uint Successor { get; set; }

        /// <summary>Whether the last promise was given to the successor.</summary>
        public bool IsTaken { get; set; }

        public MonotonicTime Until { get; set; }
    }
}
