using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>Reads ha.cf (docs/reference/node-configuration.md).</summary>
public static class HaCfParser
{
    /// <summary>In characters. Heartbeat splits longer lines.</summary>
    public const int MaxLineLength = 5119;

    private const string CommentHint = "; comments start with `#`";

    // The same as Heartbeat's.
    private static readonly char[] Delimiters = [' ', '\t', ',', '\r', '\f'];

    /// <summary>Reads ha.cf. Never throws; every error is a finding.</summary>
    /// <param name="text">Content, one character per byte.</param>
    /// <param name="nodes">Returned despite unrelated errors; empty if they are unknown.</param>
    /// <returns>The configuration; null when an error makes it unusable.</returns>
    internal static HaCf? Parse(
        string file, string text, string localNode, HostFacts host, ICollection<ConfigurationFinding> findings,
        out ImmutableArray<string> nodes)
    {
        var located = new FileFindings(file, findings);
        var draft = new HaCfDraft(localNode.ToLowerInvariant(), host, located);
        var number = 0;
        foreach (var line in ConfigurationLines.Split(text))
        {
            number++;
            if (located.IsFull) break;
            ParseLine(number, line, draft, located);
        }

        var configuration = draft.Finish();
        nodes = draft.Nodes.All;
        return configuration;
    }

    private static void ParseLine(int number, string line, HaCfDraft draft, FileFindings findings)
    {
        var content = ConfigurationLines.WithoutComment(line).Trim(Delimiters);
        if (content.Length == 0) return;
        var meant = findings.DetectLookalikeSpaces(number, content)
            ? ConfigurationLines.NormalizeSpaces(content).Trim(Delimiters) : content;
        if (meant.Length == 0) return;
        if (line.Length > MaxLineLength)
        {
            findings.Error(number, "",
                $"the line has {line.Length} characters, which exceeds the limit of {MaxLineLength}",
                "split it into several lines and repeat the directive on each");
            return;
        }

        var end = content.IndexOfAny(Delimiters);
        var name = end < 0 ? content : content[..end];
        var rest = end < 0 ? "" : content[end..].TrimStart(Delimiters);
        if (HaCfDirectives.Find(name) is not { } directive)
        {
            // Do not also report the intended directive as missing.
            draft.Check.Fail(meant.Split(Delimiters, 2)[0]);
            ReportUnknown(number, name, findings);
            return;
        }

        if (rest.Any(c => char.IsControl(c) && !Delimiters.Contains(c)))
        {
            draft.Check.Error(new(number, name, rest), "the value contains unprintable characters",
                "retype the line in a plain text editor");
            return;
        }

        if (rest.Length == 0)
        {
            // Heartbeat applies a directive once per word, and this line has none.
            var nothing = new DirectiveValue(number, name, "");
            if (directive.Form == ArgumentForm.EachWord)
                draft.Check.Ignore(nothing, "the directive has no value and is ignored",
                    $"use `{name} VALUE`, or remove the line");
            else
                draft.Check.Error(nothing, "the directive has no value", $"use `{name} VALUE`, or remove the line");
            return;
        }

        string[] values = directive.Form == ArgumentForm.WholeLine
            ? [rest]
            : rest.Split(Delimiters, StringSplitOptions.RemoveEmptyEntries);
        for (var i = 0; i < values.Length && draft.Nodes.RemarkLine != number; i++)
        {
            var errors = findings.Errors;
            findings.Hint = i > 0 ? CommentHint : "";
            draft.Take(directive, new(number, name, values[i]));
            findings.Hint = "";
            // The remaining words of an unmarked comment are not separate errors.
            if (i > 0 && findings.Errors > errors) return;
        }
    }

    private static void ReportUnknown(int number, string name, FileFindings findings)
    {
        var advice = HaCfDirectives.Nearest(name) is { } near
            ? $"change it to `{near}`, or remove the line"
            : "remove the line (docs/reference/node-configuration.md lists all directives)";
        findings.Error(number, name, $"unknown directive {Quote(name)}", advice);
    }
}
