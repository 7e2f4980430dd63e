using System.Security.Cryptography.X509Certificates;

namespace Ha.Agent.LoadBalancing.Haproxy;

internal static class CertificateChain
{
    /// <summary>When clients begin to reject a certificate: at its own expiry, or at that of its issuer in the file.
    /// </summary>
    /// <remarks>Clients skip an expired certificate further up, such as a cross-signed root.</remarks>
    public static DateTimeOffset EndOf(X509Certificate2 leaf, ReadOnlySpan<byte> pem)
    {
        DateTime? issuerEnd = null;
        for (; PemEncoding.TryFindUtf8(pem, out var found); pem = pem[found.Location.End..])
        {
            if (!pem[found.Label].SequenceEqual("CERTIFICATE"u8)) continue;
            using var other = X509CertificateLoader.LoadCertificate(pem[found.Location]);
            if (Issues(other, leaf) && !(issuerEnd > other.NotAfter)) issuerEnd = other.NotAfter;
        }

        return new((issuerEnd < leaf.NotAfter ? issuerEnd.Value : leaf.NotAfter).ToUniversalTime());
    }

    public static bool Issues(X509Certificate2 issuer, X509Certificate2 subject) =>
        string.Equals(issuer.Subject, subject.Issuer, StringComparison.OrdinalIgnoreCase);
}
