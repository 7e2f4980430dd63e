using System.Text;
using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

/// <summary>The input of the certificate form. Only the fields of the selected source are sent.</summary>
public sealed class CertificateDraft(ManagedCertificate? current)
{
    public string? Name { get; set; } = current?.Name;
    public CertificateSource Source { get; set; } = current?.Source ?? CertificateSource.Acme;
    public string? Names { get; set; } = Join(current?.Names ?? []);
    public ImmutableArray<byte[]> Files { get; set; } = [];
    public string? Pem { get; set; }
    public string? Password { get; set; }
    public string? Email { get; set; } = current?.Acme?.Email;
    public bool AcceptTerms { get; set; } = current?.Acme?.AcceptTerms ?? false;
    public string? Directory { get; set; } = current?.Acme?.Directory;
    public string? DirectoryCa { get; set; } = current?.Acme?.DirectoryCa;
    public AcmeChallenge Challenge { get; set; } = current?.Acme?.Challenge ?? AcmeChallenge.Http;
    public string? DnsProvider { get; set; } = current?.Acme?.DnsProvider;
    public string? DnsCredentials { get; set; }
    public string? DnsResolvers { get; set; } = Join(current?.Acme?.DnsResolvers ?? []);
    public bool SkipPropagationCheck { get; set; } = current?.Acme?.SkipPropagationCheck ?? false;

    public bool IsDns => Challenge == AcmeChallenge.Dns;

    public CertificateSettings ToSettings(List<ProblemError> errors) =>
        Source == CertificateSource.Upload ? Upload(errors) : new()
        {
            Source = Source,
            Names = Items(Required(Names, "/names", errors)),
            Acme = Source == CertificateSource.Acme ? Acme(errors) : null,
        };

    private static bool IsPem(byte[] file) => file.AsSpan().IndexOf("-----BEGIN "u8) >= 0;

    private CertificateSettings Upload(List<ProblemError> errors)
    {
        var pem = Optional(string.Join('\n',
            Files.Where(IsPem).Select(static file => Encoding.UTF8.GetString(file).TrimStart('\uFEFF')).Append(Pem)));
        var archives = Files.RemoveAll(IsPem);
        if (archives.Length != (pem is null ? 1 : 0))
            errors.Add(new("/pkcs12", "Provide either the certificate and its key as PEM, or one PKCS#12 file."));
        return new()
        {
            Source = Source, Pem = pem, Pkcs12 = archives.FirstOrDefault(),
            Password = string.IsNullOrEmpty(Password) ? null : Password,
        };
    }

    private AcmeSettings Acme(List<ProblemError> errors)
    {
        if (!AcceptTerms) errors.Add(new("/acme/acceptTerms", "Accept the terms to order a certificate."));
        return new()
        {
            Email = Required(Email, "/acme/email", errors),
            AcceptTerms = AcceptTerms,
            Directory = Optional(Directory),
            DirectoryCa = Optional(DirectoryCa),
            Challenge = Challenge,
            DnsProvider = IsDns ? Required(DnsProvider, "/acme/dnsProvider", errors) : null,
            DnsCredentials = IsDns ? Lines(DnsCredentials) : [],
            DnsResolvers = IsDns ? Items(DnsResolvers) : [],
            SkipPropagationCheck = IsDns && SkipPropagationCheck,
        };
    }
}
