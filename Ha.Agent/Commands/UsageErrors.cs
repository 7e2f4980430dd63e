using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Ha.Agent.Hosting;

namespace Ha.Agent.Commands;

/// <summary>What is wrong with a command line, for somebody who has never seen this program from inside.</summary>
internal static partial class UsageErrors
{
    /// <summary>Prints every mistake, and where to read on.</summary>
    public static int Tell(ParseResult parsed, TextWriter errors)
    {
        foreach (var error in parsed.Errors) errors.WriteLine($"ha-agent: {Plain(error.Message)}");
        if (Meant(parsed) is { } meant) errors.WriteLine($"did you mean '{meant}'?");
        errors.WriteLine($"'ha-agent{Verb(parsed.CommandResult)} --help' shows the usage");
        return ExitCode.Usage;
    }

    /// <summary>The parser names types of this program where it means what can be typed.</summary>
    internal static string Plain(string message) => TypeName().Replace(message,
        static found => found.Groups["type"].Value switch
        {
            "Int32" or "Int64" or "UInt32" => ": expected a whole number",
            "Boolean" => ": expected true or false",
            _ => ": invalid format",
        });

    // The first word that nobody knows, among what could stand there.
    private static string? Meant(ParseResult parsed)
    {
        if (parsed.UnmatchedTokens is not [var word, ..]) return null;
        var command = parsed.CommandResult.Command;
        return new NearestName().Find(word, word.StartsWith('-')
            ? command.Options.Select(static one => one.Name) : command.Subcommands.Select(static one => one.Name));
    }

    // With the verbs above it: 'ha-agent config diff', not 'ha-agent diff'.
    private static string Verb(CommandResult command) => command.Command is RootCommand ? ""
        : $"{(command.Parent is CommandResult above ? Verb(above) : "")} {command.Command.Name}";

    [GeneratedRegex(@" as expected type 'System\.(?:Nullable`1\[System\.)?(?<type>\w+)\]?'",
        RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TypeName();
}
