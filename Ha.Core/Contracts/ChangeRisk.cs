namespace Ha.Core.Contracts;

/// <summary>A consequence of a change that its author must know before it is applied.</summary>
/// <param name="Kind">The kind of consequence.</param>
/// <param name="Subject">The object, such as <c>services/shop</c>.</param>
/// <param name="Who">The clients that it concerns.</param>
/// <param name="What">The sites, paths or ports that it concerns.</param>
/// <param name="Text">The consequence as a sentence.</param>
public sealed record ChangeRisk(RiskKind Kind, string Subject, string Who, string What, string Text)
{
    /// <summary>Whether the change is rejected unless it is confirmed.</summary>
    public bool NeedsConfirmation { get; init; } = true;

    /// <summary>For a removal, the logged requests of the last day; null if they are unknown.</summary>
    public long? RecentRequests { get; init; }
}

/// <summary>The kinds of <see cref="ChangeRisk"/>.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RiskKind>))]
public enum RiskKind
{
    /// <summary>Protected content no longer has a protection.</summary>
    Public = 0,

    /// <summary>Further addresses are admitted, or need no credentials.</summary>
    Addresses = 1,

    /// <summary>Further users are admitted.</summary>
    Users = 2,

    /// <summary>A user has a new password, which admits no further person.</summary>
    NewPassword = 3,

    /// <summary>A password that was removed or replaced, or that belongs elsewhere, becomes valid.</summary>
    EarlierPassword = 4,

    /// <summary>Another authentication server decides, or it admits everyone.</summary>
    ForwardAuth = 5,

    /// <summary>Further client certificates are accepted, or none is needed.</summary>
    ClientCertificates = 6,

    /// <summary>A proxy can state addresses, or lends its own to its clients.</summary>
    Proxies = 7,

    /// <summary>CORS preflights need no credentials.</summary>
    Preflight = 8,

    /// <summary>A route without protection leads to the servers of protected content.</summary>
    ExposedServers = 9,

    /// <summary>Passwords cross the network without TLS.</summary>
    UnencryptedPasswords = 10,

    /// <summary>A raw line that rejects clients is changed or removed.</summary>
    RawLines = 11,

    /// <summary>The list is incomplete.</summary>
    Unlisted = 12,

    /// <summary>A host name, port or path is no longer served.</summary>
    Removal = 13,

    /// <summary>The cluster loses a protection against split-brain or the loss of data.</summary>
    LostProtection = 14,
}

/// <summary>The risks of a change.</summary>
/// <param name="BaseVersion">The version of the configuration with which the change was compared.</param>
/// <param name="Risks">Those that need confirmation come first.</param>
public sealed record RiskReview(string BaseVersion, ImmutableArray<ChangeRisk> Risks)
{
    /// <summary>The cause and the remedy of a rejection.</summary>
    public const string Unconfirmed = "the change has unconfirmed risks, so nothing was changed; to accept them, "
        + "repeat it with --yes, or with confirm=true in the REST API";

    /// <summary>Whether the change may be applied. After another change, its risks could be others.</summary>
    public bool Permits(Confirmation? confirmation) => !Risks.Any(static risk => risk.NeedsConfirmation)
        || (confirmation is not null && (confirmation.BaseVersion ?? BaseVersion) == BaseVersion);
}

/// <summary>Accepts the risks of a change. It overrides no other check.</summary>
/// <param name="BaseVersion">That of the review; null accepts the risks without one.</param>
public sealed record Confirmation(string? BaseVersion = null);
