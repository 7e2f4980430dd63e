using System.Text.RegularExpressions;
using Ha.Core.Model;

namespace Ha.Api.LoadBalancing.Haproxy;

/// <summary>
/// Redacts a line of <c>haproxy.cfg</c> conservatively: everything after a keyword that suggests a secret.
/// </summary>
internal static partial class LineRedaction
{
    private const int Limit = 1000;
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture;

    /// <summary>Also hides private keys: a PEM file may be pasted into the configuration, or named as one.</summary>
    public static IEnumerable<string> HideInFile(IEnumerable<string> lines)
    {
        var inKey = false;
        foreach (var line in lines)
        {
            var isMarker = line.Contains("PRIVATE KEY-----", StringComparison.Ordinal);
            yield return inKey || isMarker ? SecretParameters.Hidden : Hide(line);
            if (isMarker)
            {
                inKey = line.LastIndexOf("-----BEGIN", StringComparison.Ordinal)
                    > line.LastIndexOf("-----END", StringComparison.Ordinal);
            }
        }
    }

    public static string Hide(string line)
    {
        line = InAddress().Replace(line, $"://{SecretParameters.Hidden}@");
        line = Statistics().Replace(line, $"${{before}}{SecretParameters.Hidden}");
        line = Scheme().Replace(line, $"${{before}}{SecretParameters.Hidden}");
        return Named().Replace(line, $"${{before}}{SecretParameters.Hidden}");
    }

    // http://anna:hunter2@10.0.0.1/
    [GeneratedRegex(@"://[^/\s@]+@", Options, Limit)]
    private static partial Regex InAddress();

    // stats auth anna:hunter2
    [GeneratedRegex(@"(?<before>\bstats\s+auth\s+[^:\s]+:).*$", Options, Limit)]
    private static partial Regex Statistics();

    // "Basic YW5uYTpodW50ZXIy", also with its blank escaped
    [GeneratedRegex(@"(?<before>\b(basic|bearer|digest)\\?\s+)[^\s""']+", Options, Limit)]
    private static partial Regex Scheme();

    // password $5$…, setenv DB_PASS …, set-header X-Api-Key …, ca-sign-pass …, hdr(authorization) -m str …
    [GeneratedRegex(
        @"(?<before>(passw(or)?d|passphrase|[-_]pass|secret|token|credential|authorization|[-_]key)\b[^\w]).*$",
        Options, Limit)]
    private static partial Regex Named();
}
