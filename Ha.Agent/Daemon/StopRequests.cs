using Ha.Agent.Administration.Validation;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;

namespace Ha.Agent.Daemon;

/// <summary>Handles the signals to leave the cluster or to restart with new files. The first one wins.</summary>
/// <param name="prepareRestart">Blocks until the agent may be killed.</param>
internal sealed class StopRequests(
    AgentPaths paths, string node, InputQueue inputs, AgentReports reports, Action prepareRestart)
{
    private bool stopping;
    private volatile bool returns;

    /// <summary>Whether systemd is to start the agent again after it exits.</summary>
    public bool Returns => returns;

    /// <summary>Takes a signal, on any thread.</summary>
    public void Take(PosixSignal signal)
    {
        if (signal == PosixSignal.SIGHUP)
        {
            // Reading files must not block the signal thread.
            ThreadPool.UnsafeQueueUserWorkItem(static requests => requests.Restart(), this, preferLocal: false);
            return;
        }

        if (Interlocked.Exchange(ref stopping, true))
        {
            reports.Log(LogLevel.Warning, $"{signal}: node {node} is already leaving the cluster; " +
                "kill -9 stops the agent immediately and leaves its resources running");
            return;
        }

        reports.Log(LogLevel.Info, $"{signal}: node {node} is releasing its resources and leaving the cluster");
        inputs.TryPost(ShutdownRequested.Instance);
    }

    private void Restart()
    {
        if (Reload.FindObstacle(paths, node, out var isUnnoticed) is { } refusal)
        {
            reports.Log(LogLevel.Warning, $"SIGHUP: {refusal}");
            return;
        }

        if (Interlocked.Exchange(ref stopping, true)) return;
        if (isUnnoticed)
        {
            prepareRestart();
            _ = Libc.Kill(Environment.ProcessId, Libc.SignalKill);
        }

        returns = true;
        reports.Log(LogLevel.Info,
            $"SIGHUP: node {node} is switching over before it restarts, because deadtime is too short to keep groups");
        inputs.TryPost(ShutdownRequested.Instance);
    }
}
