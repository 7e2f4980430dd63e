using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Agent.LoadBalancing.Certificates;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>A root that signs through a new intermediate each time. All instances have the same names.</summary>
internal sealed class PrivateAuthority
{
    private static readonly DateTimeOffset From = DateTimeOffset.UtcNow.AddDays(-1), To = From.AddDays(30);

    public X509Certificate2 Root { get; } = Authority("Root", issuer: null);

    /// <summary>The file for HAProxy.</summary>
    public string Issue(string host, bool withChain = true)
    {
        using var intermediate = Authority("Intermediate", Root);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var leaf = Sign(SelfSignedCertificate.Request(key, host, [host]), intermediate);
        return $"{leaf.ExportCertificatePem()}\n{(withChain ? intermediate.ExportCertificatePem() : "")}\n"
            + $"{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    private static X509Certificate2 Authority(string name, X509Certificate2? issuer)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        if (issuer is null) return request.CreateSelfSigned(From, To);
        using var signed = Sign(request, issuer);
        return signed.CopyWithPrivateKey(key);
    }

    private static X509Certificate2 Sign(CertificateRequest request, X509Certificate2 issuer)
    {
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromCertificate(
            issuer, includeKeyIdentifier: true, includeIssuerAndSerial: false));
        return request.Create(issuer, From, To, RandomNumberGenerator.GetBytes(8));
    }
}
