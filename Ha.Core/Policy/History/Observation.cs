using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.History;

/// <summary>Derives a resource's state on one node from its operation history, oldest first.</summary>
internal sealed class Observation(WorkingCluster cluster, Instance resource, NodeView node, ResourceHistory history)
{
    private const int Running = 0;
    private const int InvalidParameter = 2;
    private const int NotImplemented = 3;
    private const int NotPermitted = 4;
    private const int NotInstalled = 5;
    private const int NotConfigured = 6;
    private const int NotRunning = 7;
    private const int RunningPromoted = 8;
    private const int FailedPromoted = 9;

    private string lastFailed = "";

    public Role Role { get; private set; } = Role.Unknown;

    public OnFail OnFail { get; private set; } = OnFail.Ignore;

    public Message Failure => LastFailure is { } record ? Describe(record, resource.Id) : Message.None;

    public OperationRecord? LastFailure { get; private set; }

    public bool Known => Role != Role.Unknown;

    public bool StartPending { get; private set; }

    /// <summary>Whether an operation other than a probe is pending.</summary>
    public bool HasPending { get; private set; }

    public bool FailureIgnored { get; private set; }

    /// <summary>Whether the fail count is about to be cleared, so that it bans no node.</summary>
    public bool FailuresCleared { get; private set; }

    /// <summary>Whether a failure bans the resource from all nodes.</summary>
    public bool StopsForGood { get; private set; }

    /// <summary>Whether the resource cannot be stopped and its node cannot be fenced.</summary>
    public bool Blocks { get; private set; }

    public NodeReason? BanReason { get; private set; }

    public bool BanEverywhere { get; private set; }

    /// <summary>The reason for a failed stop, which bans the resource from this node.</summary>
    public NodeReason? StopFailure { get; private set; }

    public List<OperationRecord> Monitors { get; } = [];

    /// <summary>Monitors whose failure has expired; they are rescheduled.</summary>
    public List<OperationRecord> Expired { get; } = [];

    public List<OperationRecord> SinceStart { get; } = [];

    public void Read()
    {
        foreach (var record in history.Operations)
        {
            if (record.Status == ExecutionStatus.Cancelled || record.Name is "notify" or "meta-data" or "validate-all")
                continue;
            FailuresCleared |= cluster.Options.Pacemaker.ClearsFailuresThatBlock
                && FailureTimeouts.AreCleared(cluster, resource, node, record);
            if (record.Status == ExecutionStatus.Pending) ReadPending(record);
            else Read(record);
        }

        if (Role > Role.Stopped || cluster.Options.Pacemaker.EndsMonitorsAgain) FindActiveOperations();
    }

    private void ReadPending(OperationRecord record)
    {
        if (cluster.Options.Pacemaker.ForgetsPendingStarts && FailureTimeouts.Expired(cluster, resource, node, record))
        {
            if (record.IntervalMs > 0) Expired.Add(record);
            return;
        }

        HasPending |= !IsProbe(record);
        if (record.Name != "start") return;
        StartPending = true;
        Role = Role.Started;
    }

    private void Read(OperationRecord record)
    {
        var probe = IsProbe(record);
        Blocks |= record is { Name: "stop", Status: ExecutionStatus.Done or ExecutionStatus.Error, ExitCode:
            InvalidParameter or NotImplemented or NotPermitted or NotInstalled } && !cluster.CanFence(node);
        if (Failed(record) && FailureTimeouts.Expired(cluster, resource, node, record))
        {
            if (record.IntervalMs > 0) Expired.Add(record);
            return;
        }

        if (probe && (record.ExitCode is NotInstalled or InvalidParameter
            || record.Status == ExecutionStatus.NotInstalled))
        {
            // A resource that is not installed cannot be running.
            Role = Role.Stopped;
            Ban(record);
            return;
        }

        if (!Failed(record))
        {
            Succeed(record);
            return;
        }

        var settings = new OperationSettings(cluster, resource, record.Name, record.IntervalMs);
        if (settings.OnFail == OnFail.Ignore && record.Status == ExecutionStatus.NotInstalled)
        {
            // That cannot be ignored.
            OnFail = OnFail.Ban;
        }
        else if (settings.OnFail == OnFail.Ignore)
        {
            FailureIgnored = true;
            // It counts as succeeded, but a probe that failed has not found out whether it runs.
            if ((record.ExpectedExitCode ?? Running) == NotRunning) ClearFailure();
            else Succeed(record with { ExitCode = record.ExpectedExitCode ?? Running });
            return;
        }

        Fail(record, settings.OnFail);
    }

    private static bool IsProbe(OperationRecord record) => record is { Name: "monitor", IntervalMs: 0 };

    private bool Failed(OperationRecord record)
    {
        if (record.Status != ExecutionStatus.Done && record.Status != ExecutionStatus.Error) return true;
        var expected = record.ExpectedExitCode ?? (IsProbe(record) ? NotRunning : Running);
        return record.ExitCode switch
        {
            Running when IsProbe(record) => false,
            NotRunning when IsProbe(record) || !resource.Managed => false,
            RunningPromoted when IsProbe(record) => false,
            Running => record.Name == "monitor" && expected != Running,
            _ => record.ExitCode != expected,
        };
    }

    private void Succeed(OperationRecord record)
    {
        if (record.ExitCode == NotRunning)
        {
            // A new probe found the resource stopped, which supersedes the earlier history.
            Role = Role.Stopped;
            OnFail = OnFail.Ignore;
            return;
        }

        switch (record.Name)
        {
            case "start" or "migrate_from":
                Role = Role.Started;
                ClearFailure();
                break;
            case "promote":
                Role = Role.Promoted;
                ClearFailure();
                break;
            case "demote":
                Role = Role.Unpromoted;
                break;
            case "stop" or "migrate_to":
                Role = Role.Stopped;
                StartPending = false;
                ClearFailure();
                if (LastFailure is { Name: "stop" } && !cluster.Options.Pacemaker.KeepsCallOfFailedStop)
                    OnFail = OnFail.Ignore;
                break;
            default:
                if (lastFailed == Key(record)) ClearFailure();
                NoteRunning(record);
                break;
        }
    }

    private void NoteRunning(OperationRecord record)
    {
        if (record is { Name: "monitor", ExitCode: RunningPromoted or FailedPromoted }) Role = Role.Promoted;
        else if (Role < Role.Started) Role = Role.Started;
    }

    // Only policies that keep the resource away outlast the next success.
    private void ClearFailure()
    {
        if (OnFail is OnFail.Restart or OnFail.Block) OnFail = OnFail.Ignore;
    }

    private void Fail(OperationRecord record, OnFail policy)
    {
        lastFailed = Key(record);
        LastFailure = record;
        // Only a cleanup undoes this, not a later success.
        StopsForGood |= policy == OnFail.Stop;
        if (policy > OnFail) OnFail = policy;
        NoteRunning(record);
        if (record.Name == "stop") StopFailure = Why(record);
        // The exit code matters only if the executor reported no more specific status.
        var reported = record.Status is ExecutionStatus.Done or ExecutionStatus.Error;
        if (record.Status is ExecutionStatus.HardError or ExecutionStatus.NotInstalled
            || (reported && (record.ExitCode is InvalidParameter or NotPermitted or NotInstalled
                || (record.ExitCode == NotImplemented && record.IntervalMs == 0))))
        {
            Ban(record);
        }
        else if (record.Status == ExecutionStatus.FatalError || (reported && record.ExitCode == NotConfigured))
        {
            BanEverywhere = true;
            Ban(record);
        }
    }

    private void Ban(OperationRecord record) => BanReason = Why(record);

    private NodeReason Why(OperationRecord record) =>
        new(NodeReasonKind.OperationFailed, resource.Id) { Evidence = Describe(record, resource.Id) };

    public static Message Describe(OperationRecord record, string resource) =>
        NodeReasonMessages.PlacementOperationFailed(record.Name, resource, FailureOf(record), record.ExitCode);

    private static RecordedFailure FailureOf(OperationRecord record) => (record.Status, record.ExitCode) switch
    {
        (ExecutionStatus.TimedOut, _) => RecordedFailure.TimedOut,
        (ExecutionStatus.NotInstalled, _) or (_, NotInstalled) => RecordedFailure.NotInstalled,
        (_, NotPermitted) => RecordedFailure.NotPermitted,
        (_, NotRunning) when record.Name == "monitor" => RecordedFailure.NotRunning,
        _ => RecordedFailure.ExitCode,
    };

    // Only operations since the last start count or, without one, since the monitor that found it running.
    private void FindActiveOperations()
    {
        var (start, promoted, found, stop) = (-1, -1, -1, -1);
        for (var i = 0; i < history.Operations.Length; i++)
        {
            var record = history.Operations[i];
            if (record is { Name: "stop", Status: ExecutionStatus.Done }) stop = i;
            else if (record.Name is "start" or "migrate_from") start = i;
            else if (record.Name is "promote" or "demote") promoted = i;
            else if (found <= stop && record is { Name: "monitor", ExitCode: Running or RunningPromoted }) found = i;
        }

        if (start < 0) start = promoted < 0 ? found : promoted;
        for (var i = Math.Max(start, 0); i < history.Operations.Length; i++)
        {
            var record = history.Operations[i];
            if (record.IsLastFailure && !cluster.Options.Pacemaker.EndsMonitorsAgain) continue;
            // Even a failed stop invalidates the operations since the start.
            if (start >= stop && Role > Role.Stopped) SinceStart.Add(record);
            if (record.IntervalMs > 0 && record.Status != ExecutionStatus.Pending && node.Online
                && (start >= stop || i > stop)) Monitors.Add(record);
        }
    }

    private static string Key(OperationRecord record) => $"{record.Name}_{record.IntervalMs}";
}
