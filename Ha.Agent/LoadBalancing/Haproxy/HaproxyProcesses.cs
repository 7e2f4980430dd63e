using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The processes of one HAProxy, found by the master socket on their command lines. This works across restarts of the
/// agent and manual reloads.
/// </summary>
internal sealed class HaproxyProcesses(ImmutableArray<RunningProcess> all, int foreign) : IDisposable
{
    private const int KillRounds = 10;

    /// <summary>The minimum wait for a killed process, even after the timeout.</summary>
    private static readonly TimeSpan MinKill = TimeSpan.FromSeconds(1);

    /// <summary>Masters, workers and former workers.</summary>
    public ImmutableArray<RunningProcess> All { get; } = all;

    /// <summary>Number of an HAProxy with the same configuration that was not started by an agent; 0: none.</summary>
    public int ForeignPid { get; } = foreign;

    /// <summary>The master: the parent of others, or the only process; null when there is none.</summary>
    public RunningProcess? Master =>
        All.FirstOrDefault(process => All.Any(other => other.Parent == process.Id) && !process.HasEnded);

    public IEnumerable<RunningProcess> Workers => Master is { } master
        ? All.Where(process => process.Parent == master.Id && !process.HasEnded) : [];

    public RunningProcess? NewestWorker =>
        Workers.MaxBy(static worker => (RunningProcess.BeginOf(worker.Id), worker.Id));

    public static HaproxyProcesses Find(HaproxySettings settings) => Find(settings, ProcessTable.Ids());

    /// <summary>A master and its workers, without a search of all processes; null if it has no worker.</summary>
    public static HaproxyProcesses? OfMaster(int master, HaproxySettings settings)
    {
        var found = Find(settings, RunningProcess.ChildrenOf(master).Prepend(master));
        if (found.Master is not null) return found;
        found.Dispose();
        return null;
    }

    private static HaproxyProcesses Find(HaproxySettings settings, IEnumerable<int> candidates)
    {
        var all = ImmutableArray.CreateBuilder<RunningProcess>();
        var unmanaged = new List<int>();
        foreach (var id in candidates)
        {
            var arguments = RunningProcess.CommandLine(id);
            if (RunningProcess.Belongs(id, arguments, settings))
            {
                if (RunningProcess.Open(id, settings) is { } found) all.Add(found);
            }
            else if (Serves(id, arguments, settings))
            {
                unmanaged.Add(id);
            }
        }

        all.Sort(static (left, right) => left.Id.CompareTo(right.Id));
        return new HaproxyProcesses(all.ToImmutable(),
            unmanaged.Find(one => !unmanaged.Contains(RunningProcess.ParentOf(one))));
    }

    /// <summary>Kills all that is left of an HAProxy, also what is started meanwhile.</summary>
    /// <returns>Null if no process remains; otherwise the problem.</returns>
    public static string? Kill(HaproxySettings settings, TimeSpan limit)
    {
        var begin = Stopwatch.GetTimestamp();
        for (var round = 0; round < KillRounds; round++)
        {
            using var found = Find(settings);
            if (found.All.IsEmpty) return null;
            foreach (var one in found.All) one.Signal(Libc.SignalKill);
            var left = limit - Stopwatch.GetElapsedTime(begin);
            if (found.AwaitEnd(left > MinKill ? left : MinKill) is not { } hangs) continue;
            return $"HAProxy process {hangs.Id} did not exit after SIGKILL: it is blocked in the kernel";
        }

        return "HAProxy reappears each time it is killed: another process on this host is starting it with the socket "
            + settings.Socket;
    }

    /// <returns>One that has not ended within the limit; null when all have.</returns>
    public RunningProcess? AwaitEnd(TimeSpan limit)
    {
        var begin = Stopwatch.GetTimestamp();
        foreach (var one in All)
        {
            if (!one.EndsWithin(limit - Stopwatch.GetElapsedTime(begin))) return one;
        }

        return null;
    }

    public void Dispose()
    {
        foreach (var one in All) one.Dispose();
    }

    // In another network it is another node's, or a container's.
    private static bool Serves(int id, string[] arguments, HaproxySettings settings)
    {
        var at = Array.IndexOf(arguments, settings.MainPath);
        if (at < 1 || arguments[at - 1] is not ("-f" or "--")) return false;
        return Path.GetFileName(arguments[0]).Contains("haproxy", StringComparison.Ordinal)
            && !arguments.Contains("-c")
            && RunningProcess.Link($"/proc/{id}/ns/net") == RunningProcess.Link("/proc/thread-self/ns/net")
            && (settings.Unit is not { } unit || !RunningProcess.IsInUnit(id, unit));
    }
}
