using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Finds an HAProxy's processes for its periodic status. With 300 processes on the host, searching them all each time
/// costs as much as the heartbeats. The search therefore pauses while it finds only the expected ones. For one thread.
/// </summary>
internal sealed class PeriodicProcessSearch
{
    /// <summary>Short enough to warn of an unmanaged HAProxy within ten seconds.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(7);

    private (ProcessRun? Run, MonotonicTime Until) paused;

    public HaproxyProcesses Find(ProcessRun run, HaproxySettings settings, MonotonicTime now)
    {
        if (run == paused.Run && now < paused.Until && FindExpected(run, settings) is { } expected) return expected;
        var found = HaproxyProcesses.Find(settings);
        var isExpected = found.ForeignPid == 0
            && found.All.All(process => run.IsRunning && (process.Id == run.Master || process.Parent == run.Master));
        paused = (isExpected ? run : null, now + Pause);
        return found;
    }

    private static HaproxyProcesses? FindExpected(ProcessRun run, HaproxySettings settings) =>
        run.IsRunning ? HaproxyProcesses.OfMaster(run.Master, settings) : new([], foreign: 0);
}
