using System.Security.Cryptography.X509Certificates;

namespace Ha.Agent.Commands.Setup;

internal static class SetupCertificates
{
    /// <summary>Name in the certificate of an invitation. It proves nothing: the code does.</summary>
    public const string InvitationName = "ha-invitation";

    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";
    private const int Years = 10;

    public static X509Certificate2 OfOneHour() =>
        Make(InvitationName, [InvitationName], DateTimeOffset.UtcNow.AddHours(1));

    /// <summary>For API and dashboard of all nodes: PKCS#12 without a password.</summary>
    /// <param name="names">Host names and addresses that browsers use.</param>
    public static byte[] OfCluster(string cluster, IEnumerable<string> names)
    {
        using var made = Make(cluster, names, DateTimeOffset.UtcNow.AddYears(Years));
        return made.Export(X509ContentType.Pkcs12);
    }

    private static X509Certificate2 Make(string subject, IEnumerable<string> names, DateTimeOffset until)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var name = new X500DistinguishedNameBuilder();
        name.AddOrganizationName("HaAppliance");
        name.AddCommonName(subject);
        var request = new CertificateRequest(name.Build(), key, HashAlgorithmName.SHA256);
        var alternatives = new SubjectAlternativeNameBuilder();
        foreach (var one in names.Distinct())
        {
            if (IPAddress.TryParse(one, out var address)) alternatives.AddIpAddress(address);
            else alternatives.AddDnsName(one);
        }

        request.CertificateExtensions.Add(alternatives.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(false, false, 0, critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([new Oid(ServerAuthentication)], critical: false));
        // A day earlier: the clocks of the two sides need not agree.
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), until);
    }
}
