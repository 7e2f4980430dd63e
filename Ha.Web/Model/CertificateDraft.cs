using System.Text;
using static Ha.Web.Model.FormText;

namespace Ha.Web.Model;

/// <summary>The input of the certificate form. Only the fields of the selected source are sent.</summary>
/// <param name="suggested">The ACME settings with which a new certificate starts.</param>
public sealed class CertificateDraft(ManagedCertificate? current, AcmeSettings? suggested = null)
{
    public string? Name { get; set; } = current?.Name;
    public CertificateSource Source { get; set; } = current?.Source ?? CertificateSource.Acme;
    public string? Names { get; set; } = Join(current?.Names ?? []);
    public ImmutableArray<byte[]> Files { get; set; } = [];
    public string? Pem { get; set; }
    public string? Password { get; set; }
    public AcmeDraft Acme { get; } = new(current?.Acme ?? suggested, hasSecrets: current?.Acme is not null);

    public CertificateSettings ToSettings(List<ProblemError> errors) =>
        Source == CertificateSource.Upload ? Upload(errors) : new()
        {
            Source = Source,
            Names = Items(Required(Names, "/names", errors)),
            Acme = Source == CertificateSource.Acme ? Acme.ToSettings(errors) : null,
        };

    private CertificateSettings Upload(List<ProblemError> errors)
    {
        var files = Optional(Pem) is { } pasted ? Files.Add(Encoding.UTF8.GetBytes(pasted)) : Files;
        if (files.IsEmpty) errors.Add(new("/pkcs12", "Select the certificate's files, or paste it as PEM."));
        return CertificateSettings.OfFiles(files) with { Password = string.IsNullOrEmpty(Password) ? null : Password };
    }
}
