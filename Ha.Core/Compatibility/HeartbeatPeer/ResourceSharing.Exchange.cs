namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// Handover between two running nodes (docs/internals/wire-format.md): the owner offers, the peer accepts, the owner
/// stops the groups and confirms, the peer starts them and confirms. A takeover requests an offer.
/// </summary>
internal sealed partial class ResourceSharing
{
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ScriptTimeout = TimeSpan.FromSeconds(150);

    private Exchange? exchange;
    private HandoverResult? ended;
    private bool isToFailBack;
    private MonotonicTime nextFailBack;

    private enum Step
    {
        /// <summary>This node has requested an offer.</summary>
        Demanded,

        /// <summary>This node has offered.</summary>
        Offered,

        /// <summary>The peer has accepted: groups are being stopped here.</summary>
        Stopping,

        /// <summary>The groups are stopped here, and the peer is starting them.</summary>
        Given,

        /// <summary>This node has accepted, and the peer is stopping the groups.</summary>
        Accepted,

        /// <summary>The peer has stopped the groups, and this node is starting them.</summary>
        Starting,
    }

    /// <summary>Whether an operator's command is in progress.</summary>
    public bool IsInProgress(string operation) => exchange?.Operation == operation || ended?.Operation == operation;

    private bool IsToFailBack => isToFailBack && seen is { FailsBack: true, MayTake: true } && IsAtRest
        && Ours.HasFlag(HeldSets.Foreign);

    /// <summary>Gives groups to the peer. Only when <see cref="IsAtRest"/>.</summary>
    /// <param name="sets">As seen from this node.</param>
    /// <param name="operation">The id of the operator's command; null for an automatic handover.</param>
    public void Give(HeldSets sets, string? operation)
    {
        Begin(Step.Offered, sets, operation, ResponseTimeout);
        Send(new(ResourceMessageKind.Offers, sets));
    }

    /// <summary>Takes groups from the peer. Only when <see cref="IsAtRest"/>.</summary>
    /// <param name="sets">As seen from this node.</param>
    /// <param name="operation">The id of the operator's command; null for an automatic handover.</param>
    public void Take(HeldSets sets, string? operation)
    {
        Begin(Step.Demanded, sets, operation, ResponseTimeout);
        Send(new(ResourceMessageKind.Demands, sets));
    }

    /// <summary>Dequeues the result of an operator's command.</summary>
    public bool TryTakeResult([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out HandoverResult? end)
    {
        (end, ended) = (ended, null);
        return end is not null;
    }

    private void Begin(Step step, HeldSets sets, string? operation, TimeSpan limit)
    {
        exchange = new Exchange(step, sets, operation, seen.Now + limit);
        NextDeadline = MonotonicTime.Min(NextDeadline, exchange.Until);
        Version++;
    }

    private void ReceiveExchange(in ResourceMessage message)
    {
        // The sets are relative to the old owner, which is the peer unless this node made the offer.
        var sets = message.Sets.FromTheOtherSide();
        switch (message.Kind)
        {
            case ResourceMessageKind.Demands when IsAtRest && seen.MayTake:
                Give(sets, operation: null);
                break;
            case ResourceMessageKind.Offers when phase == Phase.Settled && seen.MayTake
                && exchange is null or { Step: Step.Demanded or Step.Offered or Step.Accepted }:
                // If both nodes offer, neither would accept, so this node withdraws its offer.
                var requested = exchange is { Step: not Step.Offered } demand ? demand.Operation : null;
                if (exchange is { Step: Step.Offered }) EndExchange(HandoverMessages.HandoverCollided(peer));
                reported.IsStable = false;
                Begin(Step.Accepted, sets, requested, ScriptTimeout);
                Send(new(ResourceMessageKind.Accepts, message.Sets));
                break;
            case ResourceMessageKind.Accepts when exchange is { Step: Step.Offered } offer:
                Hold(Ours & ~offer.Sets, Theirs);
                Begin(Step.Stopping, offer.Sets, offer.Operation, ScriptTimeout);
                Send(Statement with { IsStable = false, IsStandby = true });
                break;
            case ResourceMessageKind.Done when exchange is { Step: Step.Accepted } accepted:
                Hold(Ours | accepted.Sets, Theirs & ~accepted.Sets);
                Begin(Step.Starting, accepted.Sets, accepted.Operation, ScriptTimeout);
                break;
            case ResourceMessageKind.Done when exchange is { Step: Step.Given }:
                EndExchange(problem: null);
                Send(Statement);
                break;
        }
    }

    // The new owner confirms with two messages, in either order.
    private void OnPeerStable()
    {
        if (exchange is not { Step: Step.Given } open || (Theirs & open.Sets) != open.Sets) return;
        EndExchange(problem: null);
        Send(Statement);
    }

    private void AdvanceExchange()
    {
        if (exchange is not { } open) return;
        if (open.Step == Step.Stopping && (seen.Running & open.Sets) == HeldSets.None)
        {
            Begin(Step.Given, open.Sets, open.Operation, ScriptTimeout);
            Send(new(ResourceMessageKind.Done, open.Sets));
        }
        else if (open.Step == Step.Starting && (seen.Complete & open.Sets) == open.Sets)
        {
            EndTaking(open, problem: null);
        }
        else if (seen.Now >= open.Until)
        {
            HandleTimeout(open);
        }
    }

    private void HandleTimeout(Exchange open)
    {
        switch (open.Step)
        {
            case Step.Demanded or Step.Offered or Step.Given or Step.Accepted:
                EndExchange(HandoverMessages.HandoverTimedOut(peer));
                Send(Statement);
                break;
            case Step.Stopping:
                // The groups did not stop here, so the peer must not start them.
                Hold(Ours | open.Sets, Theirs & ~open.Sets);
                EndExchange(HandoverMessages.HandoverStopFailed(Describe(open.Sets)));
                Send(Statement);
                break;
            case Step.Starting:
                EndTaking(open, HandoverMessages.HandoverStartFailed(Describe(open.Sets)));
                break;
        }
    }

    private void EndTaking(Exchange open, Message? problem)
    {
        EndExchange(problem);
        Send(new(ResourceMessageKind.Done, open.Sets.FromTheOtherSide()));
        Send(Statement);
    }

    private void EndExchange(Message? problem)
    {
        if (exchange is not { } open) return;
        if (open.Operation is { } operation) ended = new HandoverResult(operation, problem?.Text);
        else if (problem is not null) Warn(HandoverMessages.HandoverAborted(Describe(open.Sets), problem));
        if (problem is null && open.Sets.HasFlag(HeldSets.Foreign)) isToFailBack = false;
        exchange = null;
        nextFailBack = seen.Now + RequestInterval;
        Version++;
    }

    // As in Heartbeat, only groups taken over in the peer's absence fail back automatically.
    private void FailBack()
    {
        if (!IsToFailBack || seen.Now < nextFailBack) return;
        Give(HeldSets.Foreign, operation: null);
    }

    private sealed record Exchange(Step Step, HeldSets Sets, string? Operation, MonotonicTime Until);
}
