namespace Ha.Core.Engine.Transport;

/// <summary>
/// Raises this node's events. Each goes into the local journal at once and to the peers with the next message, so that
/// all nodes have the same history.
/// </summary>
/// <remarks>
/// Call <see cref="MayRepeat"/> before an event that a remote host can cause at any rate. The engine calls
/// <see cref="Share"/> after it has sent actions and reports, because no node waits for an event.
/// </remarks>
internal sealed class EventLog(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender)
{
    private const int MaxComplaints = 256;
    private static readonly TimeSpan ComplaintPause = TimeSpan.FromSeconds(10);

    private readonly List<ClusterEvent> unshared = [];
    private readonly Dictionary<(EventKind Kind, string Subject), (MonotonicTime Next, long Count)> complaints = [];
    private long last;

    public bool AnyToShare => unshared.Count > 0 && !step.IsStalled;

    /// <param name="subject">Node, group, resource or link that it is about.</param>
    /// <param name="message">The entry of the catalog; its facts become the data of the event.</param>
    /// <param name="data">Data beside the facts of the message.</param>
    public void Emit(
        EventKind kind, EventSeverity severity, string subject, Message message, string? transition = null,
        ImmutableSortedDictionary<string, string>? data = null)
    {
        var happened = new ClusterEvent
        {
            Id = $"{nodes.LocalName}/{options.Generation}/{++last}",
            Node = nodes.LocalName,
            At = step.Now.Wall,
            MonotonicMicroseconds = step.At.Microseconds,
            Kind = kind,
            Severity = severity,
            Subject = subject,
            // The text may quote a process's output or a remote host.
            Sentence = OneLine.Of(message.Text),
            TransitionId = transition,
            Data = message.ToEventData(data),
        };
        step.Effects.Add(new AppendEvent(happened));
        step.RequestSnapshot();
        // The peers' incidents need the stall itself, which is sent when it has ended.
        if (!step.IsStalled || kind == EventKind.LoopStalled) unshared.Add(happened);
    }

    public void Warn(EventKind kind, string subject, Message message) =>
        Emit(kind, EventSeverity.Warning, subject, message);

    /// <summary>
    /// A sender of invalid packets must not be able to fill the journal: one event per kind and subject in ten
    /// seconds, with a count of those in between.
    /// </summary>
    /// <param name="more">The end of the message, with the number of suppressed events, if any.</param>
    public bool MayRepeat(EventKind kind, string subject, out Message more)
    {
        more = Message.None;
        if (complaints.Count > MaxComplaints) complaints.Clear();
        var (next, count) = complaints.GetValueOrDefault((kind, subject));
        if (step.At < next)
        {
            complaints[(kind, subject)] = (next, count + 1);
            return false;
        }

        complaints[(kind, subject)] = (step.At + ComplaintPause, 0);
        if (count > 0) more = CommonMessages.Repeated(count);
        return true;
    }

    /// <summary>Sends the new events to the peers.</summary>
    public void Share()
    {
        if (!AnyToShare) return;
        if (nodes.AnyListens())
        {
            foreach (var happened in unshared)
                sender.Send(ClusterMessageTypes.Event, happened, EngineJson.Default.ClusterEvent);
        }

        unshared.Clear();
    }
}
