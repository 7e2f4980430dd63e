using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The result of probing an HAProxy.</summary>
/// <param name="Master">Process id of the master; 0 when there is none.</param>
/// <param name="Worker">Process id of the worker that serves; 0 when it does not answer.</param>
internal readonly record struct HaproxyProbeResult(OperationResult Result, int Master, int Worker)
{
    public bool IsHealthy => Result.Outcome == OperationOutcome.Succeeded;

    /// <summary>Whether the worker was started by this very operation, and has read its files for it.</summary>
    public bool HasJustRead { get; init; }

    /// <summary>Process id of one that was stopped (SIGSTOP) and does not answer; 0: none.</summary>
    public int Stopped { get; init; }

    /// <summary>Whether the response is only late, for a known reason.</summary>
    public bool IsLate { get; init; }

    /// <summary>Whether that reason is a reload in progress.</summary>
    public bool IsReloading { get; init; }

    /// <summary>Whether the worker runs, but cannot be reached through its master.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>Why it is busy although it is healthy; null if it is not.</summary>
    public Message? Busy { get; init; }
}

/// <summary>
/// Classifies an HAProxy as healthy, busy or failed. Only what a restart repairs is a failure: a missing or stopped
/// process, a dead runtime socket, or a refused request. At its connection limit HAProxy does not respond either, but a
/// restart would drop all its connections.
/// </summary>
internal sealed partial class HaproxyControl
{
    /// <summary>A process that was stopped at the first probe is probed again after this time.</summary>
    private static readonly TimeSpan StoppedLimit = TimeSpan.FromMilliseconds(250);

    /// <param name="knownMaster">The master of the last probe; 0 if there is none.</param>
    public HaproxyProbeResult Probe(TimeSpan limit, bool through, int knownMaster = 0)
    {
        var begin = Stopwatch.GetTimestamp();
        while (true)
        {
            using var found = HaproxyProcesses.OfMaster(knownMaster, settings) ?? HaproxyProcesses.Find(settings);
            if (found.All.IsEmpty)
            {
                return new(new(OperationOutcome.NotRunning, found.ForeignPid == 0 ? "HAProxy is not running."
                    : DescribeUnmanaged(found.ForeignPid)), 0, 0);
            }

            if (found.Master is { } master) return CheckHealth(master, found.All, limit, through);
            if (Stopwatch.GetElapsedTime(begin) >= limit)
                return Bad($"HAProxy process {found.All[0].Id} remains, but its master or worker has exited", 0);
            // A lone master or worker exits at once, and a manual reload briefly has no worker.
            Thread.Sleep(MinPause);
        }
    }

    /// <summary>Queries the runtime socket and, with <c>through</c>, sends a request through a frontend.</summary>
    public HaproxyProbeResult CheckHealth(
        RunningProcess master, IReadOnlyList<RunningProcess> all, TimeSpan limit, bool through)
    {
        var begin = Stopwatch.GetTimestamp();
        var work = all.Select(static process => process.Work).ToList();
        var pause = MinPause;
        var reloads = master.IsReloading;
        while (true)
        {
            var stopped = all.FirstOrDefault(static process => process.IsStopped);
            var probe = CheckHealthOnce(master.Id, stopped is null ? limit : Min(limit, StoppedLimit), through);
            if (probe.IsHealthy) return probe;
            if (stopped is { IsStopped: true, Id: var id })
                return Bad(HaproxyMessages.HaproxyProcessStopped(id).Text, master.Id) with { Stopped = id };
            // One timeout proves nothing: the agent itself may have stalled, or the master may have lost the response.
            if (probe.IsLate && CheckHealthOnce(master.Id, limit / 4, through: false) is { IsHealthy: true } retry)
                return retry;
            // During a manual reload, no process responds for a moment.
            reloads |= master.IsReloading;
            if (Stopwatch.GetElapsedTime(begin) >= limit || master.EndsWithin(pause))
            {
                if (reloads && !master.HasEnded) return probe with { IsLate = true, IsReloading = true };
                var isBusy = probe.IsLate && all.Where((process, i) => process.IsBusySince(work[i])).Any();
                return probe with { IsLate = isBusy };
            }

            pause = Min(pause * 2, MaxPause);
        }
    }

    /// <summary>The limit that it has reached; null if none, or if it does not respond.</summary>
    public Message? FindUsedUp()
    {
        var response = line.Query(settings.Socket, settings.CheckTimeout, HaproxyLoad.Commands);
        return response.Problem is null ? HaproxyLoad.UsedUp(response.Text) : null;
    }

    private HaproxyProbeResult CheckHealthOnce(int master, TimeSpan limit, bool through)
    {
        var response = line.Query(settings.Socket, limit, "show info");
        var (worker, obstacle) = CurrentWorker(response);
        var unreachable = obstacle is not null;
        if (worker == 0 && response.Problem is { } silence)
            return Bad("the runtime socket " + silence, master) with { IsLate = response.IsLate };
        if (worker == 0) return Bad($"the runtime socket {settings.Socket} responds, but no worker does", master);
        var busy = unreachable ? null : HaproxyLoad.UsedUpByAll(response.Text);
        if (through && settings.CheckUrl is { } url
            && CheckRequest.Send(url, limit) is { Problem: { } problem } request)
        {
            busy ??= (unreachable ? null : FindUsedUp())
                ?? (request.IsLate ? HaproxyMessages.HaproxyRequestsTimeOut() : null);
            if (busy is null) return Bad($"HAProxy (process {worker}) is not serving: {problem}", master, worker);
            busy = HaproxyMessages.HaproxyCheckUrlFailed(busy, problem);
        }

        busy ??= obstacle;
        var state = busy is null ? "is running" : "is busy";
        return new(OperationResult.Succeeded($"HAProxy {state} (master {master}, worker {worker})."), master, worker)
        {
            Busy = busy, IsUnreachable = unreachable,
        };
    }

    /// <summary>The worker that serves, by the answer to <c>show info</c> or else by the processes; 0: none.</summary>
    private (int Worker, Message? Obstacle) CurrentWorker(SocketResponse info)
    {
        if (!FormerWorkers.MayExplain(info)) return (WorkerOf(info.Text), null);
        using var found = HaproxyProcesses.Find(settings);
        if (found.UnreachableWorker(info) is { } worker) return (worker.Id, FormerWorkers.Problem);
        return found is { Master: { IsStopped: false } master, NewestWorker: { IsStopped: false } newest }
            && MasterSessions.AreUsedUp(master.Id, settings.Socket)
            ? (newest.Id, HaproxyMessages.HaproxyMasterSessionsUsedUp(settings.Socket)) : (0, null);
    }
}
