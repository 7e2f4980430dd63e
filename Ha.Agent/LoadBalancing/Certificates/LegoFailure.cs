using System.Text.RegularExpressions;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Turns the log of a failed lego into a short cause that every user may read.</summary>
internal static partial class LegoFailure
{
    private const int MaxLength = 500;
    private const string Mask = "***";

    // Shorter values are intervals and switches. Masking them would garble status codes and addresses.
    private const int MinSecretLength = 4;

    /// <summary>The result of the order. The error types are those of RFC 8555, section 6.7.</summary>
    public static OrderResult Explain(string log, AcmeOrder order, string node)
    {
        var settings = order.Record.Settings;
        var entries = EntryStart().Split(log);
        // For a failed program of the provider exec, lego's own error names only the exit code.
        var fatal = Array.Find(entries, static entry => entry.StartsWith(AcmeHooks.Cloudflare + ":")) ?? entries[^1];
        var cause = Redact(fatal, settings.DnsCredentials.Add($"EAB={settings.EabMacKey}"));
        var problem = settings switch
        {
            { DnsProvider: { } provider } when fatal.Contains("unrecognized DNS provider") =>
                CertificateMessages.CertificateProviderMissing(node, provider),
            { Challenge: AcmeChallenge.Http }
                when (Has("connection") || Has("unauthorized")) && !fatal.StartsWith(AcmeHooks.Binding) =>
                CertificateMessages.CertificateChallengeFailed(cause, order.Account.ChallengeRule()),
            _ => CertificateMessages.CertificateClientFailed(node, cause),
        };
        return new(null, problem, Has("rateLimited"));

        bool Has(string type) => fatal.Contains("urn:ietf:params:acme:error:" + type);
    }

    private static string Redact(string text, IEnumerable<string> credentials)
    {
        var secrets = credentials.Select(static entry => entry.Split('=', 2)[1].Trim())
            .Where(static value => value.Length >= MinSecretLength)
            .SelectMany(static value => (string[])
                [value, Uri.EscapeDataString(value), value.Replace("\\", "\\\\").Replace("\"", "\\\"")]);
        foreach (var secret in secrets.OrderByDescending(static secret => secret.Length))
            text = text.Replace(secret, Mask);
        // Some providers put tokens into URLs, also tokens that lego has read from a file.
        text = Blanks().Replace(UrlSecret().Replace(text, Mask), " ").Trim().TrimEnd('.');
        return text.Length <= MaxLength ? text : string.Concat(text.EnumerateRunes().Take(MaxLength)) + " [...]";
    }

    [GeneratedRegex(@"^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d ", RegexOptions.Multiline, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex EntryStart();

    [GeneratedRegex(@"(?<=\?)[^\s""]+|(?<=://)[^\s/@]+(?=@)", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex UrlSecret();

    [GeneratedRegex(@"[\s\p{Cc}\p{Cf}]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Blanks();
}
