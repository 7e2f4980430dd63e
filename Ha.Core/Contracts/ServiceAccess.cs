namespace Ha.Core.Contracts;

/// <summary>Password protection with HTTP's Basic scheme.</summary>
public sealed record BasicAuthentication
{
    /// <summary>The most users of one service.</summary>
    public const int MaxUsers = 200;

    /// <summary>The users; at least one.</summary>
    public ImmutableArray<ServiceUser> Users { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>A user of a password-protected service.</summary>
public sealed record ServiceUser
{
    /// <summary>The user name.</summary>
    public required string Name { get; init; }

    /// <summary>A new password. Write-only: the agent replaces it by <see cref="PasswordHash"/>.</summary>
    public string? Password { get; init; }

    /// <summary>The password's hash in the format of crypt(3): SHA-256, SHA-512, bcrypt or yescrypt.</summary>
    public string? PasswordHash { get; init; }
}

/// <summary>Proxies in front of a service, such as a CDN.</summary>
public sealed record TrustedProxies
{
    /// <summary>Their addresses and networks; at least one.</summary>
    public ImmutableArray<string> Networks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The header in which they name the client. Default <c>X-Forwarded-For</c>.</summary>
    public string? Header { get; init; }
}

/// <summary>The names that the header Strict-Transport-Security covers.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<HstsScope>))]
public enum HstsScope
{
    /// <summary>The requested host name.</summary>
    Host = 0,

    /// <summary>That name, and all names below it.</summary>
    Subdomains = 1,
}
