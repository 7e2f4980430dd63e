using Ha.Agent.Loop;

namespace Ha.Agent.Haproxy;

/// <summary>The monitoring thread: detects an exit, probes the processes and validates the configuration.</summary>
internal sealed partial class HaproxyInstance
{
    private static readonly TimeSpan MaxCheck = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BetweenChecks = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan BetweenLooksAtFiles = TimeSpan.FromSeconds(1);

    // Scales the interval, so that thousands of certificates take no more CPU than a few.
    private static readonly TimeSpan ForEachFile = TimeSpan.FromMilliseconds(1);

    // A start may be waiting, and a name can become resolvable without a file change.
    private static readonly TimeSpan BetweenChecksWhileBad = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan BetweenChecksWhileItRuns = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BetweenLooksWhileBad = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan ShortagePause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan BetweenQuestions = TimeSpan.FromMilliseconds(5);

    // A reload forgets the states of servers, and the former worker may live on for hours.
    private static readonly TimeSpan BetweenLooksForReloads = TimeSpan.FromMilliseconds(25);

    private string workers = "";
    private Held held = new(0, null, null);
    private MonotonicTime nextLook, nextFiles;
    private HaproxyFiles? changedFiles;
    private volatile bool hasReportedFailure;
    private readonly BusyTracker busy = new();

    private void Watch()
    {
        Span<PollEntry> waits = stackalloc PollEntry[3];
        while (!closed)
        {
            try
            {
                WatchOnce(waits);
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
        lock (gate) wake.Dispose();
    }

    private void WatchOnce(Span<PollEntry> waits)
    {
        var (now, of) = Hold();
        waits[0] = new PollEntry { Descriptor = (int)wake.DangerousGetHandle(), Events = Libc.PollIn };
        waits[1] = new PollEntry { Descriptor = held.Master?.Descriptor ?? -1, Events = Libc.PollIn };
        waits[2] = new PollEntry { Descriptor = held.Worker?.Descriptor ?? -1, Events = Libc.PollIn };
        var due = MonotonicTime.Min(nextFiles, now.IsRunning ? MonotonicTime.Min(nextLook, nextUnread) : nextFiles);
        bool hasIntents;
        lock (gate) hasIntents = now.IsRunning && !wanted.IsEmpty;
        if (hasIntents) due = MonotonicTime.Min(due, LoopClocks.Monotonic + BetweenLooksForReloads);
        LoopCalls.Poll(waits, due - LoopClocks.Monotonic);
        if (waits[0].Returned != 0) LoopCalls.Clear(wake);
        if (closed) return;
        if (hasIntents && held.Master?.Children is { } children && children != workers)
            (workers, nextLook) = (children, LoopClocks.Monotonic);
        if (waits[1].Returned != 0 || waits[2].Returned != 0) HandleExit(now, of);
        else Turn(now, of);
    }

    private (ProcessRun Run, HaproxySettings Settings) Hold()
    {
        ProcessRun now;
        HaproxySettings of;
        lock (gate) (now, of) = (run, settings);
        if (held.Number == now.Number) return (now, of);
        held.Release();
        held = new Held(now.Number, null, null);
        hasReportedFailure = false;
        if (!now.IsRunning) return (now, of);
        nextLook = LoopClocks.Monotonic + of.CheckInterval;
        held = new Held(now.Number, RunningProcess.Open(now.Master, of), RunningProcess.Open(now.Worker, of));
        if (held.Master is null || held.Worker is null) HandleExit(now, of);
        return (now, of);
    }

    private void Turn(ProcessRun now, HaproxySettings of)
    {
        bool due;
        lock (gate) due = intentsDue && run.IsRunning;
        if (due) ApplyIntents(of, isNew: false);
        if (!now.IsRunning && busy.End()) ReportBusy(null);
        var time = LoopClocks.Monotonic;
        if (now.IsRunning && time >= nextLook)
        {
            nextLook = time + of.CheckInterval;
            ProbeProcesses(now, of);
        }

        if (time >= nextFiles)
        {
            CheckFiles(of);
            CheckCertificates();
            WarnOfUnreadDirectory(of);
            bool isBad;
            int files;
            lock (gate) (isBad, files) = (configuration is { Problem: not null }, configuration?.Files.All.Length ?? 0);
            var pause = isBad ? BetweenLooksWhileBad : BetweenLooksAtFiles;
            nextFiles = LoopClocks.Monotonic + (files * ForEachFile > pause ? files * ForEachFile : pause);
        }

        if (now.IsRunning && time >= nextUnread) CheckPendingReload();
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
            Disturbed(now, HaproxyMessages.HaproxyProcessExited(isMaster, isMaster ? now.Master : now.Worker));
    }

    /// <summary>
    /// The worker after a reload by hand; null: there is none. The old one may end moments before the new one begins,
    /// while a master whose worker was killed ends itself.
    /// </summary>
    private HaproxyProbeResult? FindSuccessor(RunningProcess master, ProcessRun now, HaproxySettings of)
    {
        var until = LoopClocks.Monotonic + of.CheckTimeout;
        var latest = until + MaxReloadByHand;
        while (!closed && LoopClocks.Monotonic < MonotonicTime.Min(until, latest))
        {
            if (master.EndsWithin(BetweenQuestions)) return null;
            var look = Control(of).Question(master, [master], of.CheckTimeout, through: false);
            if (look.IsHealthy && look.Worker != now.Worker) return look;
            if (look.IsReloading) until = LoopClocks.Monotonic + of.CheckTimeout;
        }

        return null;
    }

    private void ProbeProcesses(ProcessRun now, HaproxySettings of)
    {
        if (held.Master is not { } master || held.Worker is not { } worker) return;
        var look = TolerateDelay(Control(of).Question(master, [master, worker], of.CheckTimeout, through: true));
        // An exit is detected by its descriptor, and a reload runs its own probe.
        if (reloading || master.HasEnded) return;
        if (busy.Update(look.Busy is not null, LoopClocks.Monotonic)) ReportBusy(look.Busy);
        if (look.Stopped != 0)
            Disturbed(now, HaproxyMessages.HaproxyProcessStopped(look.Stopped));
        else if (!look.IsHealthy) Disturbed(now, HaproxyMessages.HaproxyCheckFailed(look.Result.Output));
        else if (look.Worker != 0 && look.Worker != worker.Id) Renew(now, of, look);
        else hasReportedFailure = false;
    }

    private void ReportBusy(Message? reason)
    {
        if (reason is not null)
        {
            Post(EventKind.ShortageBegan, EventSeverity.Warning,
                HaproxyMessages.HaproxyBusy(id, surroundings.Node, reason));
        }
        else
        {
            Post(EventKind.ShortageEnded, EventSeverity.Info,
                HaproxyMessages.HaproxyNoLongerBusy(id, surroundings.Node, busy.Duration));
        }
    }

    private void Renew(ProcessRun now, HaproxySettings of, HaproxyProbeResult look)
    {
        lock (gate)
        {
            if (run.Number != now.Number) return;
        }

        Enter(of, look);
        ApplyIntents(of, isNew: true);
    }

    private void Disturbed(ProcessRun now, Message detail)
    {
        lock (gate)
        {
            if (run.Number != now.Number || hasReportedFailure) return;
        }

        hasReportedFailure = true;
        surroundings.Post(new ResourceDisturbed(id, detail));
    }

    // A file that is being written is validated once it is stable.
    private void CheckFiles(HaproxySettings of)
    {
        HaproxyFilesCheck? known;
        bool runs;
        lock (gate) (known, runs) = (configuration, run.IsRunning);
        if (known is { Files.HaveChanged: true })
        {
            var files = FindFiles(of);
            var atRest = files.IsSameAs(changedFiles);
            changedFiles = files;
            if (!atRest) return;
        }
        else if (known is not null && DateTimeOffset.UtcNow - known.At is var age && age >= TimeSpan.Zero
            && age < (known.Problem is null ? BetweenChecks : runs ? BetweenChecksWhileItRuns : BetweenChecksWhileBad))
        {
            changedFiles = null;
            lock (gate) ReportConfiguration();
            return;
        }

        changedFiles = null;
        if (RefreshCommand(of) is { } now) Checked(now, Control(now).Check(OwnCall(MaxCheck)));
        ownProgram = null;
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
