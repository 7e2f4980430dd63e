using System.Buffers.Text;
using Ha.Api.Infrastructure.Sharing;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Access.Users;

/// <summary>The holder of a valid token.</summary>
/// <param name="Name">The actor in events and in the audit log.</param>
/// <param name="Rights">The current permissions.</param>
/// <param name="AccountId">The account of a user who signed in with a password.</param>
internal sealed record TokenHolder(string Name, ImmutableArray<Right> Rights, string? AccountId = null)
{
    public ServiceLimit? Limit { get; init; }
}

/// <summary>The signed content of a session token.</summary>
/// <param name="ExpiresAt">Seconds since 1970.</param>
/// <param name="NeedsCode">Marks the challenge between password and authenticator code, which permits nothing.</param>
/// <param name="Name">The name of a provider's user.</param>
/// <param name="Groups"><see cref="Fingerprints"/> of that user's mapped groups.</param>
internal sealed record SessionClaims(
    string Id, long ExpiresAt, bool NeedsCode = false, string? Name = null, ImmutableArray<string>? Groups = null);

/// <summary>
/// Issues and verifies session tokens: <c>ha_session_OWNER.STAMP.CLAIMS.MAC</c>. The key belongs to the replicated
/// account or provider, so sessions themselves need no replication. Permissions are not in the token.
/// </summary>
internal sealed class Sessions(
    AccountStore accounts, ProviderStore providers, SignOutStore signOuts, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromHours(12);
    private static readonly TimeSpan ChallengeLifetime = TimeSpan.FromMinutes(5);
    private const string Prefix = "ha_session_";

    public static bool IsSessionToken(string token) =>
        token.StartsWith(Prefix, StringComparison.Ordinal) && token.Contains('.');

    public SignInResult Begin(AccountRecord account) =>
        Issue(account.Name, account.Id, account.ChangedAt, account.SessionKey, NewClaims(Lifetime));

    public SignInResult Challenge(AccountRecord account) => Issue(account.Name, account.Id, account.ChangedAt,
        account.SessionKey, NewClaims(ChallengeLifetime) with { NeedsCode = true });

    public SignInResult Begin(ProviderRecord provider, string name, IEnumerable<string> groups) =>
        Issue(name, provider.Id, provider.ChangedAt, provider.SessionKey,
            NewClaims(Lifetime) with { Name = name, Groups = [.. groups.Select(Fingerprints.Of)] });

    /// <summary>The user who has passed the first step; null if the challenge is invalid or has expired.</summary>
    public AccountRecord? Challenged(string challenge) =>
        OwnerOf(challenge) is var (id, _) && accounts.Find(id) is { Access.IsEnabled: true } account
        && Verify(challenge, account.SessionKey) is { NeedsCode: true } ? account : null;

    /// <summary>The user of a session; null if this node does not accept it.</summary>
    public TokenHolder? HolderOf(string token)
    {
        if (OwnerOf(token) is not var (id, stamp)) return null;
        if (accounts.Find(id) is { } account)
        {
            return account.Access.IsEnabled && Verify(token, account.SessionKey) is { NeedsCode: false }
                ? new(account.Name, account.Access.Granted, account.Id) { Limit = account.Access.Limit } : null;
        }

        if (providers.Find(id) is not { } provider
            || Verify(token, provider.SessionKey) is not { Name: { } name, Groups: { } groups }) return null;

        bool IsMember(string group) =>
            groups.Contains(Fingerprints.Of(group)) && !provider.WasRestoredAfter(group, stamp);
        return provider.RightsOf(IsMember) is { IsEmpty: false } rights
            ? new(name, rights) { Limit = provider.LimitOf(IsMember) } : null;
    }

    /// <summary>Whether a rejected session has ended, as opposed to awaiting the replication of its record.</summary>
    public bool HasEnded(string token) => OwnerOf(token) is var (id, stamp)
        && ((accounts.Find(id)?.ChangedAt ?? providers.Find(id)?.ChangedAt) >= stamp
            || accounts.All.Removed.Contains(id) || providers.All.Removed.Contains(id));

    private static (string Id, long Stamp)? OwnerOf(string token) =>
        IsSessionToken(token) && token[Prefix.Length..].Split('.', 5) is [var id, var stamp, _, _]
        && Unsigned.TryParse(stamp, out long number) ? (id, number) : null;

    private SessionClaims NewClaims(TimeSpan lifetime) => new(
        RandomNumberGenerator.GetHexString(32, lowercase: true), (clock.GetUtcNow() + lifetime).ToUnixTimeSeconds());

    private static SignInResult Issue(string name, string owner, long stamp, string key, SessionClaims claims)
    {
        var content = JsonSerializer.SerializeToUtf8Bytes(claims, ApiJson.Shared.SessionClaims);
        var signed = $"{Prefix}{owner}.{stamp}.{Base64Url.EncodeToString(content)}";
        var token = $"{signed}.{Mac(signed, key)}";
        var result = new SignInResult { Name = name, ExpiresAt = DateTimeOffset.FromUnixTimeSeconds(claims.ExpiresAt) };
        return claims.NeedsCode
            ? result with { Challenge = token } : result with { Token = token, Session = claims.Id };
    }

    private SessionClaims? Verify(string token, string key)
    {
        var signed = token[..token.LastIndexOf('.')];
        if (!CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(token[(signed.Length + 1)..]), Encoding.UTF8.GetBytes(Mac(signed, key))))
            return null;
        var claims = JsonSerializer.Deserialize(
            Base64Url.DecodeFromChars(signed.AsSpan(signed.LastIndexOf('.') + 1)), ApiJson.Default.SessionClaims)!;
        return claims.ExpiresAt > clock.GetUtcNow().ToUnixTimeSeconds() && !signOuts.Contains(claims.Id)
            ? claims : null;
    }

    private static string Mac(string signed, string key) =>
        Base64Url.EncodeToString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(signed)));
}
