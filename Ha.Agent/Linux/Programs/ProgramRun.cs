using Ha.Agent.Linux.Interop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

/// <param name="Command">The command in short form, for messages.</param>
/// <param name="Failure">Why there is no exit code; null when there is one.</param>
internal readonly record struct ProgramEnd(string Command, OperationResult? Failure, int Code, string Output)
{
    /// <summary>Standard output if it was captured separately; otherwise all output.</summary>
    public string Response { get => field ?? Output; init; }

    /// <summary>Its process id; 0 if it was not started.</summary>
    public int Process { get; init; }

    /// <summary>Identifies the processes that it left running.</summary>
    public OperationMark Mark { get; init; }

    /// <summary><c>COMMAND exited with CODE: OUTPUT</c>.</summary>
    public string Description => WithOutput($"{Command} exited with {Code}", Output);

    public static string WithOutput(string text, string output) =>
        output.Length == 0 ? $"{text}." : $"{text}: {output}";
}

/// <summary>
/// Runs already validated executables with an argument vector, an explicit environment, their own process group and
/// capped output. A timeout kills all descendants.
/// </summary>
/// <param name="running">Records the running scripts for the next agent process.</param>
/// <param name="shortages">Notified of failed and successful starts.</param>
internal sealed class ProgramRun(RunningScripts? running, ControlGroup? groups, Shortages? shortages = null)
{
    /// <summary>What shells (dash, busybox, bash) and Python print when fork fails.</summary>
    private static readonly string[] ForkErrors =
    [
        "Cannot fork", "can't fork", "fork: retry:", "fork: Resource temporarily unavailable",
        "fork: Cannot allocate memory", "BlockingIOError: [Errno 11]",
    ];

    /// <param name="environment">NAME=value entries; the whole environment.</param>
    /// <param name="verb">The action's name in messages.</param>
    /// <param name="excerpt">Collects the output; null: an excerpt sized for events.</param>
    /// <param name="apart">Whether to capture standard output separately, for parsing.</param>
    public ProgramEnd Run(
        ProgramCall call, string path, IReadOnlyList<string> arguments, IReadOnlyList<string> environment, string verb,
        OutputExcerpt? excerpt = null, bool apart = false, ProgramInput? input = null)
    {
        var command = $"{path} {verb}";
        // Report only the variable's name: its value may be a secret.
        var bad = WithNul(arguments)?.Replace("\0", "\\0", StringComparison.Ordinal)
            ?? WithNul(environment)?.Split('=')[0];
        if (bad is not null)
        {
            return call.Ran(new(command, new(OperationOutcome.NotConfigured,
                $"{path} was not run: '{bad}' contains a NUL character. Correct the resource's parameters."), 0, ""));
        }

        if (ProgramFile.Check(path) is { } refusal)
            return call.Ran(new(command, ProgramFile.For(call.Kind, refusal, path), 0, ""));
        using var scope = new OperationScope(groups);
        var errno = ChildProcess.Start(path, arguments, [.. environment, scope.Entry], out var child, scope, excerpt,
            input, apart);
        if (child is null)
        {
            if (Shortage.Of(errno) is { } lack)
                shortages?.Refused(lack, ExhaustionMessages.ExhaustionAtProcessStart(command));
            return call.Ran(new(command, NotStarted(path, errno), 0, ""));
        }

        shortages?.Started();
        using (child)
        {
            running?.Add(child.Id, command);
            call.Started(child);
            var exit = child.Wait(call.Left);
            running?.Remove(child.Id);
            return call.Ran(
                new(command, Failure(command, exit, call.Limit) ?? DetectForkFailure(command, exit),
                    exit.Code, OutputOf(call, exit, scope.Mark))
                {
                    Response = exit.Response, Process = child.Id, Mark = scope.Mark,
                });
        }
    }

    /// <summary>Detects a script that could not fork; its result says nothing about the resource.</summary>
    private OperationResult? DetectForkFailure(string command, ChildExit exit)
    {
        if (exit.Code == 0 || !ForkErrors.Any(text => exit.Output.Contains(text, StringComparison.Ordinal)))
            return null;
        shortages?.Refused(Shortage.OfProcesses, ExhaustionMessages.ExhaustionInScript(command));
        return OperationResult.Waiting(Shortages.ConditionOf(Shortage.OfProcesses),
            ProgramEnd.WithOutput($"{command} exited with {exit.Code}", exit.Output));
    }

    // A daemon that prints afterwards gets SIGPIPE or an error: it may die, or fail at each request,
    // long after its start.
    private static string OutputOf(ProgramCall call, ChildExit exit, OperationMark mark)
    {
        // Another program that the agent is starting also has the pipe, until its exec.
        if (call.Kind != OperationKind.Start || exit is not { HeldOpen: true, End: ChildEnd.Exited, Code: 0 }
            || mark.Find() is []) return exit.Output;
        const string note =
            "(A background process still has this output open, but the agent no longer reads it, so a daemon that "
            + "writes to it later may fail. Redirect the daemon's output in the script, for example to a file.)";
        return exit.Output.Length == 0 ? note : $"{exit.Output}\n{note}";
    }

    private static string? WithNul(IReadOnlyList<string> texts) =>
        texts.FirstOrDefault(static text => text.Contains('\0'));

    /// <summary>
    /// A faulty executable rules this node out. Resource exhaustion is transient and says nothing about the resource.
    /// </summary>
    private static OperationResult NotStarted(string path, int errno) => errno switch
    {
        _ when ProgramFile.TransientCondition(path, errno) is { } lack => OperationResult.Waiting(lack,
            $"{path} could not be started: {Errno.Text(errno)}."),
        Errno.NotExecutable or Errno.NoEntry => new(OperationOutcome.NotInstalled,
            $"{path} cannot be executed: {Errno.Text(errno)}. Check its first line (#!)."),
        Errno.AccessDenied => new(OperationOutcome.NotInstalled, $"{path} cannot be executed: {Errno.Text(errno)}."),
        _ => OperationResult.Failed($"{path} could not be started: {Errno.Text(errno)}."),
    };

    private static OperationResult? Failure(string command, ChildExit exit, TimeSpan limit) => exit.End switch
    {
        ChildEnd.Exited => null,
        ChildEnd.TimedOut => new(OperationOutcome.TimedOut, ProgramEnd.WithOutput(
            $"{command} timed out after {limit.TotalSeconds:0.###} s; all its processes were killed", exit.Output)),
        ChildEnd.Killed => OperationResult.Failed(
            ProgramEnd.WithOutput($"{command} was killed by signal {exit.Code}", exit.Output)),
        ChildEnd.Lost => OperationResult.Failed(
            ProgramEnd.WithOutput($"{command} exited, but its exit code is lost", exit.Output)),
    };
}
