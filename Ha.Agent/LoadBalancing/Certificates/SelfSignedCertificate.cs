using System.Security.Cryptography.X509Certificates;

namespace Ha.Agent.LoadBalancing.Certificates;

internal static class SelfSignedCertificate
{
    // Apple's clients reject a longer lifetime, even if the user trusts the certificate.
    private const int Days = 824;
    private const int MaxCommonName = 64;
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    public static string CreateFile(IReadOnlyList<string> names, DateTimeOffset now, bool isPlaceholder)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var subject = names.FirstOrDefault(static name => name.Length <= MaxCommonName) ?? "HaAppliance";
        var request = Request(key, subject, names);
        // A day earlier: the clocks of clients need not agree.
        using var certificate = request.Create(request.SubjectName, X509SignatureGenerator.CreateForECDsa(key),
            now.AddDays(-1), now.AddDays(Days - 1), RandomNumberGenerator.GetBytes(16));
        return (isPlaceholder ? CertificateFacts.PlaceholderMark : CertificateFacts.SelfSignedMark)
            + $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    /// <summary>The unsigned certificate for DNS names and IP addresses.</summary>
    public static CertificateRequest Request(ECDsa key, string commonName, IEnumerable<string> names)
    {
        var subject = new X500DistinguishedNameBuilder();
        subject.AddOrganizationName("HaAppliance");
        subject.AddCommonName(commonName);
        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var name in names.Distinct())
        {
            if (IPAddress.TryParse(name, out var address)) alternatives.AddIpAddress(address);
            else alternatives.AddDnsName(name);
        }

        return new CertificateRequest(subject.Build(), key, HashAlgorithmName.SHA256)
        {
            CertificateExtensions =
            {
                alternatives.Build(),
                new X509BasicConstraintsExtension(false, false, 0, critical: true),
                new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true),
                new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication)], critical: false),
            },
        };
    }
}
