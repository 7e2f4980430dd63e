namespace Ha.Agent.Monitoring.Probes;

/// <summary>Tries the ports of a virtual IP in turn on a peer that answers on at least one of them.</summary>
internal sealed class PortSweep
{
    /// <summary>More closed ports than these do not go into a report.</summary>
    public const int MaxClosed = 32;

    /// <summary>The probes in a row without an answer, including the one that is on its way.</summary>
    private readonly Dictionary<ushort, int> unanswered = [];

    private readonly Dictionary<ushort, bool> isOpen = [];
    private ushort[] ports = [];
    private int turn;

    /// <summary>Null until each port has a result, so that a port that is not listed is known to be open.</summary>
    public ImmutableArray<int>? Closed { get; private set; }

    /// <summary>Counts the last probe as a miss unless it was answered, and returns the port for the next.</summary>
    public ushort Next(ushort[] current)
    {
        if (!current.AsSpan().SequenceEqual(ports))
        {
            Restart();
            (ports, turn) = (current, 0);
        }
        else if (unanswered.GetValueOrDefault(ports[turn]) is 0 or ProbeSeries.MaxMisses)
        {
            if (unanswered.GetValueOrDefault(ports[turn]) > 0) Note(ports[turn], open: false);
            turn = (turn + 1) % ports.Length;
        }

        var port = ports[turn];
        unanswered[port] = Math.Min(unanswered.GetValueOrDefault(port) + 1, ProbeSeries.MaxMisses);
        return port;
    }

    public void NoteAnswer(ushort port)
    {
        if (Array.IndexOf(ports, port) < 0) return;
        unanswered[port] = 0;
        Note(port, open: true);
    }

    /// <summary>Withdraws the results, because the silence of a whole host says nothing about one port.</summary>
    public void Restart()
    {
        unanswered.Clear();
        isOpen.Clear();
        (ports, Closed) = ([], null);
    }

    private void Note(ushort port, bool open)
    {
        if (isOpen.TryGetValue(port, out var before) && before == open) return;
        isOpen[port] = open;
        ImmutableArray<int> closed =
            [.. isOpen.Where(static one => !one.Value).Select(static one => (int)one.Key).Order()];
        Closed = isOpen.Count < ports.Length || closed.Length > MaxClosed ? null : closed;
    }
}
