using System.Text.RegularExpressions;

namespace Ha.Core.Masking;

/// <summary>
/// Masks what a message quotes from sources that the caller cannot read: files on other nodes, rejected or expired
/// configurations, and the output of programs. Stored events and older agents supply these only as finished sentences,
/// so the quotation is found by the words that introduce it. It extends to the end of the text. Never remove a pattern:
/// stored events keep their wording.
/// </summary>
public static partial class Quotations
{
    private const string Replacement = "${kept}" + SafeValues.Mask;

    public static string MaskConfiguration(string text)
    {
        if (text.AsSpan().IndexOfAny(':', '/', '\'') < 0) return text;
        text = Url().Replace(text, static url => SafeValues.Url(url.Value));
        text = HaproxyLine().Replace(HaproxyError().Replace(text, Replacement), Replacement);
        return ConfiguredValue().Replace(text, Replacement);
    }

    public static string MaskOutput(string text) =>
        text.Contains(':', StringComparison.Ordinal) ? Output().Replace(text, Replacement) : text;

    /// <summary>
    /// The agent shortens long output, also in the middle of a secret. The last word is masked whatever it is: masking
    /// only the start of a known secret would let a caller guess that secret letter by letter.
    /// </summary>
    public static string MaskShortenedTokens(string text) => ShortenedWord().Replace(text, SafeValues.Mask);

    /// <summary>For use while the secrets are unknown: every quotation follows a colon or a quotation mark.</summary>
    public static string MaskAll(string text) => Any().Replace(text, Replacement);

    [GeneratedRegex(@"(?<![a-z0-9+.-])[a-z][a-z0-9+.-]*://\S*[^\s.,;:)'""`]", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex Url();

    [GeneratedRegex(@"(?<!\S)\S{4,}?(?= ?(…|\.\.\.))", SafeValues.Options, SafeValues.TimeoutMs)]
    private static partial Regex ShortenedWord();

    // The file and the line number stay.
    [GeneratedRegex(@"(?<kept>(\[/[^\s\[\]]+:\d+\]( ?:)?|\bline \d+( of \S+)?:) ).+",
        SafeValues.Options | RegexOptions.Singleline, SafeValues.TimeoutMs)]
    private static partial Regex HaproxyLine();

    [GeneratedRegex(@"(?<kept>(haproxy -c|passes its check|HAProxy did not start|goes on as it was"
        + @"|keeps its (current|previous) configuration"
        + @"|(version \S+ failed|run a rollback|nothing was changed|was rolled back); output: [^\s:]+): )"
        + @"(?!(parsing )?\[/[^\s\[\]]+:\d+\]( ?:)? |line \d+: |\S+ is (refused|rejected) by haproxy -c: ).+",
        SafeValues.Options | RegexOptions.Singleline, SafeValues.TimeoutMs)]
    private static partial Regex HaproxyError();

    // Differences between nodes, validation errors, and the text that a health check expects.
    [GeneratedRegex(@"(?<kept>(?<!\S)/(resources|checks|fencing|services)(/\S*)? is (?=[""{\[]|missing)"
        + @"|/services/\d+/\w+(Headers|Lines)(/\S*)?: "
        + @"|/(parameters|arguments|endpoints)(/\S*)?: |(without the text|does not contain) (?=')).+",
        SafeValues.Options | RegexOptions.Singleline, SafeValues.TimeoutMs)]
    private static partial Regex ConfiguredValue();

    [GeneratedRegex(@"(?<kept>((exited with|by signal) \d+( \([^()]*\))?|were killed|was killed|code is lost|it said"
        + @"|found it not running|is degraded|[;.] output): ).+",
        SafeValues.Options | RegexOptions.Singleline, SafeValues.TimeoutMs)]
    private static partial Regex Output();

    [GeneratedRegex(@"(?<kept>: | (?=['""`])).+", SafeValues.Options | RegexOptions.Singleline, SafeValues.TimeoutMs)]
    private static partial Regex Any();
}
