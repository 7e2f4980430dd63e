using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Safety.Arbiter;
using Ha.Agent.Safety.Fencing;
using Ha.Core.Catalog;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Daemon.Composition;

/// <summary>The external split-brain protection: fence devices, the arbiter and this node's watchdog.</summary>
/// <remarks>Call <see cref="Configure"/> after each configuration change.</remarks>
internal sealed class SafetyDevices : IDisposable
{
    private readonly Watchdog? watchdog;

    /// <param name="safety">The initial settings, with which the watchdog was opened.</param>
    public SafetyDevices(AgentContext agent, ArbiterIdentity place, Watchdog? watchdog, SafetySettings safety)
    {
        this.watchdog = watchdog;
        Fences = new FenceDevices(
            agent.Node, agent.Paths.ConfigDirectory, agent.Groups, agent.Inputs.TryPost, watchdog?.Defect?.Text);
        Arbiter = new ArbiterCalls(place, ArbiterProgram.Own, agent.Inputs.TryPost);
        Fences.Configure(safety);
        Arbiter.Configure(safety);
        if (watchdog is null) return;
        agent.Reports.Log(LogLevel.Info, watchdog.Description);
        watchdog.RequireAuthority(() => agent.Authority.IsValid(LoopClocks.Monotonic),
            problem => agent.Reports.OfWatchdog(WatchdogMessages.WatchdogAlarm(agent.Node, problem)));
    }

    public FenceDevices Fences { get; }

    public ArbiterCalls Arbiter { get; }

    public void Configure(SafetySettings safety)
    {
        Fences.Configure(safety);
        Arbiter.Configure(safety);
        watchdog?.Configure(safety);
    }

    /// <summary>
    /// Only for a graceful shutdown, when nothing runs that needs a reset. Returns the error, or null.
    /// </summary>
    public string? StopWatchdog() => watchdog?.Stop();

    public void Dispose()
    {
        watchdog?.Dispose();
        Arbiter.Dispose();
        Fences.Dispose();
    }
}
