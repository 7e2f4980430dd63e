using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The monitoring thread of one HAProxy: it probes the processes, detects their exit, and follows an administrator's
/// reload or restart.
/// </summary>
internal sealed class HaproxyMonitor(HaproxyHost host, HaproxyState state, HaproxyOperations operations,
    HaproxyFileWatch files)
{
    private static readonly TimeSpan ShortagePause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SuccessorPollInterval = TimeSpan.FromMilliseconds(5);

    // A reload forgets the states of the user's own servers, and the former worker may live on for hours.
    private static readonly TimeSpan ReloadPollInterval = TimeSpan.FromMilliseconds(25);

    private string workers = "";
    private Held held = new(0, null, null);
    private MonotonicTime nextProbe;
    private volatile bool hasReportedFailure;
    private readonly BusyTracker busy = new();
    private readonly StaleConnections connections = new(host);

    public bool HasReportedFailure => hasReportedFailure;

    public bool IsBusy => busy.IsOpen;

    public void Watch()
    {
        while (!host.IsClosed)
        {
            try
            {
                WatchOnce();
            }
            catch (Exception lack) when (Shortage.Of(lack) is not null)
            {
                // The result is unknown, so the processes are opened again.
                held.Release();
                held = new Held(-1, null, null);
                Thread.Sleep(ShortagePause);
            }
        }

        held.Release();
        host.EndWaiting();
    }

    private void WatchOnce()
    {
        var (now, of) = Hold();
        var due = MonotonicTime.Min(files.NextDeadline(now), now.IsRunning ? nextProbe : MonotonicTime.Never);
        due = MonotonicTime.Min(due, connections.NextDeadline(now));
        var hasIntents = now.IsRunning && (operations.Servers.HasIntents || operations.Servers.IsDue);
        if (hasIntents) due = MonotonicTime.Min(due, LoopClocks.Monotonic + ReloadPollInterval);
        var hasExited = host.AwaitExit(held.Master, held.Worker, due - LoopClocks.Monotonic);
        if (host.IsClosed) return;
        if (hasIntents && held.Master?.Children is { } children && children != workers)
            (workers, nextProbe) = (children, LoopClocks.Monotonic);
        if (hasExited) HandleExit(now, of);
        else Turn(now, of);
    }

    private (ProcessRun Run, HaproxySettings Settings) Hold()
    {
        var (now, of, _, _) = state.Current;
        if (held.Number == now.Number) return (now, of);
        held.Release();
        held = new Held(now.Number, null, null);
        hasReportedFailure = false;
        if (!now.IsRunning) return (now, of);
        nextProbe = LoopClocks.Monotonic + of.CheckInterval;
        held = new Held(now.Number, RunningProcess.Open(now.Master, of), RunningProcess.Open(now.Worker, of));
        if (held.Master is null || held.Worker is null) HandleExit(now, of);
        return (now, of);
    }

    private void Turn(ProcessRun now, HaproxySettings of)
    {
        if (operations.Servers.IsDue) operations.ReconcileServersIfIdle();
        if (!now.IsRunning && busy.End()) ReportBusy(null);
        var time = LoopClocks.Monotonic;
        if (now.IsRunning && time >= nextProbe)
        {
            nextProbe = time + of.CheckInterval;
            ProbeProcesses(now, of);
        }

        connections.Advance(now, of);
        files.Advance(time, now, of);
    }

    /// <summary>If the master continues with another worker, the exit was a manual reload.</summary>
    private void HandleExit(ProcessRun now, HaproxySettings of)
    {
        if (held.Master is { HasEnded: false } master && FindSuccessor(master, now, of) is { } successor)
        {
            Renew(now, of, successor);
            return;
        }

        var isMaster = held.Master is not { HasEnded: false };
        // The next run opens its own processes.
        held.Release();
        held = new Held(now.Number, null, null);
        if (!FollowRestart(now, of))
            ReportFailure(now, HaproxyMessages.HaproxyProcessExited(isMaster, isMaster ? now.Master : now.Worker));
    }

    /// <summary>
    /// The worker after a reload by hand; null: there is none. The old one may end moments before the new one begins,
    /// while a master whose worker was killed ends itself.
    /// </summary>
    private HaproxyProbeResult? FindSuccessor(RunningProcess master, ProcessRun now, HaproxySettings of)
    {
        var until = LoopClocks.Monotonic + of.CheckTimeout;
        var latest = until + HaproxyState.MaxReloadByHand;
        while (!host.IsClosed && LoopClocks.Monotonic < MonotonicTime.Min(until, latest))
        {
            if (master.EndsWithin(SuccessorPollInterval)) return null;
            var probe = host.Control(of).CheckHealth(master, [master], of.CheckTimeout, through: false);
            if (probe.IsHealthy && probe.Worker != now.Worker) return probe;
            if (probe.IsReloading) until = LoopClocks.Monotonic + of.CheckTimeout;
        }

        return null;
    }

    /// <summary>Waits for the end of a restart and watches the new processes; false if HAProxy has failed.</summary>
    private bool FollowRestart(ProcessRun now, HaproxySettings of)
    {
        if (of.Unit is null) return false;
        while (!host.IsClosed && state.Run == now
            && state.FindRestart(host.OwnCall(HaproxyState.MaxRestart), of) is { } unit)
        {
            if (unit.IsRunning && host.ReadUnit(host.OwnCall(HaproxyState.MaxRestart), of, out _) is { } next
                && host.Control(next).Probe(next.CheckTimeout, through: false) is { IsHealthy: true } probe)
            {
                Renew(now, next, probe);
                return true;
            }

            Thread.Sleep(SuccessorPollInterval);
        }

        state.AbandonRestart(now);
        return false;
    }

    private void ProbeProcesses(ProcessRun now, HaproxySettings of)
    {
        if (held.Master is not { } master || held.Worker is not { } worker) return;
        var probe =
            state.TolerateDelay(host.Control(of).CheckHealth(master, [master, worker], of.CheckTimeout, through: true));
        // An exit is detected by its descriptor, and a reload runs its own probe.
        if (operations.IsReloading || master.HasEnded) return;
        if (busy.Update(probe.Busy is not null, LoopClocks.Monotonic)) ReportBusy(probe.Busy);
        if (probe.Stopped != 0)
            ReportFailure(now, HaproxyMessages.HaproxyProcessStopped(probe.Stopped));
        else if (!probe.IsHealthy) ReportFailure(now, HaproxyMessages.HaproxyCheckFailed(probe.Result.Output));
        else if (probe.Worker != 0 && probe.Worker != worker.Id) Renew(now, of, probe);
        else hasReportedFailure = false;
    }

    private void ReportBusy(Message? reason)
    {
        if (reason is not null)
        {
            host.Post(EventKind.ShortageBegan, EventSeverity.Warning,
                HaproxyMessages.HaproxyBusy(host.Id, host.Node, reason));
        }
        else
        {
            host.Post(EventKind.ShortageEnded, EventSeverity.Info,
                HaproxyMessages.HaproxyNoLongerBusy(host.Id, host.Node, busy.Duration));
        }
    }

    private void Renew(ProcessRun now, HaproxySettings of, HaproxyProbeResult probe)
    {
        if (state.Run != now) return;
        state.Enter(of, probe);
        operations.Servers.NoteNewWorker();
        operations.ReconcileServersIfIdle();
    }

    private void ReportFailure(ProcessRun now, Message detail)
    {
        if (state.Run != now || hasReportedFailure) return;
        hasReportedFailure = true;
        host.Context.Post(new ResourceDisturbed(host.Id, detail));
    }

    private sealed record Held(long Number, RunningProcess? Master, RunningProcess? Worker)
    {
        public void Release()
        {
            Master?.Dispose();
            Worker?.Dispose();
        }
    }
}
