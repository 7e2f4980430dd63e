namespace Ha.Core.Contracts;

/// <summary>A TLS certificate that the cluster keeps on all nodes. Its private key is never returned.</summary>
public sealed record ManagedCertificate
{
    /// <summary>The name by which services refer to it.</summary>
    public required string Name { get; init; }

    /// <summary>Where it comes from.</summary>
    public required CertificateSource Source { get; init; }

    /// <summary>Whether it needs attention.</summary>
    public required CertificateState State { get; init; }

    /// <summary>The PEM file with its chain and key.</summary>
    public required string Path { get; init; }

    /// <summary>The DNS names and IP addresses that it covers.</summary>
    public ImmutableArray<string> Names { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The issuer's name.</summary>
    public required string Issuer { get; init; }

    /// <summary>The start of its validity.</summary>
    public required DateTimeOffset NotBefore { get; init; }

    /// <summary>The end of its validity, or that of its issuer's certificate if that is earlier.</summary>
    public required DateTimeOffset NotAfter { get; init; }

    /// <summary>SHA-256 of the certificate, in hexadecimal.</summary>
    public required string Fingerprint { get; init; }

    /// <summary>Whether it has no chain, so that only clients that trust its issuer directly accept it.</summary>
    public bool LacksChain { get; init; }

    /// <summary>The ids of the services that use it.</summary>
    public ImmutableArray<string> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether the dashboard and the API use it.</summary>
    public bool IsDashboard { get; init; }

    /// <summary>Its ACME settings, without the credentials.</summary>
    public AcmeSettings? Acme { get; init; }

    /// <summary>Whether an ACME order is requested or in progress.</summary>
    public bool IsOrdering { get; init; }

    /// <summary>When the next renewal or retry is due.</summary>
    public DateTimeOffset? NextOrder { get; init; }

    /// <summary>Why the last ACME order failed; null after a success.</summary>
    public string? Problem { get; init; }
}

/// <summary>Where a certificate comes from.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<CertificateSource>))]
public enum CertificateSource
{
    /// <summary>A user uploaded it.</summary>
    Upload = 0,

    /// <summary>The cluster signed it with its own key.</summary>
    SelfSigned = 1,

    /// <summary>An ACME authority issues and renews it.</summary>
    Acme = 2,
}

/// <summary>Whether a certificate needs attention.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<CertificateState>))]
public enum CertificateState
{
    /// <summary>It does not.</summary>
    Valid = 0,

    /// <summary>A self-signed placeholder is served until the first ACME order succeeds.</summary>
    Pending = 1,

    /// <summary>The last ACME order failed.</summary>
    Failing = 2,

    /// <summary>It expires soon, and no renewal is scheduled before then.</summary>
    Expiring = 3,

    /// <summary>It has expired.</summary>
    Expired = 4,
}

/// <summary>What creates or replaces a certificate.</summary>
public sealed record CertificateSettings
{
    /// <summary>Where it comes from.</summary>
    public required CertificateSource Source { get; init; }

    /// <summary>For upload: the certificate, its chain and its key as PEM, in any order.</summary>
    public string? Pem { get; init; }

    /// <summary>For upload: a PKCS#12 file instead.</summary>
    public byte[]? Pkcs12 { get; init; }

    /// <summary>For upload, with or instead of the PEM text: certificates and the key in DER, or PKCS#7.</summary>
    public ImmutableArray<byte[]>? Der { get; init; }

    /// <summary>For upload: the password of the PKCS#12 file or of an encrypted key.</summary>
    public string? Password { get; init; }

    /// <summary>For selfSigned and acme: the names to cover.</summary>
    public ImmutableArray<string> Names { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For acme. Default: the account of the cluster's other certificates.</summary>
    public AcmeSettings? Acme { get; init; }

    /// <summary>An upload of files in any supported format. A binary file that comes alone is PKCS#12.</summary>
    public static CertificateSettings OfFiles(IEnumerable<byte[]> files)
    {
        var byFormat = files.Select(static file => (Bytes: file, Text: UserText.Decode(file)))
            .ToLookup(static file => file.Text?.Contains("-----BEGIN ", StringComparison.Ordinal) == true);
        var texts = byFormat[true].Select(static file => file.Text).ToList();
        ImmutableArray<byte[]> binary = [.. byFormat[false].Select(static file => file.Bytes)];
        var upload = new CertificateSettings { Source = CertificateSource.Upload };
        return texts.Count == 0 && binary is [var only] ? upload with { Pkcs12 = only } : upload with
        {
            Pem = texts.Count == 0 ? null : string.Join('\n', texts), Der = binary.IsEmpty ? null : binary,
        };
    }

    /// <summary>Null if a file is text, or begins with an ASN.1 sequence as DER and PKCS#12 do.</summary>
    public static string? EncodingProblem(string name, byte[] file) =>
        file is [0x30, ..] || UserText.Decode(file) is not null ? null
        : $"{name} is not DER or PKCS#12, and {UserText.Problem}; if it is PEM, {UserText.Advice}";
}

/// <summary>How a certificate is ordered from an ACME authority.</summary>
public sealed record AcmeSettings
{
    /// <summary>The contact address of the account.</summary>
    public required string Email { get; init; }

    /// <summary>Whether the user accepts the authority's terms of service; required.</summary>
    public bool AcceptTerms { get; init; }

    /// <summary>The URL of the authority's directory. Default: Let's Encrypt.</summary>
    public string? Directory { get; init; }

    /// <summary>The PEM certificate by which a private authority's URL is trusted.</summary>
    public string? DirectoryCa { get; init; }

    /// <summary>How control of the names is proved. Default http.</summary>
    public AcmeChallenge Challenge { get; init; }

    /// <summary>For dns: a provider of lego, such as <c>rfc2136</c>.</summary>
    public string? DnsProvider { get; init; }

    /// <summary>For dns: the provider's variables as <c>NAME=VALUE</c>. Write-only; empty keeps them.</summary>
    public ImmutableArray<string> DnsCredentials { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For dns: name servers to query instead of the system's.</summary>
    public ImmutableArray<string> DnsResolvers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For dns: whether not to wait for the zone's authoritative servers.</summary>
    public bool SkipPropagationCheck { get; init; }

    /// <summary>For an authority that requires external account binding: the key identifier that it issued.</summary>
    public string? EabKeyId { get; init; }

    /// <summary>The MAC key of that identifier, in Base64. Write-only; null keeps it.</summary>
    public string? EabMacKey { get; init; }
}

/// <summary>A DNS provider that the responding node can use for the DNS challenge.</summary>
/// <param name="Code">The value for <see cref="AcmeSettings.DnsProvider"/>.</param>
public sealed record DnsProvider(string Code)
{
    /// <summary>Its variables; empty in the list of all providers.</summary>
    public ImmutableArray<DnsProviderField> Fields { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>A variable for <see cref="AcmeSettings.DnsCredentials"/>.</summary>
/// <param name="Name">The variable's name.</param>
/// <param name="Description">Its meaning.</param>
/// <param name="IsCredential">Whether it belongs to the credentials. The others have defaults.</param>
public sealed record DnsProviderField(string Name, string Description, bool IsCredential);

/// <summary>How control of a name is proved.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<AcmeChallenge>))]
public enum AcmeChallenge
{
    /// <summary>HTTP-01: HAProxy responds on port 80 of the virtual IP.</summary>
    Http = 0,

    /// <summary>DNS-01: a TXT record is created. Wildcard names need it.</summary>
    Dns = 1,
}

/// <summary>The certificate that the dashboard and the API serve for its names.</summary>
public sealed record DashboardCertificate
{
    /// <summary>A managed certificate; null: only each node's own.</summary>
    public string? Name { get; init; }
}

/// <summary>One of several certificates that are created together.</summary>
/// <param name="Name">The name by which services refer to it.</param>
/// <param name="Settings">What creates it.</param>
public sealed record NamedCertificate(string Name, CertificateSettings Settings);

/// <summary>A request about certificates on the control socket.</summary>
public sealed record CertificateRequestMessage
{
    /// <summary>The size limit of <see cref="Batch"/>.</summary>
    public const int MaxBatch = 100;

    /// <summary>What is requested.</summary>
    public required CertificateAction Action { get; init; }

    /// <summary>The certificate.</summary>
    public string? Name { get; init; }

    /// <summary>For add and put.</summary>
    public CertificateSettings? Settings { get; init; }

    /// <summary>For add and put, instead of a name and settings: several certificates, all or none.</summary>
    public ImmutableArray<NamedCertificate> Batch { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The reason that the history records.</summary>
    public string? Reason { get; init; }
}

/// <summary>What a certificate request asks for. A change responds with its rollout.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<CertificateAction>))]
public enum CertificateAction
{
    /// <summary>All certificates.</summary>
    List = 0,

    /// <summary>Creates a certificate.</summary>
    Add = 1,

    /// <summary>Creates or replaces a certificate.</summary>
    Put = 2,

    /// <summary>Requests an ACME order now, or signs a self-signed certificate again.</summary>
    Renew = 3,

    /// <summary>Removes a certificate that is not in use.</summary>
    Remove = 4,

    /// <summary>Selects the certificate of the dashboard and the API; without a name, none.</summary>
    UseForDashboard = 5,

    /// <summary>Validates a put, changes nothing, and responds with a <see cref="CertificatePreview"/>.</summary>
    Preview = 6,

    /// <summary>The usable DNS providers; with a name, that one with its variables.</summary>
    DnsProviders = 7,
}

/// <summary>What to expect of valid certificate settings.</summary>
/// <param name="Warnings">Why an order will probably fail, or clients will reject the certificate.</param>
public sealed record CertificatePreview(ImmutableArray<string> Warnings);
