using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>Explains command-line errors without internal names.</summary>
internal static partial class UsageErrors
{
    /// <summary>Prints each error and a pointer to the help.</summary>
    public static int Report(ParseResult parsed, TextWriter errors)
    {
        foreach (var error in parsed.Errors) errors.WriteLine($"ha-agent: {Plain(error.Message)}");
        if (Suggest(parsed) is { } meant) errors.WriteLine($"did you mean '{meant}'?");
        errors.WriteLine($"'ha-agent{Verb(parsed.CommandResult)} --help' shows the usage");
        return ExitCode.Usage;
    }

    /// <summary>Replaces .NET type names in the parser's message with the accepted input.</summary>
    internal static string Plain(string message) => TypeName().Replace(message,
        static found => found.Groups["type"].Value switch
        {
            "Int32" or "Int64" or "UInt32" => ": expected a whole number",
            "Boolean" => ": expected true or false",
            _ => ": invalid format",
        });

    // Suggests a valid alternative for the first unknown token.
    private static string? Suggest(ParseResult parsed)
    {
        if (parsed.UnmatchedTokens is not [var word, ..]) return null;
        var command = parsed.CommandResult.Command;
        return new NearestName().Find(word, word.StartsWith('-')
            ? command.Options.Select(static option => option.Name)
            : command.Subcommands.Select(static other => other.Name));
    }

    // Includes parent commands: 'ha-agent config diff', not 'ha-agent diff'.
    private static string Verb(CommandResult command) => command.Command is RootCommand ? ""
        : $"{(command.Parent is CommandResult above ? Verb(above) : "")} {command.Command.Name}";

    [GeneratedRegex(@" as expected type 'System\.(?:Nullable`1\[System\.)?(?<type>\w+)\]?'",
        RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TypeName();
}
