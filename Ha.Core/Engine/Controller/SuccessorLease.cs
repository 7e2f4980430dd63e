using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The successor's side of one owner's lease: when the renewals end it asks for the votes, and it keeps them until its
/// claims are confirmed or given up (docs/internals/partition-handling.md#lease-by-majority).
/// </summary>
internal sealed class SuccessorLease(EngineStep step, NodeTable nodes, RunningConfiguration running,
    LocalResourceSet local, LeaseChannel channel, Peer owner)
{
    /// <summary>The silence is also counted in timers, which a stall of this node delays.</summary>
    private const int SilentIntervals = 4;

    private readonly LeaseBallot ballot = new(step, nodes, channel);
    private readonly List<LocalResource> claims = [];
    private LeaseMessage offer;
    private string terms = "";
    private int intervals;
    private TimeSpan asked;
    private bool isClosed;

    public Peer Owner => owner;

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public MonotonicTime RenewedAt { get; private set; }

    /// <summary>Whether this node's own vote belongs to its claims.</summary>
    public bool HasClaims => claims.Count > 0;

    /// <summary>Whether a majority has just opened the gate, so that the offered addresses may be claimed.</summary>
    public bool HasWon => !HasClaims && ballot.IsOpen;

    public IEnumerable<LocalResource> Closed => isClosed ? claims : [];

    public MonotonicTime OpenUntil => ballot.OpenUntil;

    public LeaseMessage Request => ballot.Request;

    public IEnumerable<string> Offered => running.Active.EarlyTakeover.Select(offer.Addresses);

    private bool IsOfferValid => channel.HasGate && terms == running.Active.EarlyTakeover.Terms;

    /// <summary>This node has voted for a request of the owner, and so cannot vote for itself.</summary>
    public void NoteVote(in LeaseMessage request)
    {
        End();
        if (request.Verb != LeaseVerb.Hold || request.Successor != channel.LocalKey) return;
        (offer, terms, RenewedAt) = (request, running.Active.EarlyTakeover.Terms, step.At);
        (intervals, asked) = (0, TimeSpan.Zero);
        NextDeadline = step.At + offer.Times.Promise - (offer.Times.Interval * SilentIntervals);
    }

    public void Note(int voter, in LeaseMessage response)
    {
        if (NextDeadline == MonotonicTime.Never || !ballot.Note(voter, response) || HasClaims) return;
        // The voter's promise may end a moment after this node's.
        if (ballot.RefusedAt == step.At)
            NextDeadline = MonotonicTime.Min(NextDeadline, ballot.SentAt + (offer.Times.Interval / 4));
    }

    /// <summary>Follows <see cref="HasWon"/>.</summary>
    /// <param name="started">Empty if nothing could be claimed after all.</param>
    public void Hold(IEnumerable<LocalResource> started)
    {
        claims.AddRange(started);
        foreach (var claim in claims) LocalResourceSet.NoteGate(claim, isGated: true);
        NextDeadline = ballot.SentAt + offer.Times.Interval;
        if (!HasClaims) End();
    }

    public void Advance()
    {
        if (HasClaims) Follow();
        if (isClosed != (HasClaims && !ballot.IsOpen))
        {
            isClosed = !isClosed;
            step.RequestSnapshot();
        }

        if (step.At < NextDeadline) return;
        NextDeadline = step.At + offer.Times.Interval;
        if (HasClaims) Send(ballot.IsOpen || ballot.HasContact ? LeaseVerb.Take : LeaseVerb.Poll);
        else if (++intervals > SilentIntervals) Ask();
    }

    // After an interruption of this node's own network, the owner must get its chance first.
    private void Ask()
    {
        if (intervals > SilentIntervals + 1)
            asked += step.At - ballot.SentAt < offer.Times.Interval ? step.At - ballot.SentAt : offer.Times.Interval;
        if (asked >= offer.Times.Delay || !IsOfferValid)
        {
            End();
            return;
        }

        ballot.Addresses = [.. Offered.Select(local.Find).Where(static here => here is { MayRun: false })
            .Select(static here => here!.Definition.Vip!.Address)];
        Send(LeaseVerb.Take);
    }

    private void Follow()
    {
        var isLost = !ballot.IsOpen && ballot.RefusedAt >= ballot.OpenUntil;
        var isNeeded = false;
        foreach (var claim in claims)
        {
            if (isLost) local.GiveUpClaim(claim, step.Effects);
            // A confirmed claim keeps the owner's gate closed until the owner has stopped.
            isNeeded |= claim.Phase == ResourcePhase.Started
                ? nodes.IsMember(owner) && owner.Report?.Runs(claim.Definition.Id) == true : claim.MayRun;
        }

        if (!isNeeded) End();
    }

    private void End()
    {
        foreach (var claim in claims) LocalResourceSet.NoteGate(claim, isGated: false);
        claims.Clear();
        ballot.Abandon();
        ballot.Free();
        NextDeadline = MonotonicTime.Never;
    }

    private void Send(LeaseVerb verb) => ballot.Send(offer with { Verb = verb }, isClosed);
}
