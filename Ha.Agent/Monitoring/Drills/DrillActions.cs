using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Drills;

/// <summary>Injects a drill's fault into this node.</summary>
/// <param name="hasWatchdog">Whether a watchdog resets this node when it has no authority.</param>
internal sealed class DrillActions(AgentContext agent, HaproxyInstances haproxies, bool hasWatchdog)
{
    private static readonly TimeSpan MinCut = TimeSpan.FromSeconds(10);

    private readonly string marker = Path.Combine(agent.Paths.RuntimeDirectory, "network-cut");

    /// <summary>The length of the isolation, within which the peers must finish the failover.</summary>
    public static TimeSpan CutTime(TimeSpan deadtime) =>
        TimeSpan.FromTicks(Math.Max(MinCut.Ticks, 3 * deadtime.Ticks));

    /// <summary>Why this node rejects the drill; null if it accepts.</summary>
    public Message? Refusal(DrillRequest request) => request.Kind switch
    {
        DrillKind.KillAgent when !SystemdNotice.IsSupervised && request.Force != true =>
            DrillMessages.DrillAgentNotSupervised(agent.Node),
        DrillKind.Cut when hasWatchdog && request.Force != true => DrillMessages.DrillWatchdogArmed(agent.Node),
        DrillKind.Cut => PacketFilter.Lack is { } lack ? DrillMessages.DrillCannotIsolate(agent.Node, lack) : null,
        DrillKind.KillHaproxy when !haproxies.AnyRuns => DrillMessages.DrillNoHaproxy(agent.Node),
        DrillKind.Move or DrillKind.KillAgent or DrillKind.KillHaproxy => null,
    };

    public void Do(DrillKind kind)
    {
        switch (kind)
        {
            case DrillKind.KillAgent:
                _ = Libc.Kill(Environment.ProcessId, Libc.SignalKill);
                break;
            case DrillKind.Cut:
                var time = CutTime(agent.Settings.Deadtime);
                agent.Reports.Warn(NetworkCut.Begin(time, marker));
                _ = CleanUpAsync(time);
                break;
            case DrillKind.KillHaproxy:
                haproxies.KillProcesses();
                break;
            case DrillKind.Move:
                break; // the node that takes over submits the command
        }
    }

    /// <summary>Removes the leftovers of a network isolation.</summary>
    public void CleanUp() => NetworkCut.End(marker);

    // If this agent dies first, its next start cleans up.
    private async Task CleanUpAsync(TimeSpan cut)
    {
        await Task.Delay(cut + TimeSpan.FromSeconds(1));
        CleanUp();
    }
}
