namespace Ha.Core.Monitoring.Observations;

/// <summary>
/// Remembers when the local node has answered the handshakes of other hosts. Clients come and go too often for the log,
/// so a period is appended only if it refutes a peer that could not reach this node.
/// </summary>
internal sealed class AnsweredClients(ObservationLog log)
{
    private const int MaxPeriods = 64;

    /// <summary>A period can contain a pause of this length, because the node samples the handshakes.</summary>
    private static readonly TimeSpan MaxPause = 2 * Timeline.Blip;

    private readonly Dictionary<string, List<Period>> answered = [];

    /// <param name="period">Extends the last one if it has the same start.</param>
    public void Note(string subject, Period period)
    {
        if (!answered.TryGetValue(subject, out var periods)) answered[subject] = periods = [];
        if (periods is [.., var last] && last.From == period.From) periods.RemoveAt(periods.Count - 1);
        // The one that follows its predecessor most closely adds the least.
        if (periods.Count == MaxPeriods)
            periods.RemoveAt(Enumerable.Range(1, MaxPeriods - 1).MinBy(at => periods[at].To - periods[at - 1].To));
        periods.Add(period);
    }

    /// <returns>Whether a period has been appended.</returns>
    public bool Refute(string localNode)
    {
        var hasRefuted = false;
        foreach (var track in log.Others.Where(track => answered.ContainsKey(track.Subject)).ToList())
        {
            foreach (var run in track.Runs.Where(run => run.Kind == RunKind.Failed && run.On == localNode))
            {
                var doubted = Period.Of(run.From + MaxPause, run.To);
                if (doubted.From >= doubted.To || log.Find(track.Subject) is not { } own
                    || own.CompleteFrom > doubted.To
                    || own.Periods(RunKind.Served, localNode).Any(doubted.Meets)) continue;
                if (answered[track.Subject].Find(doubted.Meets) is var first && first == default) continue;
                log.Put(track.Subject, new(RunKind.Served, localNode, first.From, first.To));
                hasRefuted = true;
            }
        }

        return hasRefuted;
    }
}
