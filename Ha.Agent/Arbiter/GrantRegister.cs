namespace Ha.Agent.Arbiter;

/// <summary>What stands in etcd about one cluster. Each write has a mark of its own, so no two are equal.</summary>
internal sealed record GrantRecord
{
    /// <summary>Grows when etcd had lost what stood there.</summary>
    public required long Epoch { get; init; }

    /// <summary>Grows with each change of holder.</summary>
    public required long Revision { get; init; }

    /// <summary>The node that may act; null: none.</summary>
    public string? Holder { get; init; }

    /// <summary>Which machine of that name.</summary>
    public string? Machine { get; init; }

    /// <summary>Nobody else is granted before so many milliseconds have passed without another write.</summary>
    public required long LeaseMs { get; init; }

    /// <summary>Differs from that of every other write.</summary>
    public required string Mark { get; init; }
}

/// <summary>What follows from a record.</summary>
/// <param name="Grant">The answer; with <paramref name="Write"/> only if that takes the record's place.</param>
/// <param name="Write">What must take its place; null: it stays.</param>
/// <param name="FreeAt">When this node may take it, if nobody writes meanwhile.</param>
internal readonly record struct GrantStep(ArbiterGrant Grant, GrantRecord? Write, MonotonicTime FreeAt);

/// <summary>
/// The rules of the grant. etcd only keeps the record and lets one write after the other take its place; time is
/// measured here: a holder counts from before it sent its last renewal, another node from when it has seen it, so the
/// lease is over for the holder first. An etcd that stands still, changes its leader or has a wrong clock shortens
/// none.
/// </summary>
/// <param name="settings">Who asks, and for how long.</param>
/// <param name="life">Tells this process from all others, for marks.</param>
internal sealed class GrantRegister(ArbiterSettings settings, string life)
{
    private (long Epoch, long Revision) seen = (settings.SeenEpoch, settings.SeenRevision);
    private string mark = "";
    private MonotonicTime unchangedSince;
    private long writes;

    /// <summary>Decides from the record that was just read.</summary>
    /// <param name="found">The record; null: there is none.</param>
    /// <param name="verb">What this node wants.</param>
    /// <param name="now">Time after the reading.</param>
    /// <param name="unixSeconds">Calendar time: a new epoch is likely to be greater than an older one by it.</param>
    public GrantStep Decide(GrantRecord? found, ArbiterVerb verb, MonotonicTime now, long unixSeconds)
    {
        if (found is null || (found.Epoch, found.Revision).CompareTo(seen) < 0)
        {
            // Somebody may hold a grant that stood here before. Nobody gets one until that has run out.
            return new(ArbiterGrant.Unknown, verb == ArbiterVerb.Look ? null
                : Next(Math.Max(seen.Epoch + 1, unixSeconds), 0, null, settings.LeaseMs, now), MonotonicTime.Never);
        }

        seen = (found.Epoch, found.Revision);
        if (found.Mark != mark) (mark, unchangedSince) = (found.Mark, now);
        var freeAt = unchangedSince + TimeSpan.FromMilliseconds(found.LeaseMs);
        var isMine = IsMine(found);
        if (isMine && verb == ArbiterVerb.GiveBack)
            return new(ArbiterGrant.Unknown, Next(found.Epoch, found.Revision, null, 0, now), now);
        if (verb == ArbiterVerb.Take && (isMine || now >= freeAt))
        {
            return new(ArbiterGrant.Mine, Next(
                found.Epoch, isMine ? found.Revision : found.Revision + 1, settings.Node, settings.LeaseMs, now), now);
        }

        return new(found.Holder is not null && !isMine && now < freeAt ? ArbiterGrant.Others : ArbiterGrant.Unknown,
            null, freeAt);
    }

    /// <summary>Whether a record grants this node, so that it can be renewed without reading it again.</summary>
    public bool IsMine(GrantRecord? record) =>
        record is not null && record.Holder == settings.Node && record.Machine == settings.Machine;

    // If it takes its place, nobody has written since the record before it was read; else another mark is found.
    private GrantRecord Next(long epoch, long revision, string? holder, long leaseMs, MonotonicTime now)
    {
        (mark, unchangedSince) = ($"{life}.{++writes}", now);
        return new GrantRecord
        {
            Epoch = epoch, Revision = revision, Holder = holder, Machine = holder is null ? null : settings.Machine,
            LeaseMs = leaseMs, Mark = mark,
        };
    }
}
