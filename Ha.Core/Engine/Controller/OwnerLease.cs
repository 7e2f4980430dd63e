using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The owner's side of the lease by majority: it offers its addresses to one successor, and serves them behind a gate
/// until a majority has accepted the withdrawal of that offer (docs/internals/partition-handling.md#lease-by-majority).
/// </summary>
/// <remarks>A gate can only harm while no successor could win, so the offer stands only while one could.</remarks>
internal sealed class OwnerLease(EngineOptions options, EngineStep step, RunningConfiguration running,
    LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing, LeaseChannel channel)
{
    /// <summary>So many responses in a row make a voter reliable, and so many missing ones end that.</summary>
    private const int Proven = 4, MaxMisses = 3;

    private readonly NodeTable nodes = membership.Nodes;
    private readonly LeaseBallot ballot = new(step, membership.Nodes, channel);
    private readonly Voter[] voters = new Voter[options.Nodes.Length + 1];
    private readonly List<LocalResource> gated = [];
    private Phase phase;
    private LeaseMessage offer;
    private Peer? successor;
    private MonotonicTime closedAt = MonotonicTime.Never;
    private TimeSpan unanswered;

    private enum Phase
    {
        /// <summary>The previous agent may have left an offer, and its gate.</summary>
        Starting,
        Free,
        Holding,
        Polling,
        Withdrawing,

        /// <summary>Without an offer, the gate is closed while the others may have gone on without this node.</summary>
        Unheard,
    }

    /// <summary>Whether a former member may still accept clients.</summary>
    public required Func<bool> IsContested { private get; init; }

    /// <summary>Why this node offers none of its addresses.</summary>
    public EarlyObstacle Obstacle { get; private set; }

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public IEnumerable<LocalResource> Closed => closedAt == MonotonicTime.Never ? [] : gated;

    private EarlyTakeoverScope Scope => running.Active.EarlyTakeover;

    /// <summary>Whether this node's own lease governs the gate of an address.</summary>
    public bool Gates(LocalResource resource) => phase == Phase.Starting || gated.Contains(resource);

    public void Note(int index, in LeaseMessage response)
    {
        if (!ballot.Note(index, response)) return;
        unanswered = TimeSpan.Zero;
        if (response.Verb == LeaseVerb.Refused) voters[index].Streak = 0;
        if (response.Serial == ballot.Request.Serial) voters[index].Ready = response.Addresses;
    }

    /// <param name="mayOffer">False if something on this node rules an early takeover out.</param>
    public void Advance(bool mayOffer)
    {
        if (phase == Phase.Starting) Inherit();
        var held = HeldAddresses();
        var (before, wasClosedAt) = (phase, closedAt);
        if (offer.Offer != 0 && !ballot.IsOpen && closedAt == MonotonicTime.Never) Close();
        if (phase == Phase.Holding && ballot.HasContact && !(mayOffer && Stands(held))) phase = Phase.Withdrawing;
        if (phase == Phase.Polling && ballot.RespondedAt > closedAt) phase = Phase.Withdrawing;
        if (phase is Phase.Polling or Phase.Withdrawing && MayFree()) Free();
        var unheardAt = CloseWhileUnheard(held);
        if (phase == Phase.Free && mayOffer && channel.HasGate) TryOffer(held);
        if (closedAt != wasClosedAt) step.RequestSnapshot();

        var isActive = phase != Phase.Free || (held != 0 && mayOffer);
        if (isActive && (step.At >= ballot.SentAt + Pace() || (phase != before && phase != Phase.Free))) Send();
        NextDeadline = MonotonicTime.Min(unheardAt, isActive ? ballot.SentAt + Pace() : MonotonicTime.Never);
        if (ballot.IsOpen) NextDeadline = MonotonicTime.Min(NextDeadline, ballot.OpenUntil);
        if (!isActive) Array.Clear(voters);
        // By then every peer has declared this node dead, and the gate has nothing left to bridge.
        var isCovered = offer.Offer != 0 && successor!.IsAlive
            && step.At < ballot.OpenUntil + options.Deadtime + options.Keepalive;
        foreach (var resource in gated) LocalResourceSet.NoteGate(resource, isCovered);
        Report(held == 0 || !mayOffer || phase == Phase.Holding ? EarlyObstacle.None
            : phase == Phase.Free && !channel.HasGate ? EarlyObstacle.NoGate
            : CountReliable() <= channel.Needed ? EarlyObstacle.SlowVoter : EarlyObstacle.NoSuccessor);
    }

    /// <returns>When the gate must close unless the peers echo a heartbeat.</returns>
    private MonotonicTime CloseWhileUnheard(ushort held)
    {
        var isUngated = phase == Phase.Free && held != 0 && channel.HasGate;
        if (!isUngated && phase != Phase.Unheard) return MonotonicTime.Never;
        var closesAt = FindUnheardAt();
        if (phase == Phase.Unheard && (!AnyMayRun() || IsConfirmed()))
        {
            Free();
        }
        else if (phase == Phase.Free && step.At >= closesAt)
        {
            (phase, closedAt) = (Phase.Unheard, step.At);
            Gate(held);
        }

        return phase == Phase.Free && step.At < closesAt ? closesAt : MonotonicTime.Never;
    }

    private MonotonicTime FindUnheardAt() =>
        fencing.FindReplaceableAt() is var at && at == MonotonicTime.Never ? at : at - offer.Times.Interval;

    private void Inherit()
    {
        phase = Scope.Lease is null ? Phase.Free : Phase.Withdrawing;
        offer = new() { Owner = channel.LocalKey, Times = Scope.Lease ?? default };
        if (phase == Phase.Withdrawing) Gate(ushort.MaxValue);
    }

    private void Gate(ushort addresses)
    {
        gated.AddRange(Scope.Select(addresses).Select(local.Find).OfType<LocalResource>());
        ballot.Addresses = [.. gated.Select(static resource => resource.Definition.Vip!.Address)];
    }

    private ushort HeldAddresses()
    {
        var held = 0;
        for (var i = 0; Scope.Lease is not null && i < Scope.Addresses.Length; i++)
        {
            // The gate of an address that has just been taken over still belongs to its former owner's lease.
            if (local.Find(Scope.Addresses[i]) is { Phase: ResourcePhase.Started, IsUnmanaged: false } resource
                && (!resource.IsGated || gated.Contains(resource))) held |= 1 << i;
        }

        return (ushort)held;
    }

    private void TryOffer(ushort held)
    {
        if (CountReliable() <= channel.Needed) return;
        foreach (var peer in nodes.Peers)
        {
            if (Takeable(peer, held) is not (> 0 and var addresses)) continue;
            (phase, successor) = (Phase.Holding, peer);
            offer = new()
            {
                Owner = channel.LocalKey, Successor = channel.KeyOf(peer), Offer = channel.NextSerial(),
                Context = channel.Context, Times = Scope.Lease!.Value, Addresses = addresses,
            };
            Gate(addresses);
            return;
        }
    }

    private bool Stands(ushort held) => channel.HasGate && offer.Context == channel.Context
        && ballot.RefusedAt < ballot.SentAt && CountReliable() > channel.Needed
        && Takeable(successor!, held) == offer.Addresses;

    private ushort Takeable(Peer peer, ushort held) =>
        (ushort)(voters[peer.Index].Streak >= Proven && nodes.IsMember(peer) ? voters[peer.Index].Ready & held : 0);

    private int CountReliable()
    {
        var count = 0;
        foreach (var voter in voters) count += voter.Streak >= Proven ? 1 : 0;
        return count;
    }

    // A host that has just stalled is likely to stall again.
    private void Close()
    {
        (phase, closedAt) = (phase == Phase.Holding ? Phase.Polling : phase, step.At);
        Array.Clear(voters);
    }

    // An operator may have declared the voters off that never respond.
    private bool MayFree() => ballot is { Request.Verb: LeaseVerb.Withdraw, HasMajority: true }
        ? !MayBeReplaced() || IsConfirmed() : unanswered >= options.Deadtime * 3 && IsConfirmed();

    // After an ordinary failover, the successor no longer needs the votes. A restarted agent knows of no offer.
    private bool MayBeReplaced() => AnyMayRun() && (offer.Offer == 0 || (closedAt != MonotonicTime.Never
        && (fencing.HasAuthorityExpired || step.At - ballot.OpenUntil >= options.Deadtime / 2)));

    private bool IsConfirmed()
    {
        if (nodes.View is null || !fencing.HasQuorum || !nodes.HaveAllReports() || step.At >= FindUnheardAt())
            return false;
        return membership.Stalls.FindUnconfirmed() is null && fencing.WhyNothingMayStart() is null && !IsContested()
            && !gated.Exists(resource => resource.MayRun && IsServedElsewhere(resource));
    }

    private bool IsServedElsewhere(LocalResource resource) =>
        nodes.Peers.Any(peer => peer.IsAlive && peer.Report?.MayServe(resource.Definition.Id) == true);

    private bool AnyMayRun() => gated.Exists(static resource => resource.MayRun);

    private void Free()
    {
        ballot.Free();
        foreach (var resource in gated)
        {
            LocalResourceSet.NoteGate(resource, isGated: false);
            // The successor may have drawn the clients, and given up.
            if (closedAt != MonotonicTime.Never && resource is { Phase: ResourcePhase.Started, IsUnmanaged: false }
                && !IsServedElsewhere(resource)) local.AnnounceAgain(resource, step.Effects);
        }

        gated.Clear();
        (phase, closedAt, unanswered) = (Phase.Free, MonotonicTime.Never, TimeSpan.Zero);
        offer = new() { Owner = offer.Owner, Times = offer.Times };
    }

    private TimeSpan Pace() => AnyMayRun() ? offer.Times.Interval : (Scope.Lease ?? offer.Times).Delay;

    private void Send()
    {
        for (var index = 0; index < voters.Length; index++)
        {
            ref var voter = ref voters[index];
            voter.Misses = (ballot.Prompt & NodeTable.Bit(index)) != 0 ? 0 : Math.Min(voter.Misses + 1, MaxMisses);
            if (voter.Misses == 0) voter.Streak = Math.Min(voter.Streak + 1, Proven);
            else if (voter.Misses == MaxMisses || phase != Phase.Holding) voter.Streak = 0;
        }

        if (phase == Phase.Free) offer = offer with { Times = Scope.Lease ?? offer.Times };
        else unanswered += Pace();
        var verb = phase switch
        {
            Phase.Holding => LeaseVerb.Hold,
            Phase.Polling => LeaseVerb.Poll,
            _ => LeaseVerb.Withdraw,
        };
        ballot.Send(offer with { Verb = verb },
            isClosed: phase == Phase.Unheard || (offer.Offer != 0 && phase != Phase.Holding));
    }

    private void Report(EarlyObstacle found)
    {
        if (found == Obstacle) return;
        Obstacle = found;
        step.RequestReport();
        step.RequestSnapshot();
    }

    /// <param name="Ready">The addresses that it could take.</param>
    private record struct Voter(int Streak, int Misses, ushort Ready);
}
