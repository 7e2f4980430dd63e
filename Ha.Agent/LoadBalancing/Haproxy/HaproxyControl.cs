using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Probes, starts, stops and reloads one HAProxy in master-worker mode, one operation at a time. HAProxy has its own
/// session and inherits no descriptor, so it outlives the agent.
/// </summary>
/// <param name="unit">Starts it; null: it is started as a daemon.</param>
internal sealed partial class HaproxyControl(HaproxySettings settings, ProgramRun programs,
    IReadOnlyList<string> environment, WorkerLine line, HaproxyUnit? unit = null)
{
    private static readonly TimeSpan MaxOrderlyStop = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ReloadSettleTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMilliseconds(50);

    public ServerStateFile StateFile => new(settings.Generated, settings.Config);

    /// <summary>Starts it. A daemon that runs is kept; a unit that runs is restarted with the current files.</summary>
    /// <param name="check">The last validation, which is repeated if it is outdated.</param>
    /// <param name="prepareServers">Writes the <see cref="StateFile"/>.</param>
    public HaproxyProbeResult Start(ProgramCall call, HaproxyFilesCheck? check, Action prepareServers)
    {
        using (var found = HaproxyProcesses.Find(settings))
        {
            if (!found.All.IsEmpty)
            {
                var present = Probe(settings.CheckTimeout, through: false);
                if (present.IsHealthy && unit is null) return present;
                if (!present.IsHealthy && HaproxyProcesses.Kill(settings, call.Left) is { } left) return Bad(left, 0);
            }
            else if (found.ForeignPid != 0)
            {
                return new(OperationResult.Waiting(HaproxyMessages.HaproxyUnmanagedCondition(found.ForeignPid),
                    DescribeUnmanaged(found.ForeignPid)), 0, 0);
            }
        }

        CreateGeneratedDirectory();
        prepareServers();
        if (check is not { StillGood: true }) check = Check(call);
        if (check.Problem is { } problem) return new(problem, 0, 0);
        if (unit?.Start(call) is { } started)
        {
            return started.Outcome == OperationOutcome.Succeeded
                ? AwaitResponse(call, 0, $"{settings.Unit} was started") : new(started, 0, 0);
        }

        if (PrepareSocket() is { } refused) return Bad(refused, 0);
        var end = programs.Run(call, settings.Binary,
            ["-D", "-W", "-S", $"{settings.Socket},mode,600", .. settings.ConfigArguments], environment, "start");
        if (end.Failure is { } failure) return new(failure, 0, 0);
        if (end.Code != 0)
        {
            var error = HaproxyFileMessages.HaproxyStartFailed(FirstError(end.Output));
            return new(OperationResult.Failed(error.Text), 0, 0);
        }

        return AwaitResponse(call, 0, "HAProxy was started");
    }

    /// <summary>Stops HAProxy, gracefully if possible, and leaves no process.</summary>
    public OperationResult Stop(TimeSpan limit)
    {
        var begin = Stopwatch.GetTimestamp();
        TimeSpan Left() => limit - Stopwatch.GetElapsedTime(begin);
        using (var found = HaproxyProcesses.Find(settings))
        {
            if (found.All.IsEmpty) return OperationResult.Succeeded();
            // A stopped process (SIGSTOP) reacts only to SIGKILL.
            var responds = !found.All.Any(static process => process.IsStopped);
            if (responds && settings.StopGrace > TimeSpan.Zero && found.Master is { } master)
            {
                master.Signal(Libc.SignalUser1);
                found.AwaitEnd(Min(settings.StopGrace, Left() - MaxOrderlyStop));
            }

            if (responds)
            {
                // The master signals its own workers, so only orphans are signalled here.
                foreach (var one in found.All.Where(process => process.Parent != found.Master?.Id))
                    one.Signal(Libc.SignalTerminate);
                found.AwaitEnd(Min(MaxOrderlyStop, Left() / 2));
            }
        }

        if (HaproxyProcesses.Kill(settings, Left()) is { } left) return OperationResult.Failed(left + ".");
        RemoveSocket();
        return OperationResult.Succeeded();
    }

    /// <summary>
    /// Reloads without refusing or dropping a connection. An invalid configuration is rejected first.
    /// </summary>
    public HaproxyProbeResult Reload(ProgramCall call, out HaproxyFilesCheck check)
    {
        check = Check(call);
        return Reload(call, check);
    }

    public HaproxyProbeResult Reload(ProgramCall call, HaproxyFilesCheck check)
    {
        var before = Probe(settings.CheckTimeout, through: false);
        if (!before.IsHealthy)
            return before with { Result = OperationResult.Failed($"HAProxy was not reloaded: {before.Result.Output}") };
        if (check.Problem is { } problem) return before with { Result = NotReloaded(problem.Output) };
        if (BindProbe.FindProblem(settings.Config, environment, before.Worker) is { } unbound)
            return before with { Result = NotReloaded(unbound) };
        if (before.IsUnreachable && FormerWorkers.ForbidReload(settings, environment))
            return before with { Result = NotReloaded(FormerWorkers.Problem.Text) };
        // The command would wait for a session, and run after its change has been rolled back.
        if (before is { IsUnreachable: true, Busy: { } why }
            && MasterSessions.AreUsedUp(before.Master, settings.Socket))
            return before with { Result = NotReloaded(why.Text) };
        // The reload would fail if the command line names a directory that has been deleted.
        CreateGeneratedDirectory();
        var response = RuntimeSocket.QueryMaster(settings.Socket, call.Left, "reload");
        // From 2.7 on it answers when it is done, with what went wrong; before it just closes.
        if (response.Text.Contains("Success=0", StringComparison.Ordinal))
            return before with { Result = ReloadFailed(FirstError(response.Text)) };
        return AwaitResponse(call, before.Worker, "HAProxy was reloaded");
    }

    public HaproxyFilesCheck Check(ProgramCall call, Action<HaproxyFiles>? prepare = null)
    {
        StateFile.ClearIfFatal();
        return HaproxyFilesCheck.Run(settings, programs, environment, call, prepare);
    }

    public SocketResponse Query(params IEnumerable<string> commands) =>
        line.Query(settings.Socket, settings.CheckTimeout, commands);

    /// <summary>
    /// When a worker's start or reload began, which is before HAProxy read any file. The worker's process can be
    /// seconds younger than that. Null if the worker does not answer, or reports whole seconds only.
    /// </summary>
    public DateTimeOffset? StartTime(int worker)
    {
        var info = Query("show info float").Text;
        var seconds = HaproxyLoad.Field(info, "Start_time_sec");
        return WorkerOf(info) == worker && seconds.Contains('.')
            && decimal.TryParse(seconds, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var time)
            && time <= uint.MaxValue
            ? DateTimeOffset.UnixEpoch.AddTicks((long)(time * TimeSpan.TicksPerSecond)) : null;
    }

    private static OperationResult NotReloaded(string why) =>
        OperationResult.Failed(HaproxyFileMessages.HaproxyReloadSkipped(why).Text);

    private static OperationResult ReloadFailed(string why) =>
        OperationResult.Failed(HaproxyFileMessages.HaproxyReloadFailed(why).Text);

    private static HaproxyProbeResult Bad(string problem, int master, int worker = 0) =>
        new(OperationResult.Failed(problem + "."), master, worker);

    private static TimeSpan Min(TimeSpan left, TimeSpan right) => left < right ? left : right;

    private string DescribeUnmanaged(int process) =>
        $"HAProxy is running with {settings.Config} as process {process}, outside the cluster's control: stop it "
        + (unit is null ? "(systemctl disable --now haproxy)." : $"(kill {process}).");

    /// <summary>Waits until another worker answers than before.</summary>
    private HaproxyProbeResult AwaitResponse(ProgramCall call, int workerBefore, string what)
    {
        long? unchangedSince = null;
        var pause = MinPause;
        while (true)
        {
            var response = line.Query(settings.Socket, Min(settings.CheckTimeout, call.Left), "show info");
            var (worker, obstacle) = CurrentWorker(response);
            if (worker != 0 && worker != workerBefore)
            {
                using var found = HaproxyProcesses.Find(settings);
                var text = $"{what} (worker {worker}){(obstacle is null ? "" : $", but {obstacle}")}.";
                return new(OperationResult.Succeeded(text), found.Master?.Id ?? 0, worker)
                {
                    HasJustRead = true, IsUnreachable = obstacle is not null,
                };
            }

            if (response.Problem is not null && HasEnded())
                return Bad($"{what}, but has exited; see its log for the cause", 0);
            // A master that has finished a reload and still leads to the old worker has failed. Its own count of
            // failures is missing in 2.4, and whenever the list of processes is too long.
            unchangedSince = worker == 0 ? null : unchangedSince ?? Stopwatch.GetTimestamp();
            if (unchangedSince is { } since && Stopwatch.GetElapsedTime(since) >= ReloadSettleTime)
            {
                return new(ReloadFailed("the new process did not start although haproxy -c passed; "
                    + "see its log for the cause"), 0, worker);
            }

            if (call.Left <= TimeSpan.Zero)
                return Bad($"{what}, but {response.Problem ?? $"no new worker replaced worker {workerBefore}"}", 0);
            Thread.Sleep(pause);
            pause = Min(pause * 2, MaxPause);
        }
    }

    private bool HasEnded()
    {
        using var found = HaproxyProcesses.Find(settings);
        return found.All.IsEmpty;
    }

    private static int WorkerOf(string info) => (int)HaproxyLoad.Number(info, "Pid");

    // HAProxy must also start on a read-only disk.
    private void CreateGeneratedDirectory() => FileErrors.Ignore(() =>
    {
        if (Path.Exists(settings.MainPath)) Directory.CreateDirectory(settings.Generated.Directory);
    });

    private string? PrepareSocket()
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(settings.Socket)!);
            File.Delete(settings.Socket);
            return null;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"cannot create the runtime socket {settings.Socket}: {refused.Message}";
        }
    }

    private void RemoveSocket()
    {
        // A socket without a listener is harmless: the next start replaces it.
        FileErrors.Ignore(() => File.Delete(settings.Socket));
    }

    private string FirstError(string output) => HaproxyFilesCheck.FirstError(HaproxyFilesCheck.Mask(output, settings));
}
