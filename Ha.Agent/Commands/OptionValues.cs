using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;

namespace Ha.Agent.Commands;

/// <summary>
/// Finds the values that the parser accepts although the user cannot have meant them. It takes any word after an option
/// as the value, and does not compare the name of an option or a command with the option's choices.
/// </summary>
internal static partial class OptionValues
{
    /// <summary>Without response files, because a reason or a password may begin with '@'.</summary>
    public static ParserConfiguration Syntax => new() { ResponseFileTokenReplacer = null };

    /// <summary>The first mistake, or null. Only the typed words distinguish '--a=--b' from '--a --b'.</summary>
    public static string? FindMistake(ParseResult parsed, string[] words)
    {
        for (var index = 0; index < words.Length && words[index] != "--"; index++)
        {
            var parts = words[index].Split(['=', ':'], 2);
            var (name, value) = (parts[0], parts.ElementAtOrDefault(1));
            if (Find(parsed.CommandResult, name) is not { } option) continue;
            if (option.Arity.MinimumNumberOfValues == 0)
            {
                if (value is null || bool.TryParse(value, out _)) continue;
                return $"{name} takes no value, but got '{value}'.";
            }

            if (value is "") return $"{words[index]} has no value.";
            if (value is null && (value = words.ElementAtOrDefault(++index)) is not null && OptionName().IsMatch(value))
                return $"{name} needs a value ({option.HelpName}), but the option {value.Split('=')[0]} follows it.";
            if (value is not null && Choices(option) is [_, ..] choices
                && !choices.Contains(value, StringComparer.Ordinal))
                return $"{name} takes one of {string.Join(", ", choices)}, but got '{value}'.";
        }

        return null;
    }

    private static Option? Find(CommandResult command, string name) =>
        command.Command.Options.FirstOrDefault(option => option.Name == name)
        ?? (command.Parent is CommandResult above ? Find(above, name) : null);

    private static string[] Choices(Option option) =>
        [.. option.GetCompletions(CompletionContext.Empty).Select(static choice => choice.Label)];

    // A mistyped option counts too: '--reason --dryrun' must change nothing.
    [GeneratedRegex(@"^(?:--[a-zA-Z][\w-]*(?:[=:]|$)|-[h?]$)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex OptionName();
}
