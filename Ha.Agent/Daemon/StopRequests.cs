using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Validation;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Daemon;

/// <summary>Handles the signals to leave the cluster or to restart with new files. The first one wins.</summary>
/// <param name="prepareRestart">Blocks until the agent may be killed.</param>
internal sealed class StopRequests(AgentContext agent, Action prepareRestart)
{
    /// <summary>How long <c>systemctl restart</c> waits for the drain that it has caused.</summary>
    private static readonly TimeSpan RestartDrain = TimeSpan.FromSeconds(10);

    private bool stopping;
    private volatile bool returns;

    /// <summary>Whether systemd is to start the agent again after it exits.</summary>
    public bool Returns => returns;

    private bool IsDraining => agent.Cluster?.Groups.SelectMany(static group => group.Resources)
        .Any(resource => resource.Nodes.Any(on => on.Node == agent.Node && on.Drain is not null)) == true;

    private bool IsIrreplaceable => agent.Cluster is { } cluster
        && (Standstill.FindStranded(cluster) is not null || Standstill.Without(cluster, agent.Node) is not null);

    /// <summary>Takes a signal, on any thread.</summary>
    public void Take(PosixSignal signal)
    {
        // Reading files and asking systemd must not block the signal thread.
        if (signal == PosixSignal.SIGHUP)
            ThreadPool.UnsafeQueueUserWorkItem(static requests => requests.Restart(), this, preferLocal: false);
        else if (signal == PosixSignal.SIGTERM && SystemdNotice.IsSupervised)
            _ = TerminateAsync();
        else
            Leave(signal, ShutdownRequested.Instance);
    }

    private void Leave(PosixSignal signal, ShutdownRequested request)
    {
        if (Interlocked.Exchange(ref stopping, true))
        {
            agent.Reports.Log(LogLevel.Warning, $"{signal}: node {agent.Node} is already leaving the cluster; " +
                "kill -9 stops the agent immediately and leaves its resources running");
            return;
        }

        agent.Reports.Log(
            LogLevel.Info, $"{signal}: node {agent.Node} is releasing its resources and leaving the cluster");
        agent.Inputs.TryPost(request);
    }

    private async Task TerminateAsync()
    {
        await Task.Run(() =>
        {
            if (IsDraining || IsIrreplaceable) KeepResourcesIfRestarting();
        }).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // Only a node in maintenance needs the answer: its peers must take over if its host shuts down.
        var hostStaysUp = agent.Configuration.NodesInMaintenance.Contains(agent.Node)
            && await Task.Run(HostServices.StaysUp);
        Leave(PosixSignal.SIGTERM, hostStaysUp ? ShutdownRequested.OfAgentOnly : ShutdownRequested.Instance);
        await Task.Delay(RestartDrain);
        if (IsDraining) KeepResourcesIfRestarting();
    }

    // `systemctl restart` sends the same signal as a shutdown, which would cut connections or stop the service.
    private void KeepResourcesIfRestarting()
    {
        if (!HostServices.IsRestarting("ha-agent.service")
            || Reload.FindObstacle(agent.Paths, agent.Node, out var isUnnoticed) is not null || !isUnnoticed) return;
        agent.Reports.Log(LogLevel.Info,
            $"SIGTERM: node {agent.Node} keeps its resources during the restart, so that clients are not affected");
        ExitWithoutHandover();
    }

    private void Restart()
    {
        if (Reload.FindObstacle(agent.Paths, agent.Node, out var isUnnoticed) is { } refusal)
        {
            agent.Reports.Log(LogLevel.Warning, $"SIGHUP: {refusal}");
            return;
        }

        if (Interlocked.Exchange(ref stopping, true)) return;
        if (isUnnoticed) ExitWithoutHandover();
        returns = true;
        agent.Reports.Log(LogLevel.Info, $"SIGHUP: node {agent.Node} is switching over before it restarts, "
            + "because deadtime is too short to keep groups");
        agent.Inputs.TryPost(ShutdownRequested.OfAgentOnly);
    }

    private void ExitWithoutHandover()
    {
        prepareRestart();
        _ = Libc.Kill(Environment.ProcessId, Libc.SignalKill);
    }
}
