using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Hooks;

internal sealed record HookLimits
{
    /// <summary>The timeout of one hook, after which its process tree is killed.</summary>
    public TimeSpan Program { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The grace period for queued hooks at shutdown.</summary>
    public TimeSpan AtTheEnd { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The number of subjects whose hooks run concurrently.</summary>
    public int Subjects { get; init; } = 4;
}

/// <summary>
/// Runs the operator's hooks once for each cluster event, off the heartbeat thread. An event's hooks run in name order,
/// and a subject's events in sequence. The outcome is an event that triggers no hooks.
/// </summary>
internal sealed class EventHooks : Feature
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ReportRetry = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan ReportLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan ShortagePause = TimeSpan.FromMilliseconds(500);

    /// <summary>An event goes to every node and into every log.</summary>
    private const int MaxFailureLength = 1500;

    private readonly Lock gate = new();
    private readonly HookQueue queue = new();
    private readonly HookPrograms programs;
    private readonly ControlGroup? groups;
    private readonly HookLimits limits;
    private readonly Func<ShellReported, bool> report;
    private readonly LinkedList<ClusterEvent> waiting = [];
    private readonly HashSet<string> busy = new(StringComparer.Ordinal);
    private readonly List<ChildProcess> running = [];
    private readonly Shortages? shortages;
    private readonly WorkerThreads workers;
    private readonly Thread dispatcher;
    private bool closed;

    /// <param name="report">Posts an outcome as an event; false if the queue is full.</param>
    public EventHooks(HookPrograms programs, ControlGroup? groups, HookLimits limits, Func<ShellReported, bool> report,
        Shortages? shortages = null)
    {
        this.shortages = shortages;
        this.programs = programs;
        this.groups = groups;
        this.limits = limits;
        this.report = report;
        workers = new WorkerThreads("hooks", limits.Subjects, RunNext);
        dispatcher = BackgroundThread.Start("hooks", Dispatch);
    }

    public static EventHooks Of(AgentContext agent) => new(
        new HookPrograms(Path.Combine(agent.Paths.ConfigDirectory, "hooks.d"), agent.Environment.Variables),
        agent.Groups, new HookLimits(), agent.Inputs.TryPost, agent.Shortages);

    /// <summary>Does not block, so the heartbeat thread may call it.</summary>
    public override void Observe(ClusterEvent happened)
    {
        if (happened.Kind is EventKind.HooksDone or EventKind.HookFailed or EventKind.HooksLeftOut) return;
        queue.Offer(happened);
    }

    /// <summary>Waiting hooks still run for a short time; then what runs is killed.</summary>
    public override void Dispose()
    {
        var begin = Stopwatch.GetTimestamp();
        while (queue.Open > 0 && Stopwatch.GetElapsedTime(begin) < limits.AtTheEnd) Thread.Sleep(ReportRetry);
        lock (gate)
        {
            closed = true;
            waiting.Clear();
            foreach (var child in running) child.Kill();
        }

        queue.Wake();
        workers.Dispose();
        if (dispatcher.Join(TimeSpan.FromSeconds(3))) queue.Dispose();
    }

    private bool IsClosed
    {
        get
        {
            lock (gate) return closed;
        }
    }

    private void Dispatch()
    {
        while (!IsClosed)
        {
            queue.Wait(MaxWait);
            while (queue.TryTake(out var happened)) Schedule(happened);
            if (queue.TakeDroppedCount() is var left and > 0)
            {
                Report(EventKind.HooksLeftOut, EventSeverity.Warning, "hooks",
                    HookMessages.HooksSkipped(left, HookQueue.Capacity));
            }
        }
    }

    private void Schedule(ClusterEvent happened)
    {
        lock (gate)
        {
            if (closed) return;
            waiting.AddLast(happened);
        }

        workers.Offer();
    }

    private void RunNext()
    {
        ClusterEvent? happened;
        lock (gate) happened = closed ? null : TakeNext_NeedsLock();
        if (happened is null) return;
        RunAll(happened);
        bool more;
        lock (gate)
        {
            busy.Remove(happened.Subject);
            more = waiting.Count > 0;
        }

        queue.Done();
        if (more) workers.Offer();
    }

    /// <summary>The oldest event whose subject is free; null when all wait for their own subject.</summary>
    private ClusterEvent? TakeNext_NeedsLock()
    {
        for (var node = waiting.First; node is not null; node = node.Next)
        {
            if (!busy.Add(node.Value.Subject)) continue;
            waiting.Remove(node);
            return node.Value;
        }

        return null;
    }

    private void RunAll(ClusterEvent happened)
    {
        if (Programs(happened) is not { IsEmpty: false } paths) return;
        var environment = programs.Environment(happened);
        var failures = new List<string>();
        var begin = Stopwatch.GetTimestamp();
        foreach (var path in paths)
        {
            if (IsClosed) return;
            if (RunOne(path, happened, environment) is { } failure) failures.Add(failure);
        }

        var kind = HookPrograms.Word(happened.Kind);
        if (failures.Count == 0)
        {
            Report(EventKind.HooksDone, EventSeverity.Info, happened.Subject,
                HookMessages.HooksSucceeded(paths.Length, kind, happened.Id, Stopwatch.GetElapsedTime(begin)));
        }
        else
        {
            Report(EventKind.HookFailed, EventSeverity.Warning, happened.Subject, HookMessages.HooksFailed(
                failures.Count, paths.Length, kind, happened.Id, Shorten(string.Join(" ", failures))));
        }
    }

    private ImmutableArray<string>? Programs(ClusterEvent happened)
    {
        try
        {
            while (true)
            {
                try
                {
                    return programs.For(happened.Kind);
                }
                catch (IOException refused) when (Shortage.Of(refused) is { } lack && !IsClosed)
                {
                    shortages?.Refused(lack, HookMessages.HookListingDelayed());
                    Thread.Sleep(ShortagePause);
                }
            }
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            Report(EventKind.HookFailed, EventSeverity.Warning, happened.Subject,
                HookMessages.HooksUnreadable(HookPrograms.Word(happened.Kind), happened.Id, refused.Message));
            return null;
        }
    }

    private static string Shorten(string text) =>
        text.Length <= MaxFailureLength ? text : text[..MaxFailureLength] + "...";

    /// <summary>Returns the error, or null.</summary>
    private string? RunOne(string path, ClusterEvent happened, IReadOnlyList<string> environment)
    {
        if (ProgramFile.Check(path) is { } refusal) return refusal.Output;
        using var scope = new OperationScope(groups);
        string[] arguments = [HookPrograms.Word(happened.Kind), happened.Subject];
        ChildProcess? child;
        int errno;
        string[] variables = [.. environment, scope.Entry];
        while ((errno = ChildProcess.Start(path, arguments, variables, out child, scope)) != Errno.None
            && ProgramFile.TransientCondition(path, errno) is not null && !IsClosed)
        {
            // It is called late rather than never.
            if (Shortage.Of(errno) is { } lack) shortages?.Refused(lack, HookMessages.HookStartDelayed(path));
            Thread.Sleep(ShortagePause);
        }

        if (child is null) return HookMessages.HookNotExecutable(path, Errno.Text(errno)).Text;
        shortages?.Started();
        using (child)
        {
            lock (gate)
            {
                running.Add(child);
                if (closed) child.Kill();
            }

            var exit = child.Wait(limits.Program);
            lock (gate) running.Remove(child);
            return Failure(path, exit)?.Text;
        }
    }

    private Message? Failure(string path, ChildExit exit) => exit.End switch
    {
        ChildEnd.Exited when exit.Code == 0 => null,
        ChildEnd.Exited => HookMessages.HookExited(path, exit.Code, exit.Output),
        ChildEnd.TimedOut => HookMessages.HookTimedOut(path, limits.Program, exit.Output),
        ChildEnd.Killed => HookMessages.HookKilled(path, exit.Code, exit.Output),
        ChildEnd.Lost => HookMessages.HookExitUnknown(path),
    };

    /// <summary>The engine takes a bounded number of reports at once: a burst of hooks waits for it here.</summary>
    private void Report(EventKind kind, EventSeverity severity, string subject, Message message)
    {
        var outcome = new ShellReported { Kind = kind, Severity = severity, Subject = subject, Message = message };
        var begin = Stopwatch.GetTimestamp();
        while (!report(outcome) && !IsClosed && Stopwatch.GetElapsedTime(begin) < ReportLimit)
            Thread.Sleep(ReportRetry);
    }
}
