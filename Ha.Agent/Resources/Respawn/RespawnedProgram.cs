using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Respawn;

/// <summary>
/// Supervises one ha.cf program on a dedicated thread: starts it once the node is a member, and restarts it until <see
/// cref="Stop"/>.
/// </summary>
internal sealed class RespawnedProgram : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan ReportDelay = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan MaxRunTime = TimeSpan.FromDays(36_500);

    private readonly ChildProgram program;
    private readonly RespawnContext callbacks;
    private readonly ManualResetEventSlim stopping = new();
    private readonly Lock gate = new();
    private readonly RespawnBackoff pause = new();
    private readonly Thread thread;
    private ChildProcess? running;

    public RespawnedProgram(ChildProgram program, RespawnContext callbacks)
    {
        this.program = program;
        this.callbacks = callbacks;
        thread = BackgroundThread.Start("ha-respawn", Run);
    }

    /// <summary>Terminates the program; after the timeout, kills it and its descendants.</summary>
    public void Stop(TimeSpan timeout)
    {
        stopping.Set();
        Signal(static child => child.Terminate());
        if (thread.Join(timeout)) return;
        Signal(static child => child.Kill());
        thread.Join(timeout);
    }

    public void Dispose() => Stop(TimeSpan.Zero);

    private void Signal(Action<ChildProcess> how)
    {
        lock (gate)
        {
            if (running is not null) how(running);
        }
    }

    private void Run()
    {
        while (!callbacks.IsMember())
            if (stopping.Wait(PollInterval)) return;
        while (!stopping.IsSet)
        {
            var began = Stopwatch.GetTimestamp();
            var (exit, outcome, output) = RunOnce();
            if (stopping.IsSet) return;
            var next = pause.After(exit, Stopwatch.GetElapsedTime(began));
            if (program.IsFailfast && exit is { } end && RespawnBackoff.IsDeath(end))
            {
                ResetNode(outcome, output);
                return;
            }

            Report(outcome, output, next);
            if (next is null || stopping.Wait(next.Value)) return;
        }
    }

    // As Heartbeat does. A node that cannot be reset at least releases its groups.
    private void ResetNode(Message outcome, string output)
    {
        callbacks.Report(
            EventSeverity.Critical, program.Path, RespawnMessages.RespawnFailfast(program.Path, outcome, output));
        if (stopping.Wait(ReportDelay)) return;
        callbacks.Report(EventSeverity.Critical, program.Path, RespawnMessages.RespawnResetFailed(callbacks.Reset()));
        callbacks.Leave();
    }

    /// <summary>Runs the process until it ends. The exit is null if the executable could not be started.</summary>
    private (ChildExit? Exit, Message Outcome, string Output) RunOnce()
    {
        try
        {
            var (command, variables) =
                UserSwitch.Of(program.User, [program.Path, .. program.Arguments], callbacks.Variables);
            var path = command[0];
            var errno = ChildProcess.Start(path, command[1..], variables, out var child);
            if (child is null) return (null, RespawnMessages.RespawnStartFailed($"{path}: {Errno.Text(errno)}"), "");
            using (child)
            {
                var exit = WaitForExit(child);
                var outcome = exit.End == ChildEnd.Killed
                    ? RespawnMessages.RespawnKilled(exit.Code) : RespawnMessages.RespawnExited(exit.Code);
                // Like a shell, setpriv exits with these codes when it cannot execute the file.
                return (exit is { End: ChildEnd.Exited, Code: 126 or 127 } ? null : exit, outcome, exit.Output);
            }
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return (null, RespawnMessages.RespawnStartFailed(refused.Message), "");
        }
    }

    private ChildExit WaitForExit(ChildProcess child)
    {
        lock (gate) running = child;
        // Stopped before there was anything to signal.
        if (stopping.IsSet) child.Terminate();
        callbacks.Scripts.Add(child.Id, program.Path);
        var exit = child.Wait(MaxRunTime);
        lock (gate) running = null;
        callbacks.Scripts.Remove(child.Id);
        return exit;
    }

    private void Report(Message outcome, string output, TimeSpan? next) => callbacks.Report(
        next is null ? EventSeverity.Info : EventSeverity.Warning, program.Path,
        next is { } delay
            ? RespawnMessages.RespawnScheduled(program.Path, outcome, delay, output)
            : RespawnMessages.RespawnDeclined(program.Path, outcome, output));
}
