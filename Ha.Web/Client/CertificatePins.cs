using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Ha.Hosting;

namespace Ha.Web.Client;

/// <summary>
/// Validates API certificates. If fingerprints are configured, only those are accepted. Otherwise a certificate must be
/// trusted by the system, or be the first seen at its address (trust on first use, stored in a file).
/// </summary>
internal sealed class CertificatePins
{
    public const string FileName = "api-certificates.json";

    private readonly Lock gate = new();
    private readonly ImmutableArray<string> pinned;
    private readonly string file;
    private ImmutableSortedDictionary<string, string> known;

    private CertificatePins(
        ImmutableArray<string> fingerprints, string file, ImmutableSortedDictionary<string, string> known)
    {
        pinned = fingerprints;
        this.file = file;
        this.known = known;
    }

    /// <exception cref="InvalidDataException">The file is invalid; the message gives the remedy.</exception>
    public static CertificatePins Load(string stateDirectory, ImmutableArray<string> fingerprints)
    {
        var path = Path.Combine(stateDirectory, FileName);
        if (!fingerprints.IsEmpty || !File.Exists(path))
            return new CertificatePins(fingerprints, path, ImmutableSortedDictionary<string, string>.Empty);
        try
        {
            var read = JsonSerializer.Deserialize<Dictionary<string, string>>(File.ReadAllBytes(path));
            return new CertificatePins(fingerprints, path, (read ?? []).ToImmutableSortedDictionary());
        }
        catch (JsonException error)
        {
            throw new InvalidDataException(
                $"Cannot read {path} ({error.Message}). It maps each API address to a certificate fingerprint. "
                + "Repair it, or delete it to trust the certificates that are seen next.", error);
        }
    }

    /// <summary>The reason for rejecting a certificate, with the remedy; null if it is accepted.</summary>
    public string? Refusal(Uri api, X509Certificate2? certificate, SslPolicyErrors errors)
    {
        if (certificate is null) return $"{api.Authority} presented no certificate.";
        var presented = certificate.GetCertHashString(HashAlgorithmName.SHA256);
        if (pinned.Length > 0)
        {
            return pinned.Contains(presented)
                ? null
                : $"The certificate of {api.Authority} has fingerprint {presented}, "
                    + "which is not listed in --api-fingerprint.";
        }

        return errors == SslPolicyErrors.None ? null : RefusalOfSelfSigned(api, presented);
    }

    private string? RefusalOfSelfSigned(Uri api, string presented)
    {
        lock (gate)
        {
            if (!known.TryGetValue(api.Authority, out var expected))
            {
                var updated = known.Add(api.Authority, presented);
                Write(updated);
                known = updated;
                return null;
            }

            return expected == presented
                ? null
                : $"The certificate of {api.Authority} changed: expected {expected}, received {presented}. "
                    + "The connection may be intercepted. If you renewed the certificate, "
                    + $"remove {api.Authority} from {file} and restart ha-web.";
        }
    }

    private void Write(ImmutableSortedDictionary<string, string> known) =>
        DurableFile.Replace(file, JsonSerializer.SerializeToUtf8Bytes(known));
}
