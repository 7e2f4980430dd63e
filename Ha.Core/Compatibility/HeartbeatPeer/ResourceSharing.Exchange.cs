namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// How groups move while both nodes live (docs/wire-format.md): the giver offers, the taker accepts, the giver stops
/// them and says so, the taker starts them and says so. Takeover is a demand for an offer.
/// </summary>
internal sealed partial class ResourceSharing
{
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ScriptTimeout = TimeSpan.FromSeconds(150);

    private Exchange? exchange;
    private ExchangeEnd? ended;
    private bool isToFailBack;
    private MonotonicTime nextFailBack;

    private enum Step
    {
        /// <summary>This node has asked the peer to give up.</summary>
        Demanded,

        /// <summary>This node has offered.</summary>
        Offered,

        /// <summary>The peer has accepted: groups are being stopped here.</summary>
        Stopping,

        /// <summary>They are stopped here; the peer starts them.</summary>
        Given,

        /// <summary>This node has accepted: the peer stops them.</summary>
        Accepted,

        /// <summary>The peer has stopped them: they are being started here.</summary>
        Starting,
    }

    /// <summary>Whether an operator's wish is being carried out.</summary>
    public bool IsUnderWay(string operation) => exchange?.Operation == operation || ended?.Operation == operation;

    private bool IsToFailBack => isToFailBack && seen is { FailsBack: true, MayTake: true } && IsAtRest
        && Ours.HasFlag(HeldSets.Foreign);

    /// <summary>Gives groups to the peer. Only when <see cref="IsAtRest"/>.</summary>
    /// <param name="sets">As seen from this node.</param>
    /// <param name="operation">Of the operator; null when it is nobody's wish.</param>
    public void Give(HeldSets sets, string? operation)
    {
        Begin(Step.Offered, sets, operation, ResponseTimeout);
        Say(new(ResourceMessageKind.Offers, sets));
    }

    /// <summary>Takes groups from the peer. Only when <see cref="IsAtRest"/>.</summary>
    /// <param name="sets">As seen from this node.</param>
    /// <param name="operation">Of the operator; null when it is nobody's wish.</param>
    public void Take(HeldSets sets, string? operation)
    {
        Begin(Step.Demanded, sets, operation, ResponseTimeout);
        Say(new(ResourceMessageKind.Demands, sets));
    }

    /// <summary>An operator's wish that has come to its end.</summary>
    public bool TryTakeEnd([System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out ExchangeEnd? end)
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

    private void HearExchange(in ResourceMessage message)
    {
        // As the giver names them; the giver is the peer but for what this node has offered.
        var sets = message.Sets.FromTheOtherSide();
        switch (message.Kind)
        {
            case ResourceMessageKind.Demands when IsAtRest && seen.MayTake:
                Give(sets, operation: null);
                break;
            case ResourceMessageKind.Offers when phase == Phase.Settled && seen.MayTake
                && exchange is null or { Step: Step.Demanded or Step.Offered or Step.Accepted }:
                // Where both offer, neither would accept: this node lets its own wish go.
                var asked = exchange is { Step: not Step.Offered } demand ? demand.Operation : null;
                if (exchange is { Step: Step.Offered }) EndExchange(HandoverMessages.HandoverCollided(peer));
                reported.IsStable = false;
                Begin(Step.Accepted, sets, asked, ScriptTimeout);
                Say(new(ResourceMessageKind.Accepts, message.Sets));
                break;
            case ResourceMessageKind.Accepts when exchange is { Step: Step.Offered } offer:
                Hold(Ours & ~offer.Sets, Theirs);
                Begin(Step.Stopping, offer.Sets, offer.Operation, ScriptTimeout);
                Say(Statement with { IsStable = false, IsStandby = true });
                break;
            case ResourceMessageKind.Done when exchange is { Step: Step.Accepted } accepted:
                Hold(Ours | accepted.Sets, Theirs & ~accepted.Sets);
                Begin(Step.Starting, accepted.Sets, accepted.Operation, ScriptTimeout);
                break;
            case ResourceMessageKind.Done when exchange is { Step: Step.Given }:
                EndExchange(problem: null);
                Say(Statement);
                break;
        }
    }

    // Whoever has taken what it was given says so twice, in either order.
    private void HearRest()
    {
        if (exchange is not { Step: Step.Given } open || (Theirs & open.Sets) != open.Sets) return;
        EndExchange(problem: null);
        Say(Statement);
    }

    private void AdvanceExchange()
    {
        if (exchange is not { } open) return;
        if (open.Step == Step.Stopping && (seen.Running & open.Sets) == HeldSets.None)
        {
            Begin(Step.Given, open.Sets, open.Operation, ScriptTimeout);
            Say(new(ResourceMessageKind.Done, open.Sets));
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
                Say(Statement);
                break;
            case Step.Stopping:
                // It does not stop here: nobody else may start it.
                Hold(Ours | open.Sets, Theirs & ~open.Sets);
                EndExchange(HandoverMessages.HandoverStopFailed(Describe(open.Sets)));
                Say(Statement);
                break;
            case Step.Starting:
                EndTaking(open, HandoverMessages.HandoverStartFailed(Describe(open.Sets)));
                break;
        }
    }

    private void EndTaking(Exchange open, Message? problem)
    {
        EndExchange(problem);
        Say(new(ResourceMessageKind.Done, open.Sets.FromTheOtherSide()));
        Say(Statement);
    }

    private void EndExchange(Message? problem)
    {
        if (exchange is not { } open) return;
        if (open.Operation is { } operation) ended = new ExchangeEnd(operation, problem?.Text);
        else if (problem is not null) Note(HandoverMessages.HandoverAborted(Describe(open.Sets), problem));
        if (problem is null && open.Sets.HasFlag(HeldSets.Foreign)) isToFailBack = false;
        exchange = null;
        nextFailBack = seen.Now + QuestionPause;
        Version++;
    }

    // Only what was taken over without the peer returns by itself, as with Heartbeat.
    private void FailBack()
    {
        if (!IsToFailBack || seen.Now < nextFailBack) return;
        Give(HeldSets.Foreign, operation: null);
    }

    private sealed record Exchange(Step Step, HeldSets Sets, string? Operation, MonotonicTime Until);
}
