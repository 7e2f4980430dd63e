using System.CommandLine;
using System.CommandLine.Completions;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Tests;

/// <summary>The rules that hold for every command and option of <c>ha-agent</c>.</summary>
public sealed class CommandTreeTests
{
    private static readonly RootCommand Root = CommandLine.Tree();

    [Theory]
    [InlineData("--dry-run")]
    [InlineData("--dryrun")]
    [InlineData("--timeout=5")]
    [InlineData("-h")]
    public void OptionFollowedByAnotherOption_IsAUsageErrorThatNamesBoth(string other)
    {
        var lines = from known in Commands()
                    from option in known.Command.Options.Concat(Verbs.GlobalOptions)
                    where option.Arity.MinimumNumberOfValues > 0
                    select (string[])[.. known.Words, option.Name, other];

        Assert.All(lines, words =>
        {
            var mistake = OptionValues.FindMistake(Root.Parse(words), words);
            Assert.All([words[^2], other.Split('=')[0]],
                name => Assert.Contains(name, mistake, StringComparison.Ordinal));
        });
    }

    [Fact]
    public void OptionWithChoices_AcceptsNoOtherWord_NotEvenTheNameOfItsCommand()
    {
        var lines = from known in Commands()
                    from option in known.Command.Options
                    where option.GetCompletions(CompletionContext.Empty).Any()
                    select option is Option<bool> ? (string[])[.. known.Words, $"{option.Name}=off"]
                        : [.. known.Words, option.Name, known.Command.Name];

        Assert.All(lines, static words => Assert.NotNull(OptionValues.FindMistake(Root.Parse(words), words)));
    }

    [Theory]
    [InlineData("service set site --server 192.168.1.12:8000 --redirect-to-https --dry-run")]
    [InlineData("service add site --redirect-to-https --wait")]
    [InlineData("service set site --compression set")]
    [InlineData("service remove --dry-rnu")]
    [InlineData("standby --reason= s2")]
    [InlineData("standby --force=no")]
    [InlineData("standby --wait --no-wait")]
    public async Task MistakenLine_SendsNothing(string arguments)
    {
        await using var agent = new ScriptedAgent(ScriptedAgent.Succeeded);

        Assert.Equal(ExitCode.Usage, agent.Run(arguments).Code);
        Assert.Empty(agent.Requests);
    }

    [Theory]
    [InlineData("--force", "--reason=--force")]
    [InlineData("-", "--reason", "-")]
    [InlineData("-5", "--reason", "-5")]
    [InlineData("@anna", "--reason", "@anna")]
    public void ValueThatResemblesAnOption_CanBeGiven(string expected, params string[] options)
    {
        string[] words = ["standby", .. options];
        var parsed = CommandLine.Parse(words);

        Assert.Null(OptionValues.FindMistake(parsed, words));
        Assert.Equal(expected, parsed.GetValue(Verbs.Reason));
    }

    [Fact]
    public void EveryCommandThatCanReturnEarly_WaitsUnlessToldNotTo()
    {
        var lines = Commands().Where(static known => known.Command.Options.Contains(Verbs.NoWait))
            .Select(static known => known.Words).ToList();

        Assert.NotEmpty(lines);
        Assert.All(lines, static words =>
        {
            Assert.Equal((true, true), Waits(words));
            Assert.Equal((true, true), Waits([.. words, "--wait"]));
            Assert.Equal((false, false), Waits([.. words, "--no-wait"]));
        });

        static (bool Operation, bool Rollout) Waits(string[] words) => (
            Verbs.Limit(Root.Parse(words)) is not null,
            Verbs.Client(AgentPaths.Default, Root.Parse(words)).Wait);
    }

    internal static IEnumerable<(string[] Words, Command Command)> Commands() => Below([], Root);

    private static IEnumerable<(string[] Words, Command Command)> Below(string[] words, Command parent) =>
        parent.Subcommands.SelectMany(command =>
            Below([.. words, command.Name], command).Prepend(([.. words, command.Name], command)));
}
