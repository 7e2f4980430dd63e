using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Keeps the resets of clients that any node has reported, until the writer has recorded them.</summary>
internal sealed class ClientResets
{
    private const int MaxKept = 16;

    /// <summary>The new owner reports its tickles within this time after the old one has dropped the clients.</summary>
    private static readonly TimeSpan SameReset = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan Retention = TimeSpan.FromSeconds(20);

    private static readonly string[] Codes =
    [
        .. new[]
        {
            nameof(DrainMessages.DrainExpired), nameof(DrainMessages.DrainAborted),
            nameof(DrainMessages.DrainUnavailable), nameof(ClientResetMessages.ConnectionsReset),
            nameof(ClientResetMessages.ConnectionResetBlocked), nameof(ForwardingMessages.ForwardingEnded),
        }.Select(Message.CodeOf),
    ];

    private readonly List<IncidentProblem> recent = [];

    public static bool IsReset(IncidentProblem entry) =>
        entry.Problem.Is(nameof(IncidentMessages.IncidentClientsReset))
        || entry.Problem.Is(nameof(IncidentMessages.IncidentDrainInterrupted));

    public static bool AreSame(IncidentProblem one, IncidentProblem other) =>
        one.Problem.Id == other.Problem.Id && (one.StartedAt - other.StartedAt).Duration() <= SameReset;

    /// <param name="followsPlannedMove">Whether the last transition was planned.</param>
    public void Observe(ClusterEvent happened, bool followsPlannedMove, DateTimeOffset now)
    {
        if (happened.Fact(Message.CodeKey) == Message.CodeOf(nameof(DrainMessages.DrainInterrupted)))
            Keep(happened.Node, IncidentMessages.IncidentDrainInterrupted(happened.Node), isPlanned: false, now);
        if (happened.Fact(Message.CodeKey) is not { } code || !Codes.Contains(code)
            || !int.TryParse(happened.Fact("connections"), CultureInfo.InvariantCulture, out var count)) return;
        var node = happened.Kind == EventKind.ClientsTold ? happened.Subject : happened.Node;
        var isPlanned = code == Message.CodeOf(nameof(DrainMessages.DrainExpired))
            || code == Message.CodeOf(nameof(ForwardingMessages.ForwardingEnded))
            || (followsPlannedMove && code != Message.CodeOf(nameof(DrainMessages.DrainAborted)));
        Keep(node, IncidentMessages.IncidentClientsReset(count, node), isPlanned, now);
    }

    /// <summary>Those whose outage has its incident by now. Every node keeps them, because the writer may change.
    /// </summary>
    public List<IncidentProblem> Due(DateTimeOffset now)
    {
        recent.RemoveAll(reset => (now - reset.StartedAt).Duration() > Retention);
        return recent.FindAll(reset => now - reset.StartedAt > IncidentRevision.Unconfirmed);
    }

    private void Keep(string node, Message message, bool isPlanned, DateTimeOffset now)
    {
        if (recent.Count == MaxKept) recent.RemoveAt(0);
        recent.Add(new(Problems.Warning(node, message).On(node) with { IsPlanned = isPlanned }, now, now));
    }
}
