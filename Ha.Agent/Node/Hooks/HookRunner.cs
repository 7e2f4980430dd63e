using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Hooks;

/// <summary>Runs the hooks of the cluster configuration, and reports each result as an event.</summary>
internal sealed class HookRunner(NodeView view, ProgramRun programs, ImmutableArray<string> environment)
{
    private static readonly TimeSpan ShortagePause = TimeSpan.FromMilliseconds(500);

    /// <summary>Blocks until the hook has ended. A hook that cannot start yet is retried until its timeout.</summary>
    public void Run(string id, string state, ConfiguredCommand command, TimeSpan timeout, params string[] variables)
    {
        var call = new ProgramCall(OperationKind.Probe, timeout, static _ => { });
        if ((command.FindProblem()?.Text ?? Execute(command, call, variables)) is { } error)
        {
            view.Report(EventKind.HookFailed, EventSeverity.Error, id,
                HookMessages.ConfiguredHookFailed(id, view.Node, state, error));
        }
        else
        {
            view.Report(EventKind.HooksDone, EventSeverity.Info, id,
                HookMessages.ConfiguredHookSucceeded(id, view.Node, state, timeout - call.Left));
        }
    }

    private string? Execute(ConfiguredCommand command, ProgramCall call, string[] variables)
    {
        try
        {
            while (true)
            {
                // Notify scripts start daemons, which would get SIGPIPE from a pipe that is no longer read.
                var end = command.Run(programs, call, [.. environment, .. variables], "hook", OutputExcerpt.Discarded);
                if (end.Failure is not { } failure)
                    return end.Code == 0 ? null : HookMessages.HookExited(command.Path, end.Code, "").Text;
                if (failure.WaitsFor.IsNone || call.Left <= ShortagePause) return failure.Output;
                Thread.Sleep(ShortagePause);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error.Message;
        }
    }
}
