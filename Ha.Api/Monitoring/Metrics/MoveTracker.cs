using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>Groups transitions into moves: a replanned or follow-up transition continues the move before it.</summary>
internal sealed class MoveTracker
{
    private const int MaxTransitions = 64;

    // An abort can leave nothing to do, so a much later transition is not its replacement.
    public static readonly TimeSpan ReplanWindow = TimeSpan.FromSeconds(15);

    // Several, because events fetched from a peer arrive after newer ones.
    private readonly List<Transition> transitions = [];

    /// <summary>Records a started transition.</summary>
    /// <returns>The kind of move that it begins; none if it moves nothing or continues a move.</returns>
    public MoveKind Start(ClusterEvent started)
    {
        var previous = transitions.FindLast(each => each.IsContinuedBy(started));
        if (previous is not null) transitions.Remove(previous);
        var (before, move) = (previous?.Move ?? MoveKind.None, KindOf(started));
        // A failure that interrupts a switchover or failback is a move of its own, or alerts would miss it.
        var isNew = before == MoveKind.None || (move == MoveKind.Failover && before != MoveKind.Failover);
        transitions.Add(new Transition(started, isNew ? move : before));
        if (transitions.Count > MaxTransitions) transitions.RemoveAt(0);
        return isNew ? move : MoveKind.None;
    }

    /// <summary>Records a completed or aborted transition.</summary>
    public void End(ClusterEvent ended) => transitions
        .FindLast(each => each.Started.Node == ended.Node && each.Started.TransitionId == ended.TransitionId)
        ?.Ended = ended;

    private static MoveKind KindOf(ClusterEvent started) =>
        Enum.GetValues<MoveKind>().FirstOrDefault(kind => started.Fact("move") == Message.CodeOf(kind.ToString()));

    private sealed class Transition(ClusterEvent started, MoveKind move)
    {
        public ClusterEvent Started => started;

        public MoveKind Move => move;

        public ClusterEvent? Ended { get; set; }

        public bool IsContinuedBy(ClusterEvent next)
        {
            if (Ended is not { } ended) return false;
            var wasAborted = ended.Kind == EventKind.TransitionAborted;
            // A new coordinator has another clock, which may be behind.
            if (next.Node != ended.Node) return wasAborted && (next.At - ended.At).Duration() <= ReplanWindow;
            var gap = next.MonotonicMicroseconds - ended.MonotonicMicroseconds;
            return gap >= 0 && gap <= ReplanWindow.TotalMicroseconds
                && (wasAborted || next.Fact("cause") == Message.CodeOf(nameof(CauseKind.Replanned)));
        }
    }
}
