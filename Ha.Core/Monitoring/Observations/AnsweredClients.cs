namespace Ha.Core.Monitoring.Observations;

/// <summary>
/// Remembers when the local node has answered the handshakes of other hosts. Clients come and go too often for the log,
/// so a period is appended only if it refutes a peer that could not reach this node.
/// </summary>
internal sealed class AnsweredClients(ObservationLog log)
{
    private const int MaxPeriods = 64;

    private readonly Dictionary<string, List<Period>> answered = [];

    /// <param name="period">Replaces the last one if it has the same start. A shorter one corrects the log.</param>
    public void Note(string subject, string localNode, Period period)
    {
        if (log.Find(subject)!.Periods(RunKind.Served, localNode)
            .Any(known => known.From == period.From && known.To > period.To))
            log.Put(subject, new(RunKind.Served, localNode, period.From, period.To));
        if (!answered.TryGetValue(subject, out var periods)) answered[subject] = periods = [];
        if (periods is [.., var last] && last.From == period.From) periods.RemoveAt(periods.Count - 1);
        // The one that follows its predecessor most closely adds the least.
        if (periods.Count == MaxPeriods)
            periods.RemoveAt(Enumerable.Range(1, MaxPeriods - 1).MinBy(at => periods[at].To - periods[at - 1].To));
        periods.Add(period);
    }

    /// <summary>In order. Each can contain pauses, which are shorter than a blip.</summary>
    public List<Period> Of(string subject) => answered.GetValueOrDefault(subject, []);

    /// <returns>Whether a period has been appended.</returns>
    public bool Refute(string localNode)
    {
        var hasRefuted = false;
        foreach (var track in log.Others.Where(track => answered.ContainsKey(track.Subject)).ToList())
        {
            foreach (var run in track.Runs.Where(run =>
                run.Kind is RunKind.Failed or RunKind.Replaced && run.On == localNode))
            {
                hasRefuted |= Refute(track.Subject, localNode, Period.Of(run.From, run.To));
            }
        }

        return hasRefuted;
    }

    /// <param name="failure">When a peer has not reached this node.</param>
    public bool Refute(string subject, string localNode, Period failure)
    {
        var doubted = failure with { From = failure.From + Timeline.Blip };
        if (doubted.From >= doubted.To || log.Find(subject) is not { } own || own.CompleteFrom > doubted.To
            || own.Periods(RunKind.Served, localNode).Any(doubted.Meets)) return false;
        // Clients that were answered only at first do not refute the failure, but it has begun after them.
        var proof = Of(subject).Find(doubted.Meets);
        if (proof == default) proof = Of(subject).FindLast(one => failure.From < one.To && one.To < doubted.From);
        if (proof == default || own.Periods(RunKind.Served, localNode).Contains(proof)) return false;
        log.Put(subject, new(RunKind.Served, localNode, proof.From, proof.To));
        return true;
    }
}
