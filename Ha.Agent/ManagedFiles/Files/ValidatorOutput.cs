using System.Text.RegularExpressions;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>Finds the files and lines that a validator complains about. Its exit code decides the outcome.</summary>
internal static partial class ValidatorOutput
{
    private const int MaxErrors = 20, MaxMessageLength = 600;

    /// <summary>One error for each message with a location, or else one for all messages.</summary>
    public static ImmutableArray<FileError> Parse(string node, IReadOnlyList<string> messages)
    {
        ImmutableArray<FileError> located =
        [
            .. messages.Select(static message => (Message: message, Match: Location().Match(message)))
                .Where(static line => line.Match.Success).Take(MaxErrors).Select(line => new FileError
                {
                    Node = node, Path = line.Match.Groups["path"].Value,
                    Line = int.Parse(line.Match.Groups["line"].ValueSpan, CultureInfo.InvariantCulture),
                    Message = Describe(line.Message.Remove(line.Match.Index, line.Match.Length)),
                }),
        ];
        return located.IsEmpty ? [new() { Node = node, Message = Describe(string.Join("; ", messages)) }] : located;
    }

    // The mark is invisible, so a validator's complaint about it makes no sense.
    private static string Describe(string message) => message.Contains('\uFEFF')
        ? "the file has a byte order mark; save it as UTF-8 without one"
        : (message.Length > MaxMessageLength ? message[..MaxMessageLength] + "…" : message).Trim(' ', ':');

    // The formats of HAProxy, of dnsmasq and Apache, and of nginx and most others.
    [GeneratedRegex(@"(parsing )?\[(?<path>/[^\]\s:]+):(?<line>[0-9]{1,9})\]"
        + @"| (at|on) line (?<line>[0-9]{1,9}) of (?<path>/[^\s:]+)"
        + @"|( in | |^)(?<path>/[^\s:]+):(?<line>[0-9]{1,9})",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Location();
}
