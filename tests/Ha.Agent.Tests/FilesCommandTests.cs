using System.Collections.Immutable;
using System.Text.Json;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.ScriptedAgent;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent files</c>, and how every command follows its rollout.</summary>
public sealed class FilesCommandTests
{
    private const string Config = "/srv/lb/haproxy.cfg";

    private static readonly FileError Error = new() { Node = "s2", Path = Config, Line = 7, Message = "bad keyword" };
    private static readonly ControlReply Valid = new() { Id = 0, Files = new() };

    private static readonly ControlReply Current = new()
    {
        Id = 0, Files = new() { File = new() { Path = Config, Hash = "abc", Size = 4 }, Content = [.. "old\n"u8] },
    };

    [Fact]
    public void EveryExample_IsAValidCommandLine_AndAppearsInItsHelp()
    {
        Assert.All(CommandExamples.All, example => Assert.Empty(CommandLine.Tree().Parse(example).Errors));
        Assert.Contains(CommandExamples.All[0], AgentProgram.RunIn("/", ["import", "--help"]).Output,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task PutWithoutWait_Fails_WhenAnotherNodeRejectsTheFileLater()
    {
        var rejected = Reply(RolloutState.Rejected);
        await using var agent = new ScriptedAgent(Reply(RolloutState.Running),
            Reply(RolloutState.Running, Step(RolloutAction.Validate, StepState.Succeeded),
                Step(RolloutAction.Apply, StepState.Pending)),
            rejected with { Rollout = rejected.Rollout! with { Errors = [Error] } });

        var (code, output, errors) =
            agent.Run($"files put {Config} - --json --no-wait --reason why", @"printf 'a\377'");

        Assert.Equal(ExitCode.Configuration, code);
        Assert.Contains($"s2: {Config}:7: ", errors, StringComparison.Ordinal);
        Assert.Equal(Error, Assert.Single(JsonSerializer.Deserialize(output, HaJson.Default.Rollout)!.Errors));
        var sent = agent.Requests.First().Files!;
        Assert.Equal((Config, "why", "61FF"), (sent.Path, sent.Reason, Convert.ToHexString(sent.Content!)));
    }

    [Theory]
    [InlineData("--no-wait", ExitCode.Done)]
    [InlineData("--wait", ExitCode.Failed)]
    [InlineData("", ExitCode.Failed)]
    public async Task OnlyNoWait_ReturnsWhileARolloutIsBeingApplied(string option, int expected)
    {
        await using var agent = new ScriptedAgent(Reply(RolloutState.Running), Reply(ChangeRejectionKind.Unavailable),
            Reply(RolloutState.Running, Step(RolloutAction.Apply, StepState.Succeeded)),
            Reply(RolloutState.RolledBack));

        Assert.Equal(expected, agent.Run($"files overwrite {option}").Code);
    }

    [Fact]
    public async Task Regression_IsARejection_AndForceReachesTheAgent()
    {
        var rejected = Reply(RolloutState.Rejected);
        var worse = new FileError { Node = "s2", Message = "gave 200, and would give 503", IsRegression = true };
        await using var agent = new ScriptedAgent(
            rejected with { Rollout = rejected.Rollout! with { Errors = [worse] } }, Reply(RolloutState.Succeeded));

        Assert.Equal(ExitCode.Refused, agent.Run("files rollback").Code);
        Assert.Equal(ExitCode.Done, agent.Run("files rollback --force").Code);
        Assert.Equal([null, true], agent.Requests.Select(static request => request.Force));
    }

    [Fact]
    public async Task RolloutWithAnUnknownOutcome_Fails()
    {
        await using var agent = new ScriptedAgent(Reply(ChangeRejectionKind.NotFound));
        var running = Reply(RolloutState.Running);

        Assert.Equal(ExitCode.Failed, (agent.Client with { Wait = false, Timeout = TimeSpan.Zero }).Follow(running));
        Assert.Equal(ExitCode.Failed, Assert.Throws<CommandException>(() => agent.Client.Follow(running)).Code);
    }

    [Theory]
    [InlineData("files put a.cfg -", ExitCode.Usage)]
    [InlineData("files put a.cfg /dev/zero", ExitCode.Refused)]
    [InlineData("files put a.cfg missing", ExitCode.Failed)]
    [InlineData("files remove", ExitCode.Usage)]
    [InlineData("files overwrite --wiat", ExitCode.Usage)]
    [InlineData("files add a.cfg --set a --reload 'a && b'", ExitCode.Usage)]
    public async Task BadInput_IsNeverSent(string arguments, int expected)
    {
        await using var agent = new ScriptedAgent(Succeeded);

        Assert.Equal(expected, agent.Run(arguments).Code);
        Assert.Empty(agent.Requests);
    }

    [Fact]
    public async Task Add_KeepsThePartsOfADefinitionThatAreNotGiven()
    {
        var set = new FileSet { Name = "a", Version = 1, Definition = new() { Directories = ["/a"], Reload = ["r"] } };
        await using var agent = new ScriptedAgent(Valid with { Files = new() { Sets = [set] } }, Succeeded);

        Assert.Equal(0, agent.Run("files add /a/b/c --set a --validate \"/bin/check  -g 'x y;'\"").Code);

        var sent = agent.Requests.Last().Files!.Definition!;
        Assert.Equal(["/a", "r", "/bin/check", "-g", "x y;"],
            sent.Directories.Concat(sent.Reload).Concat(sent.Validate));
    }

    [Fact]
    public async Task Edit_ReplacesOnlyTheVersionThatWasOpened()
    {
        await using var agent = new ScriptedAgent(Current, Valid, Succeeded);

        Assert.Equal(0, Edit(agent, "y\n"));

        var sent = agent.Requests.Last().Files!;
        Assert.Equal((FileAction.Put, "abc"), (sent.Action, sent.ExpectedHash));
        Assert.Equal("new\n"u8.ToArray(), sent.Content);
    }

    [Theory]
    [InlineData("invalid")]
    [InlineData("outdated")]
    [InlineData("rolled back")]
    [InlineData("agent fails")]
    public async Task Edit_KeepsTheDraft_UnlessItIsLive(string failure)
    {
        await using var agent = new ScriptedAgent(failure switch
        {
            "invalid" => [Current, Valid with { Files = new() { Errors = [Error] } }],
            "outdated" => [Current, Valid, Reply(ChangeRejectionKind.Outdated)],
            "rolled back" => [Current, Valid, Reply(RolloutState.RolledBack)],
            _ => new[] { Current, Valid with { Error = "stopping" } },
        });

        int? code = null;
        _ = Record.Exception(() => code = Edit(agent, "y\n"));

        Assert.NotEqual(0, code);
        var draft = agent.Errors.ToString().Trim().Split(' ')[^1];
        Assert.Equal("new\n", await File.ReadAllTextAsync(draft));
        File.Delete(draft);
        Directory.Delete(Path.GetDirectoryName(draft)!);
    }

    [Fact]
    public void Differences_AreThoseOfDiff()
    {
        ImmutableArray<string> before = [.. Enumerable.Range(1, 40).Select(number => $"line {number}")];
        var after = before.SetItem(30, "changed").RemoveAt(15).Insert(0, "first");
        using var folder = new TemporaryFolder();
        File.WriteAllLines(folder.File("a"), before);
        File.WriteAllLines(folder.File("b"), after);

        Assert.Equal(AgentProgram.Execute("diff", ["-u", "--label=f", "--label=f", "a", "b"], folder.Path).Output,
            FilesText.Differences([new() { Path = "f", Lines = LineDifference.Of(before, after) }]));
    }

    private static RolloutStep Step(RolloutAction action, StepState state) =>
        new() { Node = "s1", Action = action, State = state };

    private static int Edit(ScriptedAgent agent, string responses) => new FilesCommand(agent.Client, null).Edit(
        Config, new(new StringReader(responses), agent.Output, agent.Errors) { Editor = "sed -i s/old/new/" });
}
