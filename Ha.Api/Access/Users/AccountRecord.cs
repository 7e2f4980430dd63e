using System.Text.Json.Serialization;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>A password hash or an authenticator key.</summary>
/// <param name="Value">Empty if there is none.</param>
/// <param name="ResetAt">Stamp of the last reset by an administrator, which wins over the user's own changes.</param>
/// <param name="ChangedAt">Stamp of the last change.</param>
internal sealed record Credential(string Value, long ResetAt, long ChangedAt)
{
    public Credential With(string value, bool isReset, long stamp) => new(value, isReset ? stamp : ResetAt, stamp);

    public Credential Merge(Credential other) =>
        (other.ResetAt, other.ChangedAt, string.CompareOrdinal(other.Value, Value)).CompareTo((ResetAt, ChangedAt, 0))
            > 0 ? other : this;
}

/// <summary>A user with a password, as the nodes store and replicate it. Each field merges separately.</summary>
internal sealed record AccountRecord : IMergeable<AccountRecord>
{
    // A code is accepted for 150 s, during which at most ten different ones are valid.
    private const int RememberedCodes = 16;

    public required string Id { get; init; }

    public required string Name { get; init; }

    public required long CreatedAt { get; init; }

    /// <summary>The greatest stamp of the role and the credentials.</summary>
    public required long ChangedAt { get; init; }

    public required RoleRecord Access { get; init; }

    public required Credential Password { get; init; }

    public required Credential Totp { get; init; }

    /// <summary>The last accepted authenticator codes, with their stamps.</summary>
    public required ImmutableSortedDictionary<string, long> UsedCodes { get; init; }

    /// <summary>The random part of <see cref="SessionKey"/>.</summary>
    public required string Secret { get; init; }

    [JsonIgnore]
    public bool HasTotp => Totp.Value.Length > 0;

    /// <summary>Signs the user's sessions. It changes with the password and each time the user is disabled.</summary>
    [JsonIgnore]
    public string SessionKey => $"{Secret} {Password.Value} {string.Join(' ', Access.Enabled.Revoked.Values.Order())}";

    public static AccountRecord Create(string name, string passwordHash, UserRole role, bool fencing, long now) => new()
    {
        Id = $"a-{RandomNumberGenerator.GetHexString(16, lowercase: true)}", Name = name, CreatedAt = now,
        ChangedAt = now, Access = RoleRecord.None.Set(role, fencing, enabled: true, "", now),
        Password = new(passwordHash, now, now), Totp = new("", now, now), Secret = Secrets.NewToken(),
        UsedCodes = ImmutableSortedDictionary<string, long>.Empty,
    };

    public AccountRecord WithRole(UserRole role, bool fencing, bool enabled, string node, long now) =>
        this with { Access = Access.Set(role, fencing, enabled, node, Stamp(now)), ChangedAt = Stamp(now) };

    /// <param name="requested">As in a request, so null changes nothing.</param>
    public AccountRecord WithLimit(ServiceLimit? requested, string node, long now) => requested is null ? this
        : this with
        {
            Access = Access.WithLimit(LimitRules.After(null, requested), node, Stamp(now)), ChangedAt = Stamp(now),
        };

    public AccountRecord WithPassword(string hash, bool isReset, long now) =>
        this with { Password = Password.With(hash, isReset, Stamp(now)), ChangedAt = Stamp(now) };

    /// <summary>The same password with another hash. Any real change of the password wins over it.</summary>
    public AccountRecord Rehashed(string hash, long now) => this with
    {
        Password = Password.With(hash, isReset: false, Password.ChangedAt + 1), ChangedAt = Stamp(now),
    };

    public AccountRecord WithTotp(string key, bool isReset, long now) =>
        this with { Totp = Totp.With(key, isReset, Stamp(now)), ChangedAt = Stamp(now) };

    public AccountRecord WithUsedCode(string code, long now) => this with
    {
        UsedCodes = UsedCodes.SetItem(code, ChangeStamp.After(UsedCodes.Values.DefaultIfEmpty().Max(), now)),
    };

    public AccountRecord Merge(AccountRecord other) => this with
    {
        // A name changes only by the suffix that makes it unique.
        Name = Name.EndsWith(UserNames.Suffix(Id), StringComparison.Ordinal) ? Name : other.Name,
        CreatedAt = Math.Min(CreatedAt, other.CreatedAt),
        Secret = string.CompareOrdinal(Secret, other.Secret) <= 0 ? Secret : other.Secret,
        ChangedAt = Math.Max(ChangedAt, other.ChangedAt), Access = Access.Merge(other.Access),
        Password = Password.Merge(other.Password), Totp = Totp.Merge(other.Totp),
        UsedCodes = UsedCodes.Concat(other.UsedCodes).OrderByDescending(static code => code.Value)
            .ThenBy(static code => code.Key, StringComparer.Ordinal).DistinctBy(static code => code.Key)
            .Take(RememberedCodes).ToImmutableSortedDictionary(),
    };

    public UserAccount Show() => new()
    {
        Id = Id, Name = Name, Role = Access.Role, Rights = Access.Granted, Disabled = !Access.IsEnabled,
        Fencing = Access.Fencing, HasTotp = HasTotp, PasswordSince = UnixTime.FromMicroseconds(Password.ChangedAt),
        Limit = Access.Limit,
    };

    private long Stamp(long now) => ChangeStamp.After(ChangedAt, now);
}
