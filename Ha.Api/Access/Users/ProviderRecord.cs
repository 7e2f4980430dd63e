using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Users;

/// <summary>Settings of a provider that merge as one value: the later change wins.</summary>
internal sealed record ProviderOptions(string Label, string Scopes, string GroupsClaim, long ChangedAt);

/// <summary>
/// The OpenID Connect provider, as the nodes store and replicate it. Another issuer or client id makes another record,
/// so no merge can combine one provider with the secret or the groups of another.
/// </summary>
internal sealed record ProviderRecord : IMergeable<ProviderRecord>
{
    public required string Id { get; init; }

    public required long CreatedAt { get; init; }

    /// <summary>The greatest stamp of the record.</summary>
    public required long ChangedAt { get; init; }

    public required string Issuer { get; init; }

    public required string ClientId { get; init; }

    public required Credential ClientSecret { get; init; }

    public required ProviderOptions Options { get; init; }

    /// <summary>By group name. A removed group stays as a revocation.</summary>
    public required ImmutableSortedDictionary<string, RoleRecord> Groups { get; init; }

    /// <summary>Signs the sessions of the provider's users.</summary>
    public required string SessionKey { get; init; }

    public static ProviderRecord Create(string issuer, string clientId, string secret, long now) => new()
    {
        Id = $"o-{RandomNumberGenerator.GetHexString(16, lowercase: true)}", CreatedAt = now, ChangedAt = now,
        Issuer = issuer, ClientId = clientId, ClientSecret = new(secret, now, now), Options = new("", "", "", 0),
        Groups = ImmutableSortedDictionary<string, RoleRecord>.Empty, SessionKey = Secrets.NewToken(),
    };

    public bool IsClientOf(SingleSignOnSettings settings) => (Issuer, ClientId) == (settings.Issuer, settings.ClientId);

    public IEnumerable<KeyValuePair<string, RoleRecord>> MappedGroups() =>
        Groups.Where(static group => group.Value.IsEnabled);

    /// <summary>The permissions of a member of some groups; empty if none of them is mapped.</summary>
    public ImmutableArray<Right> RightsOf(Func<string, bool> isMember) =>
    [
        .. MappedGroups().Where(group => isMember(group.Key)).SelectMany(static group => group.Value.Granted)
            .Distinct().Order(),
    ];

    /// <summary>
    /// The limit of a member of some groups. Only those with the highest role count, or a group of viewers without a
    /// limit would lift that of a group of operators.
    /// </summary>
    public ServiceLimit? LimitOf(Func<string, bool> isMember) => MappedGroups().Where(group => isMember(group.Key))
        .GroupBy(static group => group.Value.Role, static group => group.Value.Limit).MaxBy(static role => role.Key)
        ?.Aggregate(static (first, second) => second is null ? null : first?.Union(second));

    /// <summary>The limit of a mapped group.</summary>
    public ServiceLimit? LimitOf(string group) => RoleOf(group) is { IsEnabled: true } role ? role.Limit : null;

    /// <summary>Whether a group was removed and mapped again after a stamp, which ends its earlier sessions.</summary>
    public bool WasRestoredAfter(string group, long stamp) =>
        RoleOf(group).Enabled is { Revoked.IsEmpty: false } mapping && mapping.GrantedAt > stamp;

    /// <param name="settings">A group without a limit gets none.</param>
    public ProviderRecord With(SingleSignOnSettings settings, bool fencing, string node, long now)
    {
        var stamp = ChangeStamp.After(ChangedAt, now);
        var roles = settings.Groups.ToDictionary(static group => group.Group);
        return this with
        {
            ChangedAt = stamp,
            ClientSecret = settings.ClientSecret is { } secret ? new(secret, stamp, stamp) : ClientSecret,
            Options = new(settings.Label ?? "single sign-on", settings.Scopes ?? "openid profile email",
                settings.GroupsClaim ?? "groups", stamp),
            Groups = Groups.Keys.Union(roles.Keys).ToImmutableSortedDictionary(static name => name, Next),
        };

        // A removed group stays limited, because a concurrent change may map it again.
        RoleRecord Next(string name) => roles.TryGetValue(name, out var mapping)
            ? RoleOf(name).Set(mapping.Role, fencing, enabled: true, node, stamp).WithLimit(mapping.Limit, node, stamp)
            : RoleOf(name).Set(UserRole.Viewer, fencing, enabled: false, node, stamp)
                .WithLimit(RoleOf(name).Limit is null ? null : ServiceLimit.Nothing, node, stamp);
    }

    public ProviderRecord Merge(ProviderRecord other) => this with
    {
        ChangedAt = Math.Max(ChangedAt, other.ChangedAt), ClientSecret = ClientSecret.Merge(other.ClientSecret),
        Options = new[] { Options, other.Options }.OrderBy(static options => options.ChangedAt)
            .ThenBy(static options => options.ToString(), StringComparer.Ordinal).Last(),
        Groups = Groups.SetItems(
            other.Groups.Select(theirs => KeyValuePair.Create(theirs.Key, RoleOf(theirs.Key).Merge(theirs.Value)))),
    };

    public SingleSignOnStatus Show() => new(new()
    {
        Issuer = Issuer, ClientId = ClientId, Label = Options.Label, Scopes = Options.Scopes,
        GroupsClaim = Options.GroupsClaim, Fencing = RightsOf(static _ => true).Contains(Right.Fence),
        Groups = [.. MappedGroups().Select(static group =>
            new GroupRole(group.Key, group.Value.Role) { Limit = group.Value.Limit })],
    }, HasClientSecret: ClientSecret.Value.Length > 0);

    private RoleRecord RoleOf(string group) => Groups.GetValueOrDefault(group, RoleRecord.None);
}
