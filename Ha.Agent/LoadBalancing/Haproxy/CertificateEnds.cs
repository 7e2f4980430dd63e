using System.Security.Cryptography.X509Certificates;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Tracks the certificates of an HAProxy that expire soon. Belongs to one thread.</summary>
internal sealed class CertificateEnds
{
    private static readonly TimeSpan Soon = TimeSpan.FromDays(14);

    private const int MaxFileLength = 1024 * 1024;

    private readonly HashSet<(HaproxyCertificate Certificate, bool HasEnded)> reported = [];

    /// <summary>The certificates that expire within two weeks or have expired, earliest first.</summary>
    public static ImmutableArray<HaproxyCertificate> Find(HaproxyFiles files, DateTimeOffset now) =>
        [.. files.Certificates.Select(Read).OfType<HaproxyCertificate>()
            .Where(certificate => certificate.EndsAt - now <= Soon).OrderBy(static certificate => certificate.EndsAt)];

    /// <summary>Those that must be reported: each once before it expires, and once after.</summary>
    public ImmutableArray<HaproxyCertificate> TakeUnreported(
        ImmutableArray<HaproxyCertificate> ending, DateTimeOffset now)
    {
        var updates = ending.Where(certificate => reported.Add((certificate, certificate.EndsAt <= now)))
            .ToImmutableArray();
        // A renewed certificate is reported again before its next expiry.
        reported.RemoveWhere(one => !ending.Contains(one.Certificate));
        return updates;
    }

    /// <summary>When it expires or expired, as the predicate of a message.</summary>
    public static Message Validity(HaproxyCertificate certificate, DateTimeOffset now) => certificate.EndsAt <= now
        ? HaproxyFileMessages.HaproxyCertificateExpired(certificate.EndsAt)
        : HaproxyFileMessages.HaproxyCertificateExpires(certificate.EndsAt, certificate.EndsAt - now);

    // The first certificate of a file is its own; those after it lead to the authority. A key may be in there too.
    private static HaproxyCertificate? Read(string path)
    {
        byte[] text = [];
        try
        {
            if (new FileInfo(path).Length > MaxFileLength) return null;
            text = File.ReadAllBytes(path);
            var rest = text.AsSpan();
            while (PemEncoding.TryFindUtf8(rest, out var found))
            {
                if (rest[found.Label].SequenceEqual("CERTIFICATE"u8))
                {
                    using var one = X509CertificateLoader.LoadCertificate(rest[found.Location]);
                    return new HaproxyCertificate(path, one.GetNameInfo(X509NameType.DnsName, forIssuer: false),
                        CertificateChain.EndOf(one, rest));
                }

                rest = rest[found.Location.End..];
            }

            return null;
        }
        catch (Exception unreadable)
            when (unreadable is CryptographicException || HaproxyFiles.IsUnreadable(unreadable))
        {
            // haproxy -c reports the error.
            return null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }
}
