using System.Security.Cryptography.X509Certificates;
using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>What the list and the renewal schedule need to know of a certificate file.</summary>
internal sealed record CertificateFacts(
    ImmutableArray<string> Names, string Issuer, DateTimeOffset NotBefore, DateTimeOffset NotAfter, string Fingerprint)
{
    /// <summary>The first line of a file that the cluster has signed. It is part of the stored format.</summary>
    public const string SelfSignedMark = "# ha-appliance: self-signed\n";

    /// <summary>The first line of a file that waits for its first ACME order.</summary>
    public const string PlaceholderMark = "# ha-appliance: placeholder\n";

    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    public bool IsSelfSigned { get; init; }

    public bool IsPlaceholder { get; init; }

    /// <summary>Whether an authority has signed it, and the file has no further certificate.</summary>
    public bool LacksIssuer { get; init; }

    /// <summary>Whether its extended key usage omits TLS servers.</summary>
    public bool ExcludesServers { get; init; }

    /// <summary>That of the certificate itself, even if its issuer expires earlier.</summary>
    public TimeSpan Lifetime { get; } = NotAfter - NotBefore;

    public bool OutlivesIssuer => NotAfter < NotBefore + Lifetime;

    public static CertificateFacts Parse(byte[] file)
    {
        var text = Encoding.ASCII.GetString(file);
        using var leaf = X509Certificate2.CreateFromPem(text);
        return Of(leaf) with
        {
            NotAfter = CertificateChain.EndOf(leaf, file),
            IsSelfSigned = text.StartsWith(SelfSignedMark, StringComparison.Ordinal),
            IsPlaceholder = text.StartsWith(PlaceholderMark, StringComparison.Ordinal),
            LacksIssuer = leaf.Subject != leaf.Issuer && text.AsSpan().Count("-----BEGIN CERTIFICATE-----") == 1,
            ExcludesServers = leaf.Extensions.OfType<X509EnhancedKeyUsageExtension>()
                .Any(static usage => usage.EnhancedKeyUsages[ServerAuthentication] is null),
        };
    }

    private static CertificateFacts Of(X509Certificate2 leaf)
    {
        var names = leaf.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(static extension => extension.EnumerateDnsNames()
                .Concat(extension.EnumerateIPAddresses().Select(static address => address.ToString())))
            .DefaultIfEmpty(leaf.GetNameInfo(X509NameType.SimpleName, forIssuer: false));
        var issuer = leaf.GetNameInfo(X509NameType.SimpleName, forIssuer: true);
        // Common names such as "R11" mean little without the organization.
        var organization = leaf.IssuerName.EnumerateRelativeDistinguishedNames()
            .FirstOrDefault(static part => !part.HasMultipleElements && part.GetSingleElementType().Value == "2.5.4.10")
            ?.GetSingleElementValue() ?? "";
        return new([.. names.Select(Printable)],
            Printable(issuer.Contains(organization) ? issuer : $"{issuer} ({organization})"),
            new(leaf.NotBefore.ToUniversalTime()), new(leaf.NotAfter.ToUniversalTime()),
            leaf.GetCertHashString(HashAlgorithmName.SHA256));
    }

    // A subject may contain line breaks and a terminal's escape sequences.
    private static string Printable(string text) => string.Concat(text.Select(static c =>
        char.IsControl(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format ? '?' : c));
}
