using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>Explains command-line errors without internal names.</summary>
internal static partial class UsageErrors
{
    /// <summary>Runs the command, or prints its first error and a pointer to the help.</summary>
    public static int InvokeOrReport(ParseResult parsed, string[] words, string program)
    {
        if ((OptionValues.FindMistake(parsed, words) ?? FindError(parsed)) is not { } error)
        {
            // The program handles its own signals, and a crash must look like one.
            return parsed.Invoke(new() { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false });
        }

        Console.Error.WriteLine($"{program}: {error}");
        Console.Error.WriteLine($"'{program}{Verb(parsed.CommandResult)} --help' shows the usage");
        return ExitCode.Usage;
    }

    /// <summary>Names an unknown word, and the nearest of the command's subcommands or options.</summary>
    public static string Unrecognized(string word, Command command)
    {
        var kind = word.StartsWith('-') ? "option" : command.Subcommands.Count > 0 ? "command" : "argument";
        var meant = new NearestName().Find(word, word.StartsWith('-')
            ? command.Options.Select(static option => option.Name)
            : command.Subcommands.Where(static other => !other.Hidden).Select(static other => other.Name));
        return $"Unrecognized {kind} '{word}'{(meant is null ? "." : $"; did you mean '{meant}'?")}";
    }

    /// <summary>Replaces .NET type names in the parser's message with the accepted input.</summary>
    internal static string Plain(string message) => TypeName().Replace(message,
        static found => found.Groups["type"].Value switch
        {
            "Int32" or "Int64" or "UInt32" => ": expected a whole number",
            "UInt16" => ": expected a whole number up to 65535",
            "Boolean" => ": expected true or false",
            _ => ": invalid format",
        });

    // An unknown word causes further errors, such as a missing command, which would only distract.
    private static string? FindError(ParseResult parsed) => parsed.Action is { ClearsParseErrors: true } ? null
        : (FindUnknownOption(parsed) ?? parsed.UnmatchedTokens.ElementAtOrDefault(0)) is { } word
            ? Unrecognized(word, parsed.CommandResult.Command)
            : parsed.Errors is [var first, ..] ? Plain(first.Message) : null;

    // The parser takes an unknown option for a missing argument, such as a group's name. After '--', it is one.
    private static string? FindUnknownOption(ParseResult parsed) => parsed.Tokens
        .TakeWhile(static token => token.Type != TokenType.DoubleDash)
        .Intersect(parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(static result => result.Tokens))
        .FirstOrDefault(static token => token.Value.StartsWith("--", StringComparison.Ordinal))?.Value;

    // Includes parent commands: 'ha-agent config diff', not 'ha-agent diff'.
    private static string Verb(CommandResult command) => command.Command is RootCommand ? ""
        : $"{(command.Parent is CommandResult above ? Verb(above) : "")} {command.Command.Name}";

    [GeneratedRegex(@" as expected type 'System\.(?:Nullable`1\[System\.)?(?<type>\w+)\]?'",
        RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TypeName();
}
