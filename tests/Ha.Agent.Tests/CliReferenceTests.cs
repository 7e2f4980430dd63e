using System.CommandLine;
using System.CommandLine.Completions;
using System.Globalization;
using System.Text;
using Ha.Agent.Commands;
using Ha.Core.Tests;

namespace Ha.Agent.Tests;

/// <summary>Generates docs/reference/command-reference.md from the command tree.</summary>
public sealed class CliReferenceTests
{
    private const int Width = 120;

    private const string Introduction = """
        # Command reference

        All commands and options of `ha-agent`. [command-line.md](command-line.md) explains how to use them.

        This page is generated from the `--help` texts. To update it, run `CliReferenceTests` with `HA_UPDATE_GOLDEN=1`.

        """;

    [Fact]
    public void Reference_MatchesTheCommandTree()
    {
        var path = Path.Combine(Repository.Root, "docs/reference/command-reference.md");
        var generated = Generate(CommandLine.Tree());
        if (Environment.GetEnvironmentVariable("HA_UPDATE_GOLDEN") == "1") File.WriteAllText(path, generated);

        Assert.True(generated == File.ReadAllText(path), $"{path} is stale. Run this test with HA_UPDATE_GOLDEN=1.");
    }

    [Fact]
    public void Path_IsNeverAnOption() =>
        Assert.Equal("/h", CommandLine.Parse("service", "remove-path", "shop", "/h").GetValue<string>("PATH"));

    private static string Generate(RootCommand root)
    {
        var page = new StringBuilder(Introduction).Append("\n## Global options\n\n");
        // The parser's own options have translated descriptions, so the page would depend on the locale.
        foreach (var option in root.Options.Where(static option => option.Action is null)) AppendOption(page, option);
        page.Append("- `--help`: Show the options of a command.\n\n## Commands\n");
        foreach (var command in root.Subcommands) AppendCommand(page, command, "ha-agent");
        return page.ToString();
    }

    private static void AppendCommand(StringBuilder page, Command command, string parent)
    {
        if (command.Hidden) return;
        var path = $"{parent} {command.Name}";
        var usage = command.Arguments.Select(static argument =>
            argument.Arity is { MinimumNumberOfValues: 0, MaximumNumberOfValues: 1 }
                ? $"[{argument.Name}]" : argument.Name);
        page.Append("\n### ").AppendJoin(' ', usage.Prepend(path)).Append("\n\n");
        AppendWrapped(page, $"{command.Description}.");
        if (command.Arguments.Count + command.Options.Count > 0) page.Append('\n');
        foreach (var argument in command.Arguments)
        {
            var values = string.Join(", ",
                argument.GetCompletions(CompletionContext.Empty).Select(static value => $"`{value.Label}`"));
            var choice = values.Length > 0 ? $": {values}" : "";
            AppendWrapped(page, $"- `{argument.Name}`: {argument.Description}{choice}.");
        }

        foreach (var option in command.Options.Where(static option => !option.Hidden)) AppendOption(page, option);
        if (command.Subcommands.Count == 0 && CommandExamples.Of(command) is [_, ..] examples)
            page.Append("\n```\n").AppendJoin('\n', examples).Append("\n```\n");
        foreach (var inner in command.Subcommands) AppendCommand(page, inner, path);
    }

    private static void AppendOption(StringBuilder page, Option option)
    {
        var usage = option.HelpName is { } value ? $"{option.Name} {value}" : option.Name;
        var note = option.Required ? " Required." : (option.HasDefaultValue ? option.GetDefaultValue() : null) switch
        {
            int number => string.Create(CultureInfo.InvariantCulture, $" Default: {number}."),
            string { Length: > 0 } text => $" Default: `{text}`.",
            _ => "",
        };
        AppendWrapped(page, $"- `{usage}`: {option.Description}.{note}");
    }

    private static void AppendWrapped(StringBuilder page, string paragraph)
    {
        // Outside code, a typesetter turns two hyphens into a dash.
        var words = paragraph.Split(' ').Select(static word => word.StartsWith("--", StringComparison.Ordinal)
            ? $"`{word}".Insert(word.TrimEnd('.', ',', ';', ':', ')').Length + 1, "`") : word);
        page.Append(TerminalText.Fit(string.Join(' ', words), Width)).Append('\n');
    }
}
