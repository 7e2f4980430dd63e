namespace Ha.Core.Contracts;

/// <summary>A user's role. Each role includes the permissions of those before it.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<UserRole>))]
public enum UserRole
{
    /// <summary>The permission read.</summary>
    Viewer = 0,

    /// <summary>The permissions read and operate.</summary>
    Operator = 1,

    /// <summary>All permissions; fence only if the user who granted the role has it.</summary>
    Administrator = 2,
}

/// <summary>A user who signs in with a password.</summary>
public sealed record UserAccount
{
    /// <summary>The minimum length of a password.</summary>
    public const int MinPassword = 12;

    /// <summary>The maximum length of a password.</summary>
    public const int MaxPassword = 256;

    /// <summary>The account id.</summary>
    public required string Id { get; init; }

    /// <summary>The user name, which also appears in events and in the audit log.</summary>
    public required string Name { get; init; }

    /// <summary>The role.</summary>
    public required UserRole Role { get; init; }

    /// <summary>The permissions that the role gives this user.</summary>
    public required ImmutableArray<Right> Rights { get; init; }

    /// <summary>For an administrator, whether the permissions include fence.</summary>
    public bool? Fencing { get; init; }

    /// <summary>Whether the user is barred from signing in.</summary>
    public required bool Disabled { get; init; }

    /// <summary>Whether signing in also requires the code of an authenticator app.</summary>
    public required bool HasTotp { get; init; }

    /// <summary>When the password was set, UTC.</summary>
    public required DateTimeOffset PasswordSince { get; init; }

    /// <summary>The services to which it is limited; null without a limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>A new user.</summary>
public sealed record NewAccount
{
    /// <summary>A unique name of 1 to 64 ASCII letters, digits, spaces and <c>.@_-</c>.</summary>
    public required string Name { get; init; }

    /// <summary>12 to 256 characters. Write-only.</summary>
    public required string Password { get; init; }

    /// <summary>The role. You need all of its permissions.</summary>
    public required UserRole Role { get; init; }

    /// <summary>Whether an administrator may fence nodes. Default: true if you may.</summary>
    public bool? Fencing { get; init; }

    /// <summary>Limits a viewer or an operator to some services. Default: no limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>The settings of an existing user.</summary>
public sealed record AccountSettings
{
    /// <summary>The role. You need all of its permissions.</summary>
    public required UserRole Role { get; init; }

    /// <summary>Whether an administrator may fence nodes. Default: true if you may.</summary>
    public bool? Fencing { get; init; }

    /// <summary>True ends the user's sessions and prevents new ones. Default: unchanged.</summary>
    public bool? Disabled { get; init; }

    /// <summary>Creates the user if the name is new. Otherwise it replaces a different password. Write-only.</summary>
    public string? Password { get; init; }

    /// <summary>Limits it to some services. Default: unchanged, or no limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>A password that an administrator sets.</summary>
/// <param name="Password">12 to 256 characters.</param>
public sealed record PasswordReset(string Password);

/// <summary>A change of your own password.</summary>
/// <param name="CurrentPassword">The current password.</param>
/// <param name="NewPassword">12 to 256 characters.</param>
public sealed record PasswordChange(string CurrentPassword, string NewPassword);

/// <summary>The authenticator that you add to your own account.</summary>
/// <param name="Password">Your password.</param>
/// <param name="Key">160 random bits as 32 Base32 characters. Write-only.</param>
/// <param name="Code">The current code for that key (RFC 6238: SHA-1, 6 digits, 30 s).</param>
public sealed record TotpEnrollment(string Password, string Key, string Code);

/// <summary>The removal of your own authenticator.</summary>
/// <param name="Password">Your password.</param>
public sealed record TotpRemoval(string Password);

/// <summary>The available ways to sign in, besides API tokens.</summary>
/// <param name="Password">Whether any user has a password.</param>
/// <param name="SingleSignOn">The label of the OpenID Connect provider; null if none is configured.</param>
public sealed record SignInMethods(bool Password, string? SingleSignOn = null);

/// <summary>A sign-in with a password.</summary>
/// <param name="Name">The user name, in any letter case.</param>
/// <param name="Password">The password.</param>
public sealed record PasswordSignIn(string Name, string Password);

/// <summary>The second step of a sign-in.</summary>
/// <param name="Challenge">The challenge from the first step.</param>
/// <param name="Code">The six digits of the authenticator app.</param>
public sealed record TotpSignIn(string Challenge, string Code);

/// <summary>The parameters of an authorization request to the OpenID Connect provider.</summary>
/// <param name="AuthorizationEndpoint">The URL to send the browser to.</param>
/// <param name="ClientId">The cluster's client id.</param>
/// <param name="Scopes">The scopes to request, separated by spaces.</param>
public sealed record AuthorizationServer(string AuthorizationEndpoint, string ClientId, string Scopes);

/// <summary>A sign-in with an authorization code of the OpenID Connect provider.</summary>
/// <param name="Code">The authorization code.</param>
/// <param name="CodeVerifier">The PKCE verifier of the authorization request.</param>
/// <param name="RedirectUri">The redirect URI of that request.</param>
/// <param name="Nonce">The nonce of that request.</param>
public sealed record ProviderSignIn(string Code, string CodeVerifier, string RedirectUri, string Nonce)
{
    /// <summary>The provider's error instead of a code. The sign-in fails, and the audit log records it.</summary>
    public string? Error { get; init; }
}

/// <summary>A new session, or the challenge for the second step.</summary>
public sealed record SignInResult
{
    /// <summary>The name that appears in events and in the audit log.</summary>
    public required string Name { get; init; }

    /// <summary>The session's bearer token, which every node accepts; null if a code is required.</summary>
    public string? Token { get; init; }

    /// <summary>The session id, for signing out; null if a code is required.</summary>
    public string? Session { get; init; }

    /// <summary>The challenge to send with the authenticator's code; null if the sign-in is complete.</summary>
    public string? Challenge { get; init; }

    /// <summary>When the token or the challenge expires, UTC.</summary>
    public required DateTimeOffset ExpiresAt { get; init; }
}

/// <summary>The role of the members of one of the provider's groups.</summary>
/// <param name="Group">The group, exactly as the provider names it.</param>
/// <param name="Role">The role.</param>
public sealed record GroupRole([property: JsonRequired] string Group, [property: JsonRequired] UserRole Role)
{
    /// <summary>Limits it to some services. Default: unchanged, or no limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>The settings of single sign-on with OpenID Connect.</summary>
public sealed record SingleSignOnSettings
{
    /// <summary>The provider's issuer URL. It must use HTTPS, except on a loopback address.</summary>
    public required string Issuer { get; init; }

    /// <summary>The cluster's client id at the provider.</summary>
    public required string ClientId { get; init; }

    /// <summary>
    /// Write-only; empty for a public client. Default: the stored secret, unless the issuer or client id changes.
    /// </summary>
    public string? ClientSecret { get; init; }

    /// <summary>The provider's name on the sign-in page. Default: <c>single sign-on</c>.</summary>
    public string? Label { get; init; }

    /// <summary>Separated by spaces. Default: <c>openid profile email</c>.</summary>
    public string? Scopes { get; init; }

    /// <summary>The claim that lists a user's groups. Default: <c>groups</c>.</summary>
    public string? GroupsClaim { get; init; }

    /// <summary>Up to 32 groups. A user gets the highest role of their groups, and is denied without one.</summary>
    public required ImmutableArray<GroupRole> Groups { get; init; }

    /// <summary>Whether the provider's administrators may fence nodes. Default: true if you may.</summary>
    public bool? Fencing { get; init; }
}

/// <summary>The state of single sign-on.</summary>
/// <param name="Settings">The settings without the client secret; null if single sign-on is off.</param>
/// <param name="HasClientSecret">Whether a client secret is stored.</param>
public sealed record SingleSignOnStatus(SingleSignOnSettings? Settings, bool HasClientSecret);
