using System.Collections.Concurrent;
using System.Collections.Immutable;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Respawn;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Respawn;

/// <summary>Programs of ha.cf: <c>respawn</c> and <c>failfast</c>.</summary>
public sealed class RespawnTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly ConcurrentQueue<(EventSeverity Severity, Message Message)> reports = new();
    private volatile bool isMember = true;
    private int resets;
    private int leavings;

    public RespawnTests() => File.SetUnixFileMode(folder.Path, (UnixFileMode)0b1_111_111_111);

    public void Dispose() => folder.Dispose();

    [Fact]
    public void Program_BeginsWhenTheNodeIsAMember_AsItsUser_WithItsArgumentsUnchanged()
    {
        isMember = false;
        using var programs = Start("nobody", "id -un; echo \"$USER $HOME $HA_site\"; printf '%s|' \"$@\"; exit 100",
            "a  b", "$HOME");
        Assert.False(File.Exists(Output));
        isMember = true;

        Wait.Until(() => !reports.IsEmpty, "it has run");
        Assert.Equal("nobody\nnobody /nonexistent east\na  b|$HOME|", Text);
    }

    [Fact]
    public void ProgramThatEnds_IsStartedAgain()
    {
        using var programs = Start("root", "echo life; exit 3");

        Wait.Until(() => Text.Split('\n').Length > 2, "it lives twice");
        Assert.Contains(reports, one => one.Severity == EventSeverity.Warning
            && one.Message.Is(nameof(RespawnMessages.RespawnScheduled))
            && (one.Message.Fact("exitCode"), one.Message.Fact("delayMs")) == ("3", "1000"));
    }

    [Fact]
    public void ExitCode100_IsTheLastEnd()
    {
        using var programs = Start("root", "echo life; exit 100");

        Wait.Until(() => !reports.IsEmpty, "its exit is reported");
        Assert.True(Assert.Single(reports).Message.Is(nameof(RespawnMessages.RespawnDeclined)));
        Assert.Equal("life\n", Text);
    }

    [Fact]
    public void NodeLeaves_ProgramsEndInReverseOrder()
    {
        const string script = "trap 'echo $1 >> ends; exit 0' TERM; echo $1; while :; do sleep 0.05; done";
        using var programs = Start([Program("root", script, "first"), Program("root", script, "second")]);
        Wait.Until(() => Text.Split('\n').Length > 2, "both run");

        programs.Halt(isClean: true);

        Assert.Equal("second\nfirst\n", File.ReadAllText(Path.Combine(folder.Path, "ends")));
        Assert.Empty(reports);
    }

    [Theory]
    [InlineData("exit 1", 1)]
    [InlineData("kill -9 $$", 1)]
    [InlineData("exit 100", 0)]
    [InlineData("exit 127", 0)]
    public void FailfastProgramThatDies_ResetsTheMachine_AndWhereThatIsNotAllowedItLeaves(string end, int times)
    {
        using var programs = Start([Program("root", end) with { IsFailfast = true }]);

        Wait.Until(() => leavings == times && reports.Count > times, "its exit is reported");
        Assert.Equal(times, resets);
        Assert.Equal(times > 0, reports.Any(one => one.Severity == EventSeverity.Critical
            && one.Message.Is(nameof(RespawnMessages.RespawnFailfast))));
    }

    [Fact]
    public void ProgramThatLivesShortly_IsTriedEverMoreRarely_UntilItLives()
    {
        var pause = new RespawnBackoff();
        var failed = new ChildExit(ChildEnd.Exited, 1, "");

        Assert.Equal([1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300],
            Enumerable.Range(0, 11).Select(_ => pause.After(failed, TimeSpan.FromSeconds(1))!.Value.TotalSeconds));
        Assert.Equal(1, pause.After(failed, TimeSpan.FromSeconds(40))!.Value.TotalSeconds);
        Assert.Equal(1, pause.After(null, TimeSpan.Zero)!.Value.TotalSeconds);
        Assert.Null(pause.After(failed with { Code = 100 }, TimeSpan.FromSeconds(1)));
    }

    private string Output => Path.Combine(folder.Path, "output");

    private string Text => File.Exists(Output) ? File.ReadAllText(Output) : "";

    private RespawnedPrograms Start(string user, string script, params string[] arguments) =>
        Start([Program(user, script, arguments)]);

    private RespawnedPrograms Start(ImmutableArray<ChildProgram> programs) => new(programs, new RespawnContext(
        () => isMember, new RunningScripts(Path.Combine(folder.Path, "running")),
        ["PATH=/usr/bin:/bin", "HA_site=east"],
        (severity, _, message) => reports.Enqueue((severity, message)), () => Interlocked.Increment(ref leavings))
    {
        Reset = () => $"not here, {Interlocked.Increment(ref resets)}",
    });

    private ChildProgram Program(string user, string script, params string[] arguments)
    {
        var path = Path.Combine(folder.Path, $"program{Guid.NewGuid():N}");
        File.WriteAllText(path, $"#!/bin/sh\ncd {folder.Path}\nexec >> output\n{script}\n");
        File.SetUnixFileMode(path, (UnixFileMode)0b111_101_101);
        return new ChildProgram(user, path, [.. arguments], IsFailfast: false);
    }
}
