using System.Text.Json.Serialization;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>
/// A named API token as the nodes store and replicate it. Name, token and each permission merge separately, so an edit
/// of one never restores an old value of another. Stamps come from <see cref="ChangeStamp"/>.
/// </summary>
internal sealed record UserRecord : IReplicated
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    public required long NameAt { get; init; }

    /// <summary>Hash of the token; empty in a record that is about to be removed.</summary>
    public required string Sha256 { get; init; }

    /// <summary>Stamp of the token: greater than that of every token that it has replaced.</summary>
    public required long TokenSince { get; init; }

    /// <summary>When the token expires, microseconds since 1970. It changes only together with the token.</summary>
    public long? ExpiresAt { get; init; }

    /// <summary>Unused. Release 0.5.0 requires it and includes it in its digests, so it is stored and merged.</summary>
    public required ImmutableArray<string> KnownTokens { get; init; }

    /// <summary>By the name of the <see cref="Right"/>. Every user may read.</summary>
    public required ImmutableSortedDictionary<string, PermissionRecord> Permissions { get; init; }

    /// <summary>The greatest stamp of the record.</summary>
    public required long ChangedAt { get; init; }

    [JsonIgnore]
    public bool IsRemoved => Sha256.Length == 0;

    [JsonIgnore]
    public ServiceLimit? Limit => Permission(Right.Operate).Limit();

    private static IEnumerable<Right> Grantable => Rights.All.Where(static right => right != Right.Read);

    public static UserRecord Create(string id, string name, ImmutableArray<Right> rights, string sha256, long now) =>
        new()
        {
            Id = id, Name = name, NameAt = now, Sha256 = sha256, TokenSince = now, ChangedAt = now, KnownTokens = [],
            Permissions = Each(right => PermissionRecord.Never.Set(rights.Contains(right), "", now)),
        };

    /// <summary>One record for each permission that can be granted.</summary>
    public static ImmutableSortedDictionary<string, PermissionRecord> Each(Func<Right, PermissionRecord> record) =>
        Grantable.ToImmutableSortedDictionary(static right => right.ToString(), record, StringComparer.Ordinal);

    public ImmutableArray<Right> RightsOf() =>
    [
        Right.Read,
        .. Grantable.Where(right => Permission(right).IsHeld() && (Limit is null || LimitRules.Permits(right))),
    ];

    /// <param name="requested">As in a request, so null changes nothing.</param>
    public UserRecord WithLimit(ServiceLimit? requested, string node, long now)
    {
        var stamp = ChangeStamp.After(ChangedAt, now);
        return requested is null ? this : WithOperate(
            Permission(Right.Operate).WithLimit(LimitRules.After(null, requested), node, stamp), stamp);
    }

    public UserRecord WithSettings(string name, ImmutableArray<Right> rights, string node, long now)
    {
        var stamp = ChangeStamp.After(ChangedAt, now);
        return this with
        {
            Name = name, NameAt = name == Name ? NameAt : stamp, ChangedAt = stamp,
            Permissions = Permissions.SetItems(
                Each(right => Permission(right).Set(rights.Contains(right), node, stamp))),
        };
    }

    /// <summary>Replaces the token by one with the same lifetime.</summary>
    public UserRecord WithToken(string sha256, long now)
    {
        var stamp = ChangeStamp.After(Math.Max(ChangedAt, TokenSince), now);
        return this with
        {
            Sha256 = sha256, TokenSince = stamp, ChangedAt = stamp, ExpiresAt = stamp + (ExpiresAt - TokenSince),
        };
    }

    /// <summary>Appends a part of the id to a name that another user had first.</summary>
    public UserRecord WithUniqueName() => this with
    {
        Name = UserNames.MakeUnique(Name, Id), NameAt = NameAt + 1, ChangedAt = Math.Max(ChangedAt, NameAt + 1),
    };

    public UserRecord Merge(UserRecord other)
    {
        var named = IsLater(other.NameAt, other.Name, NameAt, Name) ? other : this;
        var token = IsLater(other.TokenSince, other.Sha256, TokenSince, Sha256) ? other : this;
        return this with
        {
            Name = named.Name, NameAt = named.NameAt, Sha256 = token.Sha256, TokenSince = token.TokenSince,
            ExpiresAt = token.ExpiresAt, KnownTokens = Fingerprints.Union(KnownTokens, other.KnownTokens),
            Permissions = Permissions.SetItems(other.Permissions.Select(theirs => KeyValuePair.Create(
                theirs.Key, Permissions.GetValueOrDefault(theirs.Key, PermissionRecord.Never).Merge(theirs.Value)))),
            ChangedAt = Math.Max(ChangedAt, other.ChangedAt),
        };
    }

    public Person Show(string? token = null) => new()
    {
        Id = Id, Name = Name, Rights = RightsOf(), TokenSince = UnixTime.FromMicroseconds(TokenSince), Token = token,
        ExpiresAt = ExpiresAt is { } end ? UnixTime.FromMicroseconds(end) : null, Limit = Limit,
    };

    private UserRecord WithOperate(PermissionRecord record, long stamp) =>
        this with { Permissions = Permissions.SetItem(nameof(Right.Operate), record), ChangedAt = stamp };

    private PermissionRecord Permission(Right right) =>
        Permissions.GetValueOrDefault(right.ToString(), PermissionRecord.Never);

    private static bool IsLater(long stamp, string value, long otherStamp, string otherValue) =>
        stamp != otherStamp ? stamp > otherStamp : string.CompareOrdinal(value, otherValue) > 0;
}
