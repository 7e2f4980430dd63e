using Ha.Core.Policy.Working;

namespace Ha.Core.Contracts;

/// <summary>
/// The whole appliance as one document. A section that is null is left alone. <c>ApplianceShapes</c> describes the
/// fields.
/// </summary>
public sealed record ApplianceDocument
{
    /// <summary>The cluster configuration without its version, services, access lists and witness.</summary>
    public JsonElement? Configuration { get; init; }

    public ImmutableArray<ServiceDefinition>? Services { get; init; }

    public ImmutableArray<AccessList>? AccessLists { get; init; }

    public ImmutableArray<DeclaredCertificate>? Certificates { get; init; }

    public ImmutableArray<DeclaredFileSet>? FileSets { get; init; }

    public ImmutableArray<DeclaredFile>? Files { get; init; }

    public ImmutableArray<DeclaredUser>? Users { get; init; }

    public DeclaredSignIn? SignIn { get; init; }

    public ImmutableArray<string>? AdmittedNetworks { get; init; }

    public ImmutableArray<WebhookSettings>? Receivers { get; init; }

    public DeclaredAlerts? Alerts { get; init; }
}

public sealed record DeclaredCertificate(string Name, CertificateSource Source = CertificateSource.Upload)
{
    public ImmutableArray<string> Names { get; init => field = value.IsDefault ? [] : value; } = [];

    public string? Pem { get; init; }

    public string? Key { get; init; }

    public string? Password { get; init; }

    public AcmeSettings? Acme { get; init; }

    public bool Dashboard { get; init; }
}

public sealed record DeclaredFileSet(string Name, string? Resource, ImmutableArray<string> Directories,
    ImmutableArray<string> Validate, ImmutableArray<string> Reload);

public sealed record DeclaredFile(string Path)
{
    public string? Set { get; init; }

    public string? Mode { get; init; }

    public string? Owner { get; init; }

    public string? Content { get; init; }

    public string? Base64 { get; init; }

    /// <summary>Whether the agent has recognized a key. It is no field of the document.</summary>
    public bool IsSecret { get; init; }
}

public sealed record DeclaredUser(string Name, UserRole Role)
{
    public bool? Fencing { get; init; }

    public bool Disabled { get; init; }

    public string? Password { get; init; }

    public string? PasswordHash { get; init; }

    public string? AuthenticatorKey { get; init; }

    public ServiceLimit? Limit { get; init; }
}

public sealed record DeclaredSignIn(SingleSignOnSettings? SingleSignOn);

public sealed record DeclaredAlerts(MailServerSettings? MailServer, string? DashboardUrl, string? DeadMansSwitchUrl);
