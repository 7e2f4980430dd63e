using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Safety.Arbiter;

/// <summary>A cluster's record at the arbiter. Each write but a claim has a new mark, so none are equal.</summary>
internal sealed record GrantRecord
{
    /// <summary>Increases when the arbiter has lost the record.</summary>
    public required long Epoch { get; init; }

    /// <summary>Grows with each change of holder.</summary>
    public required long Revision { get; init; }

    /// <summary>The node that may act; null: none.</summary>
    public string? Holder { get; init; }

    /// <summary>Distinguishes machines with the holder's name.</summary>
    public string? Machine { get; init; }

    /// <summary>No other node gets the grant until this time has passed without a write.</summary>
    public required long LeaseMs { get; init; }

    public required string Mark { get; init; }

    /// <summary>Null unless an isolated holder offers the grant; then whether its peer has claimed it.</summary>
    public bool? Claimed { get; init; }
}

/// <summary>The decision derived from a record.</summary>
/// <param name="Grant">The reply; valid only if <paramref name="Write"/>, when present, succeeds.</param>
/// <param name="Write">The replacement record; null to keep the current one.</param>
/// <param name="FreeAt">When this node may take the grant, unless the record changes.</param>
internal readonly record struct GrantStep(ArbiterGrant Grant, GrantRecord? Write, MonotonicTime FreeAt);

/// <summary>
/// The rules of the grant. The arbiter only stores the record and serializes writes. Time is measured locally: the
/// holder counts from before it sent its last renewal, other nodes from when they saw it, so the lease expires for the
/// holder first. A stall, leader change or wrong clock at the arbiter cannot shorten a lease.
/// </summary>
/// <param name="generation">A unique id of this process, used in marks.</param>
internal sealed class GrantRegister(ArbiterSettings settings, string generation)
{
    private (long Epoch, long Revision) seen = (settings.SeenEpoch, settings.SeenRevision);
    private string mark = "";
    private MonotonicTime unchangedSince;
    private long writes;

    /// <param name="now">Taken after the record was read.</param>
    /// <param name="unixSeconds">Wall-clock time, which makes a new epoch likely to exceed earlier ones.</param>
    public GrantStep Decide(
        GrantRecord? found, ArbiterVerb verb, MonotonicTime now, long unixSeconds, Uplink uplink = Uplink.Unknown)
    {
        if (found is null || (found.Epoch, found.Revision).CompareTo(seen) < 0)
        {
            // A node may still hold the lost grant, so none is issued until that lease has expired.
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
            var next = Next(
                found.Epoch, isMine ? found.Revision : found.Revision + 1, settings.Node, settings.LeaseMs, now);
            if (uplink == Uplink.Lost) next = next with { Claimed = isMine && found.Claimed == true };
            return new(ArbiterGrant.Mine, next, now);
        }

        // A claim keeps the mark, so it neither renews nor ends the holder's lease.
        if (verb == ArbiterVerb.Take && uplink == Uplink.Works && found.Claimed == false)
            return new(ArbiterGrant.Others, found with { Claimed = true }, freeAt);

        return new(found.Holder is not null && !isMine && now < freeAt ? ArbiterGrant.Others : ArbiterGrant.Unknown,
            null, freeAt);
    }

    /// <summary>Whether a record grants this node, so that it can be renewed without reading it again.</summary>
    public bool IsMine(GrantRecord? record) =>
        record is not null && record.Holder == settings.Node && record.Machine == settings.Machine;

    // If this write succeeds, no other came after the last read. Otherwise the next read finds another mark.
    private GrantRecord Next(long epoch, long revision, string? holder, long leaseMs, MonotonicTime now)
    {
        (mark, unchangedSince) = ($"{generation}.{++writes}", now);
        return new GrantRecord
        {
            Epoch = epoch, Revision = revision, Holder = holder, Machine = holder is null ? null : settings.Machine,
            LeaseMs = leaseMs, Mark = mark,
        };
    }
}
