using Ha.Core.Engine.Transport;
using Ha.Core.Masking;
using static Ha.Core.Primitives.TimeText;

namespace Ha.Core.Engine.Executor;

/// <summary>Schedules this node's health checks. Their states go into its report, for the coordinator.</summary>
internal sealed class NodeChecks(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    LocalResourceSet local)
{
    /// <summary>Spreads the checks, so that they do not all probe at the same moment.</summary>
    private static readonly TimeSpan InitialSpacing = TimeSpan.FromMilliseconds(20);

    /// <summary>The rate limit for reporting details that affect no decision.</summary>
    private static readonly TimeSpan DetailPause = TimeSpan.FromSeconds(1);

    private readonly List<LocalCheck> all = [];
    private long lastProbe;
    private MonotonicTime nextDetails = MonotonicTime.Never;

    public MonotonicTime NextDeadline
    {
        get
        {
            var next = nextDetails;
            if (nodes.IsLeaving || local.Releasing) return next;
            foreach (var check in all) next = MonotonicTime.Min(next, check.Machine.NextDeadline);
            return next;
        }
    }

    public void DiscountStall()
    {
        foreach (var check in all) check.Machine.IgnoreProbeAfterStall();
    }

    /// <summary>An unchanged check keeps its state.</summary>
    public void Configure()
    {
        var before = all.ToList();
        all.Clear();
        foreach (var definition in running.Active.Checks)
        {
            if (!definition.IsFor(nodes.LocalName)) continue;
            var known = before.Find(check => check.Definition.Digest == definition.Digest
                && check.Definition.Id == definition.Id);
            all.Add(known
                ?? new LocalCheck(definition, step.At + (InitialSpacing * all.Count)) { Since = step.Now.Wall });
        }
    }

    public void AdvanceTime()
    {
        if (step.At >= nextDetails)
        {
            nextDetails = MonotonicTime.Never;
            step.RequestReport();
        }

        if (nodes.IsLeaving || local.Releasing) return;
        foreach (var check in all)
        {
            if (check.Definition.Where == CheckPlace.Active
                && check.Machine.SetDuty(RunsHere(check.Definition.Group), step.At) is { } change)
                ReportChange(check, change);
            if (!check.Machine.IsDue(step.At)) continue;
            check.Machine.Begin(step.At);
            check.UnderWay = ++lastProbe;
            step.Effects.Add(new RunCheck { Number = check.UnderWay, Check = check.Definition });
        }
    }

    public void Complete(CheckCompleted probed)
    {
        if (all.Find(other => other.UnderWay == probed.Number) is not { } check) return;
        check.UnderWay = 0;
        if (!probed.IsGood) check.SparesConnections = probed.SparesConnections;
        var detail = check.Machine.Detail;
        if (check.Machine.Complete(probed.IsGood, probed.Output, step.At, probed.IsConclusive) is { } change)
            ReportChange(check, change, probed);
        else if (check.Machine.Detail != detail) DetailChanged();
        // A node whose first probe fails takes no group from one that has failed: the coordinator must know in time.
        if (detail.Length == 0 && check.Machine.Detail.Length > 0 && check.Definition.Group is not null)
            step.RequestReport();
    }

    public ImmutableArray<CheckReport> Report() => all.Count == 0 ? []
        : [.. all.Select(check => new CheckReport(
            check.Definition.Id, check.Machine.State, check.Machine.Detail, check.Since, check.LastChange.Text)
        {
            SparesConnections = check.SparesConnections, IsRepaired = check.Machine.IsRepaired,
        })];

    /// <summary>Records a peer's changed check as the cause of the next transition.</summary>
    public void NotePeer(Peer peer, NodeReport report)
    {
        foreach (var check in report.Checks)
        {
            var before = peer.Report?.Checks.FirstOrDefault(other => other.Id == check.Id)?.Verdict
                ?? CheckVerdict.None;
            if (before == check.Verdict || check.LastChange.Length == 0) continue;
            if (running.Active.Checks.Any(definition => definition.Id == check.Id && IsDecisive(definition)))
                step.NoteCause(CauseOf(check.Id, peer.Name, check.Verdict, check.LastChange));
        }
    }

    public ImmutableArray<CheckSnapshot> Read() => [.. running.Active.Checks.Select(ReadCheck)];

    private CheckSnapshot ReadCheck(CheckDefinition check) => new()
    {
        Id = check.Id,
        Type = check.Kind.ToString().ToLowerInvariant(),
        Target = TargetOf(check),
        Group = check.Group,
        Attribute = check.Attribute?.Name,
        Lowers = [.. check.Penalties.Where(static cost => cost.When == CheckVerdict.Unhealthy)
            .Select(static cost => cost.Group)],
        Nodes = [.. nodes.Names.Where(check.IsFor).Select(node => ReadCheck(check.Id, node))],
    };

    private CheckOnNode ReadCheck(string id, string node)
    {
        var known = node == nodes.LocalName ? Report()
            : nodes.Find(nodes.IndexOf(node)) is { IsAlive: true, Report: { } report } ? report.Checks : [];
        return known.FirstOrDefault(other => other.Id == id) is { } check
            ? new(node, check.State, check.Detail, check.Since) { SparesConnections = check.SparesConnections }
            : new CheckOnNode(node, CheckState.Unknown, "", null);
    }

    private bool RunsHere(string? group)
    {
        foreach (var one in running.Active.Groups)
        {
            if (one.Id != group) continue;
            foreach (var resource in one.Resources)
            {
                if (local.Find(resource.Id)?.State != ResourceState.Started) return false;
            }

            return true;
        }

        return false;
    }

    private void DetailChanged()
    {
        step.RequestSnapshot();
        nextDetails = MonotonicTime.Min(nextDetails, step.At + DetailPause);
    }

    private void ReportChange(LocalCheck check, CheckChange change, CheckCompleted? probed = null)
    {
        check.Since = step.Now.Wall;
        if (!change.IsVerdict)
        {
            // A node that begins to fail takes no group from one that has failed: that must be known in time.
            if (check.Definition.Group is not null) step.RequestReport();
            DetailChanged();
            return;
        }

        check.LastChange = change.Description;
        step.RequestSnapshot();
        step.RequestReport();
        var id = check.Definition.Id;
        if (IsDecisive(check.Definition))
        {
            step.NoteCause(CauseOf(id, nodes.LocalName, CheckReport.VerdictOf(change.After), change.Description.Text));
            step.RequestPlan();
        }

        var (kind, severity) = Classify(change.After);
        // A check that stops because its group has left needs no event.
        var before = CheckReport.VerdictOf(change.Before);
        if (change.After == CheckState.Unknown && before != CheckVerdict.Unhealthy) return;
        events.Emit(kind, severity, id,
            HealthCheckMessages.HealthCheckChanged(id, nodes.LocalName, change.Description),
            data: Evidence(check, probed).Add("before", change.Before.ToString().ToLowerInvariant()));
    }

    private static (EventKind Kind, EventSeverity Severity) Classify(CheckState state) => state switch
    {
        CheckState.Unknown or CheckState.Healthy or CheckState.Failing =>
            (EventKind.CheckRecovered, EventSeverity.Info),
        CheckState.Unhealthy or CheckState.Recovering => (EventKind.CheckFailed, EventSeverity.Error),
        CheckState.Flapping => (EventKind.CheckFlapping, EventSeverity.Error),
    };

    private static ImmutableSortedDictionary<string, string> Evidence(LocalCheck check, CheckCompleted? probed)
    {
        var data = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        data["target"] = TargetOf(check.Definition);
        data["type"] = check.Definition.Kind.ToString().ToLowerInvariant();
        if (probed is null) return data.ToImmutable();
        data["output"] = probed.Output;
        data["took"] = Milliseconds(probed.Duration);
        return data.ToImmutable();
    }

    private static string TargetOf(CheckDefinition check) =>
        check.Kind == CheckKind.Http ? SafeValues.Url(check.Target) : check.Target;

    private static bool IsDecisive(CheckDefinition check) => check.Group is not null || check.Attribute is not null;

    private static TransitionCause CauseOf(string check, string node, CheckVerdict verdict, string change) =>
        HealthCheckMessages.HealthCheckChangeCause(check, node, verdict == CheckVerdict.Unhealthy, change);

    public sealed class LocalCheck(CheckDefinition definition, MonotonicTime firstProbe)
    {
        public CheckDefinition Definition { get; } = definition;

        public HealthCheck Machine { get; } = new(definition, firstProbe);

        /// <summary>The number of the probe in progress; 0: none.</summary>
        public long UnderWay { get; set; }

        public DateTimeOffset Since { get; set; }

        public bool SparesConnections { get; set; }

        /// <summary>The last change between healthy, unhealthy and unknown.</summary>
        public Message LastChange { get; set; } = Message.None;
    }
}
