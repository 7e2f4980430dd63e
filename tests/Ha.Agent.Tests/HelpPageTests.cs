using System.CommandLine;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Tests;

public sealed class HelpPageTests
{
    private static readonly RootCommand Root = CommandLine.Tree();

    [Fact]
    public void EveryCommand_BelongsToOneTask() => Assert.Equal(
        Root.Subcommands.Where(static command => !command.Hidden).Select(static command => command.Name).Order(),
        HelpTopics.All.SelectMany(static topic => topic.Names.Split(' ')).Order());

    [Fact]
    public void FirstScreen_HasADozenCommands_AndFitsATerminal()
    {
        var lines = HelpPage.Of(Root, all: false, width: 80).Split('\n');

        Assert.Equal(12, Root.Subcommands.Count(command =>
            lines.Any(line => line.StartsWith($"  {command.Name} ", StringComparison.Ordinal))));
        Assert.InRange(lines.Length, 1, 32);
        Assert.All(lines, static line => Assert.InRange(line.Length, 0, 80));
    }

    [Fact]
    public void EveryOption_IsOnItsPageOnce_AndNoListIsLong() => Assert.All(CommandTreeTests.Commands(), static known =>
    {
        var topics = HelpPage.Options(known.Command).ToList();

        Assert.Equal(known.Command.Options.Where(static one => !one.Hidden).Select(static one => one.Name).Order(),
            topics.SelectMany(static topic => topic.Items).Select(static one => one.Name).Order());
        Assert.All(topics, static topic => Assert.InRange(topic.Items.Length, 1, HelpPage.MaxUngrouped));
    });

    [Fact]
    public void HelpCommand_PrintsThePageOfTheOption() => Assert.Equal(
        AgentProgram.RunIn("/tmp", ["service", "add", "--help"]),
        AgentProgram.RunIn("/tmp", ["help", "service", "add"]));

    [Theory]
    [InlineData("status", "statsu")]
    [InlineData("list", "service", "lst")]
    [InlineData("--dry-run", "service", "remove", "shop", "--dry-rnu")]
    [InlineData("service", "help", "servcie")]
    public void MistypedWord_GetsOneErrorWithASuggestion(string meant, params string[] words)
    {
        var (code, _, error) = AgentProgram.RunIn("/tmp", words);

        Assert.Equal(ExitCode.Usage, code);
        var line = Assert.Single(
            error.Split('\n'), static one => one.StartsWith("ha-agent:", StringComparison.Ordinal));
        Assert.Contains($"'{meant}'", line, StringComparison.Ordinal);
    }

    [Fact]
    public void FamilyWithoutACommand_ListsItsCommands()
    {
        var (code, _, error) = AgentProgram.RunIn("/tmp", ["service"]);

        Assert.Equal(ExitCode.Usage, code);
        Assert.Contains("\n  add-server ", error, StringComparison.Ordinal);
    }
}
