using Ha.Agent.Arbiter;
using Ha.Agent.Fencing;
using Ha.Agent.Logging;
using Ha.Agent.Loop;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Composition;

/// <summary>
/// What keeps the cluster to one owner from outside: fence devices, the arbiter and this node's watchdog.
/// </summary>
/// <remarks>The engine asks <see cref="Fences"/> and <see cref="Arbiter"/>; <see cref="Configure"/> follows each change
/// of the document; <see cref="StopWatchdog"/> is for an orderly end alone.</remarks>
internal sealed class SafetyDevices : IDisposable
{
    private readonly Watchdog? watchdog;

    /// <param name="agent">The agent around it.</param>
    /// <param name="place">This node, as the arbiter knows it.</param>
    /// <param name="watchdog">The open watchdog; null: this node has none.</param>
    /// <param name="safety">What the document says at the start, by which the watchdog was opened.</param>
    public SafetyDevices(AgentSurroundings agent, ArbiterPlace place, Watchdog? watchdog, SafetySettings safety)
    {
        this.watchdog = watchdog;
        Fences = new FenceDevices(
            agent.Node, agent.Paths.ConfigDirectory, agent.Groups, agent.Inputs.TryPost, watchdog?.Defect?.Text);
        Arbiter = new ArbiterCalls(place, ArbiterProgram.Own, agent.Inputs.TryPost);
        Fences.Configure(safety);
        Arbiter.Configure(safety);
        if (watchdog is null) return;
        agent.Reports.Log(LogLevel.Info, watchdog.Description);
        watchdog.Obey(() => agent.Authority.Holds(LoopClocks.Monotonic),
            problem => agent.Reports.OfWatchdog(WatchdogMessages.WatchdogAlarm(agent.Node, problem)));
    }

    /// <summary>The devices that switch nodes off.</summary>
    public FenceDevices Fences { get; }

    /// <summary>The third party that grants the right to serve.</summary>
    public ArbiterCalls Arbiter { get; }

    /// <summary>Another document holds.</summary>
    public void Configure(SafetySettings safety)
    {
        Fences.Configure(safety);
        Arbiter.Configure(safety);
        watchdog?.Configure(safety);
    }

    /// <summary>Nothing is left here that a reset would have to end; the result is what went wrong.</summary>
    public string? StopWatchdog() => watchdog?.Stop();

    /// <inheritdoc/>
    public void Dispose()
    {
        watchdog?.Dispose();
        Arbiter.Dispose();
        Fences.Dispose();
    }
}
