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
    // No token has this hash.
    private static readonly string NoToken = new('0', 64);

    // What older releases get instead of the hash of an expiring token, which they would accept for ever. It loses
    // against the real hash with the same stamp.
    private static readonly string Withheld = NoToken[1..] + "1";

    public required string Id { get; init; }

    public required string Name { get; init; }

    public required long NameAt { get; init; }

    /// <summary>Hash of the token; empty in a record that is about to be removed.</summary>
    public required string Sha256 { get; init; }

    /// <summary>Stamp of the token: greater than that of every token that it has replaced.</summary>
    public required long TokenSince { get; init; }

    /// <summary>When the token expires, microseconds since 1970. It changes only together with the token.</summary>
    public long? ExpiresAt { get; init; }

    /// <summary><see cref="Fingerprints"/> of the present and earlier token hashes.</summary>
    public required ImmutableArray<string> KnownTokens { get; init; }

    /// <summary>By the name of the <see cref="Right"/>. Every user may read.</summary>
    public required ImmutableSortedDictionary<string, PermissionRecord> Permissions { get; init; }

    /// <summary>The greatest stamp of the record.</summary>
    public required long ChangedAt { get; init; }

    [JsonIgnore]
    public bool IsRemoved => Sha256.Length == 0;

    private static IEnumerable<Right> Grantable => Rights.All.Where(static right => right != Right.Read);

    public static UserRecord Create(string id, string name, ImmutableArray<Right> rights, string sha256, long now) =>
        new()
        {
            Id = id, Name = name, NameAt = now, Sha256 = sha256, TokenSince = now, ChangedAt = now,
            KnownTokens = [Fingerprints.Of(sha256)],
            Permissions = Each(right => PermissionRecord.Never.Set(rights.Contains(right), "", now)),
        };

    /// <summary>Converts a record of an older release. Its grants count as older than every revocation.</summary>
    public static UserRecord Of(LegacyUser user) => Create(user.Id, user.Name, [], user.Sha256, user.ChangedAt) with
    {
        TokenSince = user.TokenSince,
        Permissions = Each(right => user.Has(right)
            ? PermissionRecord.Never with { GrantedAt = 1 }
            : PermissionRecord.Never with { AbsentAt = user.ChangedAt }),
    };

    public ImmutableArray<Right> RightsOf() => [Right.Read, .. Grantable.Where(right => Permission(right).IsHeld())];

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
            KnownTokens = Fingerprints.Union(KnownTokens, Fingerprints.Of(sha256)),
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

    /// <summary>Applies what an older node reports. A result that differs gets a stamp that the node accepts.</summary>
    public UserRecord MergeLegacy(LegacyUser theirs)
    {
        var merged = WithLegacyToken(theirs) with
        {
            Permissions = Permissions.SetItems(
                Each(right => Permission(right).MergeLegacy(theirs.Has(right), theirs.ChangedAt))),
        };
        if (theirs.Name != Name && theirs.ChangedAt > NameAt)
            merged = merged with { Name = theirs.Name, NameAt = theirs.ChangedAt };
        return merged with
        {
            ChangedAt = Math.Max(ChangedAt, theirs.ChangedAt + (merged.ToLegacy().Differs(theirs) ? 1 : 0)),
        };
    }

    public LegacyUser ToLegacy() =>
        new(Id, Name, string.Join(',', RightsOf()), ExpiresAt is null ? Sha256 : Withheld, TokenSince, ChangedAt);

    public Person Show(string? token = null) => new()
    {
        Id = Id, Name = Name, Rights = RightsOf(), TokenSince = UnixTime.FromMicroseconds(TokenSince), Token = token,
        ExpiresAt = ExpiresAt is { } end ? UnixTime.FromMicroseconds(end) : null,
    };

    private UserRecord WithLegacyToken(LegacyUser theirs)
    {
        if (theirs.Sha256 == Withheld)
            return theirs.TokenSince > TokenSince ? Replaced(this, Withheld, theirs.TokenSince) : this;
        var fingerprint = Fingerprints.Of(theirs.Sha256);
        if (theirs.Sha256 == Sha256 || KnownTokens.Contains(fingerprint)) return this;
        var known = this with { KnownTokens = Fingerprints.Union(KnownTokens, fingerprint) };
        if (theirs.TokenSince > TokenSince) return Replaced(known, theirs.Sha256, theirs.TokenSince);
        // An earlier token in a later record: either token may have replaced the other, so neither stays valid.
        return theirs.ChangedAt > TokenSince ? Replaced(known, NoToken, theirs.ChangedAt) : known;

        static UserRecord Replaced(UserRecord user, string sha256, long since) =>
            user with { Sha256 = sha256, TokenSince = since, ExpiresAt = null };
    }

    private PermissionRecord Permission(Right right) =>
        Permissions.GetValueOrDefault(right.ToString(), PermissionRecord.Never);

    private static ImmutableSortedDictionary<string, PermissionRecord> Each(Func<Right, PermissionRecord> record) =>
        Grantable.ToImmutableSortedDictionary(static right => right.ToString(), record, StringComparer.Ordinal);

    private static bool IsLater(long stamp, string value, long otherStamp, string otherValue) =>
        stamp != otherStamp ? stamp > otherStamp : string.CompareOrdinal(value, otherValue) > 0;
}
