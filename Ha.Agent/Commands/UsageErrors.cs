using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>Explains command-line errors without internal names.</summary>
internal static partial class UsageErrors
{
    /// <summary>Runs the command, or prints each error and a pointer to the help.</summary>
    public static int InvokeOrReport(ParseResult parsed, string[] words, string program)
    {
        var mistake = OptionValues.FindMistake(parsed, words);
        var option = parsed.Action is HelpAction ? null : FindUnknownOption(parsed);
        if (mistake is null && option is null && parsed.Errors.Count == 0)
        {
            // The program handles its own signals, and a crash must look like one.
            return parsed.Invoke(new() { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false });
        }

        var errors = mistake is not null ? [mistake] : option is not null ? [$"Unrecognized option '{option}'."]
            : parsed.Errors.Select(static error => Plain(error.Message));
        foreach (var error in errors) Console.Error.WriteLine($"{program}: {error}");
        if (mistake is null && (option ?? parsed.UnmatchedTokens.ElementAtOrDefault(0)) is { } word
            && Suggest(parsed.CommandResult.Command, word) is { } meant)
            Console.Error.WriteLine($"did you mean '{meant}'?");
        Console.Error.WriteLine($"'{program}{Verb(parsed.CommandResult)} --help' shows the usage");
        return ExitCode.Usage;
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

    // The parser takes an unknown option for a missing argument, such as a group's name. After '--', it is one.
    private static string? FindUnknownOption(ParseResult parsed) => parsed.Tokens
        .TakeWhile(static token => token.Type != TokenType.DoubleDash)
        .Intersect(parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(static result => result.Tokens))
        .FirstOrDefault(static token => token.Value.StartsWith("--", StringComparison.Ordinal))?.Value;

    private static string? Suggest(Command command, string word) => new NearestName().Find(word, word.StartsWith('-')
        ? command.Options.Select(static option => option.Name)
        : command.Subcommands.Select(static other => other.Name));

    // Includes parent commands: 'ha-agent config diff', not 'ha-agent diff'.
    private static string Verb(CommandResult command) => command.Command is RootCommand ? ""
        : $"{(command.Parent is CommandResult above ? Verb(above) : "")} {command.Command.Name}";

    [GeneratedRegex(@" as expected type 'System\.(?:Nullable`1\[System\.)?(?<type>\w+)\]?'",
        RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TypeName();
}
