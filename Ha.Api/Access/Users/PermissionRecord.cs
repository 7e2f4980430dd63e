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
    public static readonly PermissionRecord Never =
        new(0, 0, ImmutableSortedDictionary<string, long>.Empty, ImmutableSortedDictionary<string, long>.Empty);

    public bool IsHeld() => GrantedAt > AbsentAt
        && Revoked.All(revocation => Restored.GetValueOrDefault(revocation.Key) >= revocation.Value);

    public PermissionRecord Set(bool held, string node, long stamp) => held == IsHeld() ? this
        : held ? this with { GrantedAt = stamp, Restored = Revoked }
        : this with { Revoked = Revoked.SetItem(node, stamp) };

    public PermissionRecord Merge(PermissionRecord other) => new(Math.Max(GrantedAt, other.GrantedAt),
        Math.Max(AbsentAt, other.AbsentAt), Latest(Revoked, other.Revoked), Latest(Restored, other.Restored));

    private static ImmutableSortedDictionary<string, long> Latest(
        ImmutableSortedDictionary<string, long> own, ImmutableSortedDictionary<string, long> other) =>
        own.SetItems(other.Where(entry => entry.Value > own.GetValueOrDefault(entry.Key)));
}
