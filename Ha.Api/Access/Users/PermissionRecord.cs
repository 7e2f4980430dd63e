using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>
/// The history of one permission of one user. A grant cancels only the revocations that its node knew, so a revocation
/// wins over every concurrent change, whatever the clocks show.
/// </summary>
/// <param name="GrantedAt">Stamp of the last grant; 0: never granted.</param>
/// <param name="AbsentAt">Stamp of the last <see cref="PeopleEntry"/> that lacked the permission.</param>
/// <param name="Revoked">Stamp of the last revocation on each node.</param>
/// <param name="Restored">The revocations that a grant has cancelled.</param>
internal sealed record PermissionRecord(long GrantedAt, long AbsentAt,
    ImmutableSortedDictionary<string, long> Revoked, ImmutableSortedDictionary<string, long> Restored)
{
    // No node's name has a space.
    private const string LimitKey = "limit by ";

    public static readonly PermissionRecord Never =
        new(0, 0, ImmutableSortedDictionary<string, long>.Empty, ImmutableSortedDictionary<string, long>.Empty);

    /// <summary>
    /// The content of each limit that is in force, by its key in <see cref="Revoked"/>. A limit is a revocation of
    /// <see cref="Right.Operate"/> that spares some services, so it wins over a concurrent grant.
    /// </summary>
    public ImmutableSortedDictionary<string, StampedLimit>? Limits { get; init; }

    // Only a greater stamp ends a limit. An equal one is a plain grant, which stored records can have.
    private IEnumerable<KeyValuePair<string, long>> LimitsInForce => Revoked.Where(revocation =>
        IsLimit(revocation) && Restored.GetValueOrDefault(revocation.Key) <= revocation.Value);

    public bool IsHeld() => GrantedAt > AbsentAt && Revoked.All(revocation =>
        IsLimit(revocation) || Restored.GetValueOrDefault(revocation.Key) >= revocation.Value);

    /// <summary>What all concurrent limits permit. One whose content has not arrived yet permits nothing.</summary>
    public ServiceLimit? Limit() => LimitsInForce
        .Select(revocation => Limits?.GetValueOrDefault(revocation.Key)?.Limit ?? ServiceLimit.Nothing)
        .Aggregate((ServiceLimit?)null, static (others, limit) => others?.Intersect(limit) ?? limit);

    public PermissionRecord Set(bool held, string node, long stamp) => held == IsHeld() ? this
        : held ? this with { GrantedAt = stamp, Restored = Restored.SetItems(Revoked.Where(one => !IsLimit(one))) }
        : this with { Revoked = Revoked.SetItem(node, stamp) };

    /// <summary>Replaces the limits that this node knows.</summary>
    public PermissionRecord WithLimit(ServiceLimit? limit, string node, long stamp)
    {
        if (limit == Limit()) return this;

        var (key, ended) = (LimitKey + node, LimitsInForce.Select(one => KeyValuePair.Create(one.Key, one.Value + 1)));
        var lifted = this with { Restored = Restored.SetItems(ended), Limits = null };
        return limit is null ? lifted : lifted with
        {
            Revoked = Revoked.SetItem(key, stamp),
            Limits = ImmutableSortedDictionary<string, StampedLimit>.Empty.Add(key, new(stamp, limit)),
        };
    }

    public PermissionRecord Merge(PermissionRecord other)
    {
        var merged = new PermissionRecord(Math.Max(GrantedAt, other.GrantedAt), Math.Max(AbsentAt, other.AbsentAt),
            Latest(Revoked, other.Revoked), Latest(Restored, other.Restored));
        var limits = new[] { Limits, other.Limits }.SelectMany(static known => known?.ToList() ?? [])
            .Where(entry => merged.LimitsInForce.Contains(new(entry.Key, entry.Value.Stamp)))
            .DistinctBy(static entry => entry.Key).ToImmutableSortedDictionary();
        return limits.IsEmpty ? merged : merged with { Limits = limits };
    }

    private static bool IsLimit(KeyValuePair<string, long> revocation) =>
        revocation.Key.StartsWith(LimitKey, StringComparison.Ordinal);

    private static ImmutableSortedDictionary<string, long> Latest(
        ImmutableSortedDictionary<string, long> own, ImmutableSortedDictionary<string, long> other) =>
        own.SetItems(other.Where(entry => entry.Value > own.GetValueOrDefault(entry.Key)));
}

/// <summary>A limit with the stamp of its revocation.</summary>
internal sealed record StampedLimit(long Stamp, ServiceLimit Limit);
