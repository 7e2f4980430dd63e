using System.Net;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Validates the parameters of a health check outside a configuration.</summary>
public static class CheckedParameters
{
    public static ImmutableArray<DocumentFinding> Problems(
        CheckKind kind, ImmutableSortedDictionary<string, string> parameters)
    {
        var findings = new DocumentFindings();
        var check = new ConfiguredCheck { Id = "", Type = kind, Parameters = parameters };
        new CheckParameterChecks(findings).Run("", check);
        return findings.ToImmutable();
    }
}

/// <summary>Reports unknown, missing and invalid parameters of health checks.</summary>
internal sealed class CheckParameterChecks(DocumentFindings findings)
{
    private const int MaxUrlLength = 1024;
    private const int MaxHostNameLength = 253;
    private const int MaxLabelLength = 63;

    public void Run(string at, ConfiguredCheck check)
    {
        var known = CheckParameters.Of(check.Type);
        var pointer = at + "/parameters";
        var kind = check.Type.ToString().ToLowerInvariant();
        foreach (var (name, value) in check.Parameters)
        {
            var here = Pointer.To(pointer, name);
            if (known.FirstOrDefault(other => other.Name == name) is { } parameter)
                Value(here, parameter, value);
            else
                findings.Error(here, $"a health check of type {kind} has no parameter {Quote(name)}",
                    findings.Nearest(name, known.Select(other => other.Name)) is { } near ? $"rename it to `\"{near}\"`"
                        : known.IsEmpty ? "remove it"
                        : $"remove it (allowed parameters: {string.Join(", ", known.Select(other => other.Name))})");
        }

        foreach (var missing in known.Where(other => other.Required && !check.Parameters.ContainsKey(other.Name)))
        {
            findings.Missing(pointer, $"required parameter {Quote(missing.Name)} is missing",
                $"add `\"{missing.Name}\"`, for example `\"{missing.Example}\"`");
        }

        if (check.Type == CheckKind.Http) Http(pointer, check.Parameters);
        if (check.Type == CheckKind.Process) Process(pointer, check.Parameters);
        if (check.Type == CheckKind.File) File(pointer, check.Parameters);
        if (check.Type == CheckKind.Dns) Dns(pointer, check.Parameters);
        if (check.Type == CheckKind.Exec) Exec(pointer, check);
    }

    public static void Command(DocumentFindings findings, string at, string line)
    {
        if (line.Length == 0) return;
        if (CommandSyntax.Split(line, out var needsShell) is not [{ Length: > 0 } executable, ..])
            findings.Error(at, "the command is empty, or a quote is not closed", "use a form such as `pidof nginx`");
        else if (needsShell)
            findings.Error(at, "the command uses shell syntax, but no shell runs it", "use `/bin/sh -c 'COMMAND'`");
        else if (executable.IndexOf('/', StringComparison.Ordinal) > 0)
            findings.Error(at, "the executable has a relative path", "use an absolute path, or only its name");
    }

    private void Exec(string pointer, ConfiguredCheck check)
    {
        var (at, hasPath) =
            (Pointer.To(pointer, CheckParameters.Command), check.Parameters.ContainsKey(CheckParameters.Path));
        if (!check.Parameters.TryGetValue(CheckParameters.Command, out var line))
        {
            if (!hasPath) findings.Missing(pointer, "no executable is specified", "add either `path` or `command`");
        }
        else if (hasPath || !check.Arguments.IsEmpty)
            findings.Error(at, "`command` replaces `path` and `arguments`", "use only one of the two forms");
        else Command(findings, at, line);
    }

    private void Value(string at, CheckParameter parameter, string value)
    {
        var (good, what) = parameter.Value switch
        {
            CheckValue.Text => (value.Length > 0, "a non-empty string"),
            CheckValue.Address => (IsAddress(value), "an IP address in canonical form"),
            CheckValue.Interface => (VipChecks.IsInterface(value), "a valid interface name"),
            CheckValue.Number => (Unsigned.TryParse(value, out long number)
                && number >= parameter.Min && number <= parameter.Max,
                $"an integer from {parameter.Min} to {parameter.Max}"),
            CheckValue.Path => (value.StartsWith('/') && value.Length > 1, "an absolute path"),
            CheckValue.Word => (parameter.Choices.Contains(value), $"one of {string.Join(", ", parameter.Choices)}"),
            CheckValue.Duration => (DurationText.TryParse(value) is { Ticks: > 0 }, "a positive duration"),
            CheckValue.Url => (TryReadUrl(value, out _), "an HTTP or HTTPS URL without credentials or a fragment"),
            CheckValue.Status => (StatusRanges.TryParse(value) is not null, "a list of status codes from 100 to 599"),
            CheckValue.HostName => (IsHostName(value), "a valid host name"),
            CheckValue.User => (Texts.User.IsGood(value), Texts.User.What),
            CheckValue.Bytes => (IsBytes(value), "pairs of hexadecimal digits"),
            CheckValue.BytePattern => (value == CheckParameters.AnyReply || IsBytes(value.Replace('x', '0')),
                "`any`, or pairs of hexadecimal digits and `x`"),
        };
        if (good) return;
        // A URL and a payload can hold a credential.
        var shown = parameter.Value is CheckValue.Url or CheckValue.Bytes ? "the value" : Quote(value);
        findings.Error(at, $"{shown} is not {what}", $"use a value such as `\"{parameter.Example}\"`");
    }

    private void Http(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        if (!values.TryGetValue(CheckParameters.Url, out var text) || !TryReadUrl(text, out var url)) return;
        // A probe must not hang on name resolution, and DNS must not change which server it reaches.
        if (!IPAddress.TryParse(url.IdnHost, out _) && !values.ContainsKey(CheckParameters.Address))
        {
            findings.Error(Pointer.To(pointer, CheckParameters.Url),
                $"{Quote(url.IdnHost)} is a host name, and health checks do not resolve names",
                "add `\"address\"` with the server's IP address (the name is still sent to the server and verified "
                    + "against its certificate)");
        }

        foreach (var name in (string[])[CheckParameters.Verify, CheckParameters.Authority, CheckParameters.Days])
        {
            if (values.ContainsKey(name) && url.Scheme != Uri.UriSchemeHttps)
                findings.Error(Pointer.To(pointer, name), $"`{name}` applies only to HTTPS",
                    "use an HTTPS URL, or remove the parameter");
        }

        if (values.ContainsKey(CheckParameters.Authority)
            && values.GetValueOrDefault(CheckParameters.Verify) == "false")
            findings.Error(Pointer.To(pointer, CheckParameters.Authority),
                $"`{CheckParameters.Authority}` has no effect because certificate verification is disabled",
                $"remove `{CheckParameters.Authority}` or `verify`");
    }

    private void Process(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        var byFile = values.ContainsKey(CheckParameters.PidFile);
        var line = values.GetValueOrDefault(CheckParameters.Command);
        var ways = (values.ContainsKey(CheckParameters.Name) ? 1 : 0) + (byFile ? 1 : 0) + (line is null ? 0 : 1);
        if (ways != 1)
            findings.Missing(pointer, ways > 1 ? "the process is specified in several ways" : "no process is specified",
                "specify one of `name`, `pidFile` and `command`");
        else if (line is null && values.ContainsKey(CheckParameters.Match))
            findings.Error(Pointer.To(pointer, CheckParameters.Match),
                "`match` applies only to `command`", "remove it");
        else if (line is { Length: > 0 } && CommandSyntax.Split(line).IsEmpty)
            findings.Error(Pointer.To(pointer, CheckParameters.Command), "a quote is not closed", "close it");
        else if (byFile && values.ContainsKey(CheckParameters.MinProcesses))
            findings.Error(Pointer.To(pointer, CheckParameters.MinProcesses),
                "a process count cannot be used with a PID file, which identifies one process",
                "remove the parameter, or use `name` instead of `pidFile`");
    }

    private void File(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        if (values.GetValueOrDefault(CheckParameters.State) is not ((CheckParameters.Absent or CheckParameters.Zero)
            and var state)) return;
        foreach (var name in (string[])[CheckParameters.MaxAge, CheckParameters.Contains])
        {
            if (values.ContainsKey(name))
                findings.Error(Pointer.To(pointer, name), $"`{name}` does not apply to a file that must be {state}",
                    $"remove `{name}` or `{CheckParameters.State}`");
        }
    }

    private void Dns(string pointer, ImmutableSortedDictionary<string, string> values)
    {
        if (!values.TryGetValue(CheckParameters.Answer, out var response) || !IsAddress(response)) return;
        var record = values.GetValueOrDefault(CheckParameters.Record, "a");
        if (record != (response.Contains(':', StringComparison.Ordinal) ? "aaaa" : "a"))
            findings.Error(Pointer.To(pointer, CheckParameters.Answer),
                $"the expected address does not match record type {record}",
                "correct the address or `record` (for types other than a and aaaa, any response is accepted)");
    }

    private static bool IsBytes(string text) =>
        text.Length > 0 && text.Length % 2 == 0 && text.All(char.IsAsciiHexDigit);

    private static bool IsAddress(string text) =>
        IpText.TryParseV4(text, out var v4) ? v4 != 0 && text == IpText.ShowV4(v4)
            : IpText.CanonicalV6(text) == text && text != "::";

    private static bool TryReadUrl(string text, out Uri url)
    {
        url = null!;
        if (text.Length > MaxUrlLength || text.Any(c => c is <= ' ' or >= '\u007f' or '"' or '\\')
            || !Uri.TryCreate(text, UriKind.Absolute, out var parsed)
            || (parsed.Scheme != Uri.UriSchemeHttp && parsed.Scheme != Uri.UriSchemeHttps)
            || parsed.IdnHost.Length == 0 || parsed.UserInfo.Length > 0 || parsed.Fragment.Length > 0) return false;
        url = parsed;
        return true;
    }

    private static bool IsHostName(string text)
    {
        var name = text.EndsWith('.') ? text[..^1] : text;
        return name.Length is > 0 and <= MaxHostNameLength && name.Split('.').All(label =>
            label.Length is > 0 and <= MaxLabelLength
            && label.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_'));
    }
}
