using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Permits an early takeover where only one node may serve: with a witness, or with three or more nodes
/// (docs/internals/partition-handling.md#lease-by-majority). Each node is an owner, a voter and a possible successor.
/// </summary>
/// <remarks>The lease gives no authority. It only decides which node accepts new connections meanwhile.</remarks>
internal sealed class MajorityLease
{
    private const int UnchangedDelays = 4;

    private readonly EngineStep step;
    private readonly NodeTable nodes;
    private readonly LocalResourceSet local;
    private readonly RunningConfiguration running;
    private readonly ClusterMembership membership;
    private readonly ClusterFencing fencing;
    private readonly EarlyTakeover early;
    private readonly LeaseChannel channel;
    private readonly OwnerLease own;
    private readonly ImmutableArray<SuccessorLease> successions;
    private readonly (ushort Addresses, long Version, MonotonicTime At)[] readiness;
    private readonly MonotonicTime[] votedUntil;
    private MonotonicTime outstandingUntil = MonotonicTime.Never;
    private LeaseVoter? voter;
    private MonotonicTime restartsUntil = MonotonicTime.LongAgo;

    public MajorityLease(EngineOptions options, EngineStep step, RunningConfiguration running, MessageSender sender,
        LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing, EarlyTakeover early)
    {
        (this.step, nodes, this.local, this.running, this.early) = (step, membership.Nodes, local, running, early);
        (this.membership, this.fencing) = (membership, fencing);
        channel = new(options, step, nodes, running, sender);
        own = new(options, step, running, local, membership, fencing, channel)
        {
            IsContested = () => WhyNothingMayStart() is not null,
        };
        successions = [.. nodes.Peers.Select(peer => new SuccessorLease(step, nodes, running, local, channel, peer))];
        readiness = [.. nodes.Names.Select(static _ => ((ushort)0, 0L, MonotonicTime.LongAgo))];
        votedUntil = [.. nodes.Names.Select(static _ => MonotonicTime.LongAgo)];
    }

    public MonotonicTime NextDeadline
    {
        get
        {
            var next = MonotonicTime.Min(own.NextDeadline, outstandingUntil);
            foreach (var succession in successions) next = MonotonicTime.Min(next, succession.NextDeadline);
            return next;
        }
    }

    public EarlyObstacle Obstacle => outstandingUntil != MonotonicTime.Never ? EarlyObstacle.VoteOutstanding
        : running.Active.EarlyTakeover.Lease is not null && !nodes.Peers.Any(nodes.IsMember) ? EarlyObstacle.SlowVoter
        : own.Obstacle;

    /// <inheritdoc cref="EarlyTakeoverSnapshot.Closed"/>
    public ImmutableArray<string>? Closed =>
        own.Closed.Concat(successions.SelectMany(static one => one.Closed)).ToArray() is [_, ..] closed
            ? [.. closed.Select(static resource => resource.Definition.Id)] : null;

    private LeaseVoter Voter => voter ??= new(step.At);

    /// <summary>Null unless a node that has left the view may still accept clients.</summary>
    public string? WhyNothingMayStart()
    {
        var node = Obstacle == EarlyObstacle.VoteOutstanding ? nodes.LocalName : nodes.Peers.FirstOrDefault(peer =>
            nodes.IsMember(peer) && peer.Report?.EarlyObstacle == EarlyObstacle.VoteOutstanding)?.Name;
        return node is null ? null
            : EarlyTakeoverMessages.EarlyTakeoverObstacle(EarlyObstacle.VoteOutstanding, node, maxAddresses: 0).Text;
    }

    public void Note(GateChanged change) => channel.Gate = change.Times;

    /// <summary>The addresses must serve while no agent renews their gate.</summary>
    public void ExpectRestart() => restartsUntil = step.At + StallExpected.RestartWindow;

    public void Note(WitnessVoted vote)
    {
        if (Count(channel.Witness, vote.Response)) channel.WitnessContext = vote.Response.Context;
    }

    public void Receive(Peer from, in HeartbeatMessage packet)
    {
        if (!packet.TryGet(ClusterFields.Lease, out var bytes) || LeaseMessage.Read(bytes) is not { } message) return;
        if (message.IsResponse) Count(from.Index, message);
        else if (message.Requester == channel.KeyOf(from) && message.Owner != channel.LocalKey) Vote(from, message);
    }

    public void Advance()
    {
        voter ??= new(step.At);
        FindOutstandingVote();
        own.Advance(mayOffer: early.IsAllowed && step.At >= restartsUntil);
        foreach (var succession in successions)
        {
            fencing.ExtendForLease(succession.OpenUntil);
            if (succession.HasWon) Claim(succession);
            succession.Advance();
        }
    }

    private void FindOutstandingVote()
    {
        var until = MonotonicTime.Never;
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer)) continue;
            // An owner that the view has excluded stops when it learns that, or else when its authority ends.
            var end = MayStillServe(peer) ? membership.ViewInstalledAt + peer.Deadtime : default;
            end = MonotonicTime.Max(end, votedUntil[peer.Index]);
            if (step.At < end) until = MonotonicTime.Min(until, end);
        }

        if (until == outstandingUntil) return;
        outstandingUntil = until;
        step.RequestReport();
        step.RequestPlan();
    }

    // In a pair, the grant decides that.
    private bool MayStillServe(Peer peer) => !nodes.IsPair && peer is { IsAlive: true, Report: { } report }
        && running.Active.EarlyTakeover is { Lease: not null } scope && scope.Addresses.Any(report.Runs);

    private bool Count(int from, in LeaseMessage response)
    {
        if (response.Requester != channel.LocalKey) return false;
        if (response.Owner == channel.LocalKey) own.Note(from, response);
        foreach (var succession in successions)
        {
            if (response.Owner == channel.KeyOf(succession.Owner)) succession.Note(from, response);
        }

        return true;
    }

    private void Vote(Peer from, in LeaseMessage request)
    {
        var succession = successions[nodes.Peers.IndexOf(from)];
        var isOwner = request.Owner == request.Requester;
        // The coordinator of a view knows only the claims of its members.
        if (isOwner ? succession.HasClaims || succession.HasWon : !nodes.IsMember(from))
        {
            channel.Send(request with { Verb = LeaseVerb.Refused, Addresses = 0 }, from);
            return;
        }

        if (Voter.Vote(request, channel.Context, step.At) is not { } response) return;
        if (isOwner && response.Verb == LeaseVerb.Granted && request.Verb != LeaseVerb.Poll)
            succession.NoteVote(request);
        if (request.Verb == LeaseVerb.Take && response.Verb == LeaseVerb.Granted)
            votedUntil[from.Index] = step.At + request.Times.Promise;
        var isAsked = isOwner && request.Context == channel.Context && channel.HasGate;
        channel.Send(response with { Addresses = isAsked ? ReadyFor(from, request.Times) : default }, from);
    }

    // The answer takes a plan, so it is kept. Most changes have a new snapshot, but an obstacle may also just expire.
    private ushort ReadyFor(Peer owner, LeaseTimes times)
    {
        ref var known = ref readiness[owner.Index];
        var validity = known.Version == step.SnapshotVersion ? times.Delay * UnchangedDelays : times.Delay;
        if (!step.IsStalled && step.At >= known.At + validity)
            known = (FindReady(owner), step.SnapshotVersion, step.At);
        return known.Addresses;
    }

    private ushort FindReady(Peer owner) => (ushort)early.FindTakeable(owner)
        .SelectMany(static group => group.Resources).Where(vip => !own.Gates(local.Find(vip.Id)!))
        .Sum(vip => 1 << running.Active.EarlyTakeover.Addresses.IndexOf(vip.Id));

    private void Claim(SuccessorLease succession)
    {
        var offered = succession.Offered.Where(id => local.Find(id) is { } here && !own.Gates(here)).ToHashSet();
        var mayClaim = Voter.Vote(succession.Request, channel.Context, step.At) is { Verb: LeaseVerb.Granted };
        succession.Hold(mayClaim ? early.Begin(succession.Owner, step.At - succession.RenewedAt, offered) : []);
    }
}
