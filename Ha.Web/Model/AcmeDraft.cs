using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

/// <summary>The input of an ACME order, in the forms of a certificate and of a service.</summary>
/// <param name="hasSecrets">Whether the settings are the certificate's own, so that empty secrets stay unchanged.
/// </param>
public sealed class AcmeDraft(AcmeSettings? settings, bool hasSecrets)
{
    public string? Email { get; set; } = settings?.Email;
    public bool AcceptTerms { get; set; } = hasSecrets && settings?.AcceptTerms == true;
    public string? Directory { get; set; } = settings?.Directory;
    public string? DirectoryCa { get; set; } = settings?.DirectoryCa;
    public string? EabKeyId { get; set; } = settings?.EabKeyId;
    public string? EabMacKey { get; set; }
    public AcmeChallenge Challenge { get; set; } = settings?.Challenge ?? AcmeChallenge.Http;

    /// <summary>Another provider has other variables.</summary>
    public string DnsProvider
    {
        get;
        set
        {
            if (field != value) Variables.Clear();
            field = value;
        }
    } = settings?.DnsProvider ?? "";

    /// <summary>The values of the provider's own fields, by variable.</summary>
    public Dictionary<string, string?> Variables { get; } = new(StringComparer.Ordinal);

    /// <summary>Further variables, as lines.</summary>
    public string? DnsCredentials { get; set; }

    public string? DnsResolvers { get; set; } = Join(settings?.DnsResolvers ?? []);
    public bool SkipPropagationCheck { get; set; } = settings?.SkipPropagationCheck ?? false;

    public bool IsDns => Challenge == AcmeChallenge.Dns;
    public bool KeepsCredentials => hasSecrets && settings?.DnsProvider == DnsProvider;
    public bool KeepsMacKey => hasSecrets && settings?.EabKeyId is not null;

    /// <summary>The settings of the latest order, so that a second one does not ask for the authority again.</summary>
    public static AcmeSettings? Suggest(IEnumerable<ManagedCertificate> certificates) => certificates
        .Where(static certificate => certificate.Acme is not null).MaxBy(static latest => latest.NotBefore)?.Acme;

    /// <summary>Whether the browser may store the text of a field.</summary>
    public static bool IsPublic(string pointer) => pointer is "/acme/email" or "/acme/dnsProvider"
        or "/acme/dnsResolvers" or "/acme/directory" or "/acme/directoryCa" or "/acme/eabKeyId";

    public AcmeSettings ToSettings(List<ProblemError> errors)
    {
        if (!AcceptTerms) errors.Add(new("/acme/acceptTerms", "Accept the terms to order a certificate."));
        var variables = Variables.Where(static variable => Optional(variable.Value) is not null)
            .Select(static variable => $"{variable.Key}={Optional(variable.Value)}");
        return new()
        {
            Email = Required(Email, "/acme/email", errors),
            AcceptTerms = AcceptTerms,
            Directory = Optional(Directory),
            DirectoryCa = Optional(DirectoryCa),
            EabKeyId = Optional(EabKeyId),
            EabMacKey = Optional(EabMacKey),
            Challenge = Challenge,
            DnsProvider = IsDns ? Required(DnsProvider, "/acme/dnsProvider", errors) : null,
            DnsCredentials = IsDns ? [.. variables, .. Lines(DnsCredentials)] : [],
            DnsResolvers = IsDns ? Items(DnsResolvers) : [],
            SkipPropagationCheck = IsDns && SkipPropagationCheck,
        };
    }
}
