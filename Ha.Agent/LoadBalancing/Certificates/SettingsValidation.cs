using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography.X509Certificates;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Validates and normalizes the values that become paths, arguments and environment variables. An invalid one throws a
/// <see cref="CertificateException"/>.
/// </summary>
internal static class SettingsValidation
{
    private const int MaxNames = 100, MaxCredentials = 32, MaxResolvers = 8, MaxValueLength = 16 << 10;

    public static string Name(string? name)
    {
        Require(name is { Length: <= 64 } && IsWord(name, "._-") && char.IsAsciiLetterOrDigit(name[0]), "/name",
            "a certificate's name has 1 to 64 letters, digits, '.', '_' or '-', and begins with a letter or digit");
        return name;
    }

    /// <summary>The DNS names and IP addresses to cover, in lower-case ASCII and without duplicates.</summary>
    public static ImmutableArray<string> Names(ImmutableArray<string> names)
    {
        Require(names.Length is > 0 and <= MaxNames, "/names", $"a certificate needs 1 to {MaxNames} names to cover");
        return [.. names.Select(static (name, index) => Host(name?.Trim() ?? "") ?? throw new CertificateException(
            "/names", $"name {index + 1} is invalid; use a form such as shop.example.com, *.example.com or 192.0.2.1"))
            .Distinct()];
    }

    /// <summary>ACME settings. Without credentials, they keep the previous ones of the same provider.</summary>
    public static AcmeSettings Acme(AcmeSettings? given, ImmutableArray<string> names, AcmeSettings? previous)
    {
        Require(given is not null, "/acme", "an ACME certificate needs ACME settings with an email address");
        Require(given.Email is { Length: <= 200 } && given.Email.Split('@') is [var user, var domain]
            && IsWord(user, "._+=-'") && IsDnsName(domain), "/acme/email",
            "the email address is invalid; use a form such as admin@example.com");
        Require(given.AcceptTerms, "/acme/acceptTerms", "accept the authority's terms of service to order from it");
        Require(!names.Any(static name => IPAddress.TryParse(name, out _)), "/names",
            "an ACME certificate cannot cover an IP address; use DNS names, or a self-signed certificate");
        var common = new AcmeSettings
        {
            Email = given.Email, AcceptTerms = true,
            Directory = string.IsNullOrWhiteSpace(given.Directory) ? null : DirectoryUrl(given.Directory),
            DirectoryCa = string.IsNullOrWhiteSpace(given.DirectoryCa) ? null : Authorities(given.DirectoryCa),
        };
        if (!string.IsNullOrWhiteSpace(given.EabKeyId) || !string.IsNullOrWhiteSpace(given.EabMacKey))
            common = WithBinding(common, given, previous);
        if (given.Challenge != AcmeChallenge.Dns)
        {
            Require(!names.Any(static name => name[0] == '*'), "/acme/challenge",
                "a wildcard name needs the DNS challenge");
            Require(string.IsNullOrEmpty(given.DnsProvider), "/acme/challenge",
                "a DNS provider is only used by the DNS challenge; select that challenge, or omit the provider");
            return common;
        }

        Require(given.DnsProvider is { Length: <= 64 } and not "manual" && IsWord(given.DnsProvider, "-"),
            "/acme/dnsProvider", "the DNS challenge needs an automatic provider, such as cloudflare or rfc2136");
        Require(given.DnsResolvers.Length <= MaxResolvers && given.DnsResolvers.All(IsResolver), "/acme/dnsResolvers",
            $"name at most {MaxResolvers} resolvers, each as HOST or HOST:PORT");
        return common with
        {
            Challenge = AcmeChallenge.Dns, DnsProvider = given.DnsProvider, DnsResolvers = given.DnsResolvers,
            SkipPropagationCheck = given.SkipPropagationCheck,
            DnsCredentials = given.DnsCredentials.IsEmpty && previous?.DnsProvider == given.DnsProvider
                ? previous.DnsCredentials : Credentials(given.DnsCredentials),
        };
    }

    // Without a MAC key, the previous one of the same identifier stays.
    private static AcmeSettings WithBinding(AcmeSettings settings, AcmeSettings given, AcmeSettings? previous)
    {
        var id = given.EabKeyId?.Trim();
        Require(id is { Length: > 0 and <= 256 } && !id.Any(char.IsControl), "/acme/eabKeyId",
            "external account binding needs the key identifier that the authority has issued");
        var key = string.IsNullOrWhiteSpace(given.EabMacKey) && previous?.EabKeyId == id ? previous.EabMacKey
            : given.EabMacKey?.Trim().TrimEnd('=').Replace('+', '-').Replace('/', '_');
        Require(key is { Length: > 0 and <= 1024 } && Base64Url.IsValid(key), "/acme/eabMacKey",
            "external account binding needs the MAC key that the authority has issued, in Base64");
        return settings with { EabKeyId = id, EabMacKey = key };
    }

    private static ImmutableArray<string> Credentials(ImmutableArray<string> entries)
    {
        const string pointer = "/acme/dnsCredentials";
        Require(entries.Length <= MaxCredentials, pointer, $"at most {MaxCredentials} credentials are allowed");
        HashSet<string> seen = [];
        foreach (var (index, entry) in entries.Index())
        {
            var name = entry?.Split('=', 2) is [var left, { Length: <= MaxValueLength } value] && !value.Contains('\0')
                ? left : "";
            Require(IsWord(name, "_"), pointer,
                $"credential {index + 1} must have the form NAME=VALUE, with at most {MaxValueLength >> 10} KiB");
            Require(seen.Add(name), pointer, $"credential {index + 1} repeats the name of an earlier one");
            Require(name is not ("PATH" or "HOME" or "LEGO_CA_CERTIFICATES" or ['L', 'D', '_', ..]), pointer,
                $"credential {index + 1} sets a reserved variable: PATH, HOME, LEGO_CA_CERTIFICATES or LD_*");
        }

        return entries;
    }

    private static string DirectoryUrl(string text) =>
        text.Length <= 1000 && Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "https", UserInfo: "" } && Host(url.DnsSafeHost) is not null ? url.AbsoluteUri
        : throw new CertificateException("/acme/directory", "the directory must be an https:// URL without a password");

    // Encoded again, because every reader sees this value and the pasted text may include a key.
    private static string Authorities(string text)
    {
        var invalid = new CertificateException(
            "/acme/directoryCa", $"the authority's certificate must be PEM text of at most {MaxValueLength >> 10} KiB");
        X509Certificate2Collection certificates = [];
        try
        {
            if (text.Length > MaxValueLength) throw invalid;
            foreach (var block in PemBlock.Parse(text).Where(static block => block.Label == "CERTIFICATE"))
                certificates.Add(X509CertificateLoader.LoadCertificate(block.Data));
            return certificates.Count > 0 ? certificates.ExportCertificatePems() + "\n" : throw invalid;
        }
        catch (Exception error) when (error is CryptographicException or CertificateException)
        {
            throw invalid;
        }
        finally
        {
            foreach (var certificate in certificates) certificate.Dispose();
        }
    }

    private static string? Host(string name)
    {
        // The parser also accepts abbreviations such as "10.1", and a port.
        if (IPAddress.TryParse(name, out var address))
            return address.ToString() == name || (name.Contains(':') && IsWord(name, ":.")) ? address.ToString() : null;
        var wildcard = name.StartsWith("*.", StringComparison.Ordinal) ? "*." : "";
        try
        {
            var ascii = new IdnMapping().GetAscii(name[wildcard.Length..].ToLowerInvariant()).TrimEnd('.');
            return IsDnsName(ascii) && wildcard.Length + ascii.Length <= 253 ? wildcard + ascii : null;
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    private static bool IsDnsName(string name) => !name.Split('.')[^1].All(char.IsAsciiDigit) && name.Split('.')
        .All(static label => IsWord(label, "-_") && label.Length <= 63 && label[0] != '-' && label[^1] != '-');

    private static bool IsResolver(string? text) => text is { Length: <= 260 } && IsWord(text, ".-:[]")
        && (IPEndPoint.TryParse(text, out _) || Uri.TryCreate($"dns://{text}", UriKind.Absolute, out _));

    private static bool IsWord(string text, string punctuation) =>
        text.Length > 0 && text.All(letter => char.IsAsciiLetterOrDigit(letter) || punctuation.Contains(letter));

    private static void Require([DoesNotReturnIf(false)] bool condition, string pointer, string message)
    {
        if (!condition) throw new CertificateException(pointer, message);
    }
}
