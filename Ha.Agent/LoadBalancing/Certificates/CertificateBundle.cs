using System.Security.Cryptography.X509Certificates;
using Ha.Core.Contracts;
using static Ha.Agent.LoadBalancing.Haproxy.CertificateChain;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Turns an upload into the PEM text that HAProxy loads: the certificate, its issuers in order, and the plain key.
/// Unusable input throws a <see cref="CertificateException"/>.
/// </summary>
internal static class CertificateBundle
{
    public const int MaxBytes = 256 << 10;

    private const int MinRsaBits = 2048;
    private const int InvalidPassword = unchecked((int)0x80070056);
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(1);

    /// <summary>From PEM blocks and DER files, in any order.</summary>
    public static string FromPem(
        string text, string? password, DateTimeOffset now, params ImmutableArray<byte[]> der) =>
        Assemble("/pem", text.Length + der.Sum(static file => file?.Length ?? 0), now, certificates =>
        {
            var blocks = PemBlock.Parse(text).Concat(der.Select(DerFiles.ToBlock)).SelectMany(DerFiles.Unpack).ToList();
            foreach (var block in blocks.Where(static block => block.Label == "CERTIFICATE"))
                certificates.Add(X509CertificateLoader.LoadCertificate(block.Data));
            if (certificates.Count == 0)
            {
                throw new CertificateException("/pem", UnsupportedFormats.OfBlocks(blocks)
                    ?? "the upload contains no certificate; include the block '-----BEGIN CERTIFICATE-----'");
            }

            var keys = blocks.Where(static block => block.Label.EndsWith("PRIVATE KEY", StringComparison.Ordinal))
                .DistinctBy(static block => Convert.ToHexString(block.Data));
            return PrivateKeys.Read(OnlyKey("/pem", keys), password);
        });

    public static string FromPkcs12(byte[] file, string? password, DateTimeOffset now) =>
        Assemble("/pkcs12", file.Length, now, certificates =>
        {
            if (UnsupportedFormats.OfFile(file) is { } format) throw new CertificateException("/pkcs12", format);
            var limits = new Pkcs12LoaderLimits
            {
                MacIterationLimit = PrivateKeys.MaxIterations, IndividualKdfIterationLimit = PrivateKeys.MaxIterations,
                TotalKdfIterationLimit = 4 * PrivateKeys.MaxIterations,
            };
            certificates.AddRange(
                X509CertificateLoader.LoadPkcs12Collection(file, password, X509KeyStorageFlags.Exportable, limits));
            var owner = OnlyKey("/pkcs12", certificates.Where(static certificate => certificate.HasPrivateKey));
            return (AsymmetricAlgorithm?)owner.GetRSAPrivateKey() ?? owner.GetECDsaPrivateKey()
                ?? throw new CertificateException("/pkcs12", "the private key is neither an RSA nor an EC key");
        });

    private static T OnlyKey<T>(string pointer, IEnumerable<T> keys) => keys.ToList() switch
    {
        [var only] => only,
        [] => throw new CertificateException(pointer, "the upload contains no private key; add the certificate's key"),
        _ => throw new CertificateException(
            pointer, "the upload contains several private keys; upload each certificate separately"),
    };

    // `read` adds the certificates to the list and returns the key.
    private static string Assemble(
        string pointer, int size, DateTimeOffset now, Func<List<X509Certificate2>, AsymmetricAlgorithm> read)
    {
        if (size > MaxBytes)
        {
            throw new CertificateException(ChangeRejectionKind.TooLarge,
                $"the upload exceeds {MaxBytes >> 10} KiB; include only the certificate, its chain and its key");
        }

        List<X509Certificate2> certificates = [];
        try
        {
            using var key = read(certificates);
            var publicKey = key.ExportSubjectPublicKeyInfo();
            var leaf = certificates
                .Where(candidate => candidate.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(publicKey))
                .MaxBy(static candidate => candidate.NotAfter) ?? throw new CertificateException(pointer,
                    certificates.Exists(candidate => UnsupportedFormats.HasPointOf(candidate, key))
                        ? $"the key or the certificate has {UnsupportedFormats.EcEncoding}, and have a certificate "
                            + "with that encoding reissued"
                        : "the private key does not match the certificate; use the key with which it was requested");
            var chain =
                string.Concat(Chain(leaf, certificates).Select(static link => link.ExportCertificatePem() + "\n"));
            return Defect(chain, key, now) is { } defect ? throw new CertificateException(pointer, defect)
                : chain + key.ExportPkcs8PrivateKeyPem() + "\n";
        }
        catch (Exception error) when (error is CryptographicException or NotSupportedException)
        {
            throw error.HResult == InvalidPassword
                ? new CertificateException("/password", "the password of the PKCS#12 file is missing or wrong")
                : new CertificateException(pointer, $"the upload is damaged or has another format: {error.Message}");
        }
        finally
        {
            foreach (var certificate in certificates) certificate.Dispose();
        }
    }

    private static string? Defect(string chain, AsymmetricAlgorithm key, DateTimeOffset now)
    {
        // Whatever is stored must be readable for the list.
        var facts = CertificateFacts.Parse(Encoding.ASCII.GetBytes(chain));
        var first = facts.OutlivesIssuer ? "certificate of its issuer" : "certificate";
        if (facts.NotAfter <= now)
            return $"the {first} expired on {facts.NotAfter:yyyy-MM-dd HH:mm} UTC; use a current one";
        if (facts.NotBefore > now + ClockTolerance)
            return $"the certificate is not valid before {facts.NotBefore:yyyy-MM-dd HH:mm} UTC; check the clock";
        return key is RSA { KeySize: < MinRsaBits }
            ? $"the RSA key has {key.KeySize} bits, which clients reject; use at least {MinRsaBits}" : null;
    }

    // A cross-signed issuer is preferred to its self-signed twin, because older clients need it.
    private static List<X509Certificate2> Chain(X509Certificate2 leaf, List<X509Certificate2> candidates)
    {
        List<X509Certificate2> chain = [leaf];
        while (!Issues(chain[^1], chain[^1])
            && candidates.Where(candidate => Issues(candidate, chain[^1]) && !chain.Contains(candidate))
                .MaxBy(static candidate => (!Issues(candidate, candidate), candidate.NotAfter)) is { } issuer)
            chain.Add(issuer);
        return chain;
    }
}
