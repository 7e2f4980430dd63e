namespace Ha.Core.Protocol;

/// <summary>
/// The delta from the previous report (<c>t=ha_changes</c>). With hundreds of resources, parsing a full report after
/// each start and stop would take longer than the operations.
/// </summary>
/// <param name="Rest">The report with its long lists empty, and without the reason of a continuing transition.</param>
/// <param name="ElapsedMs">Added to the ages of the unchanged entries.</param>
/// <param name="Actions">Changes to the actions of <see cref="NodeReport.Transition"/>.</param>
internal sealed record ReportChanges(NodeReport? Rest, long ElapsedMs, ListChanges<ResourceReport>? Resources,
    ListChanges<AddressMapping>? Mappings, ListChanges<GroupPlacement>? Placements,
    ListChanges<CommandSnapshot>? Operations, ListChanges<ActionSnapshot>? Actions)
{
    public static ReportChanges Between(NodeReport before, NodeReport now, long elapsedMs) => new(
        now with
        {
            Resources = [], Mappings = [],
            Placements = now.Placements is null ? null : [], Operations = now.Operations is null ? null : [],
            Transition = now.Transition is not { } walked ? null
                : walked with { Why = walked.Id == before.Transition?.Id ? "" : walked.Why, Actions = [] },
        },
        elapsedMs,
        ListChanges<ResourceReport>.Between(before.Resources, now.Resources,
            (report, other) => IsOnlyOlder(report, other, elapsedMs)),
        ListChanges<AddressMapping>.Between(before.Mappings, now.Mappings, Equals),
        ListChanges<GroupPlacement>.Between(before.Placements ?? [], now.Placements ?? [],
            static (placement, other) =>
                placement.IsSameDecision(other) && placement == other with { Nodes = placement.Nodes }),
        ListChanges<CommandSnapshot>.Between(before.Operations ?? [], now.Operations ?? [], Equals),
        ListChanges<ActionSnapshot>.Between(before.Transition?.Actions ?? [], now.Transition?.Actions ?? [], Equals));

    /// <summary>Returns null if this delta does not follow the given report.</summary>
    public NodeReport? ApplyTo(NodeReport? before)
    {
        if (before is null || Rest is null || Rest.Version != before.Version + 1 || ElapsedMs < 0
            || Resources?.ApplyTo(ImmutableArray.CreateRange(before.Resources, Older, ElapsedMs)) is not { } resources
            || Mappings?.ApplyTo(before.Mappings) is not { } mappings
            || Placements?.ApplyTo(before.Placements ?? []) is not { } placements
            || Operations?.ApplyTo(before.Operations ?? []) is not { } operations
            || Actions?.ApplyTo(before.Transition?.Actions ?? []) is not { } actions) return null;
        var walked = Rest.Transition?.Id == before.Transition?.Id ? before.Transition : Rest.Transition;
        return Rest with
        {
            Resources = resources, Mappings = mappings,
            Placements = Rest.Placements is null ? null : placements,
            Operations = Rest.Operations is null ? null : operations,
            Transition = walked is null ? null : walked with { Actions = actions },
        };
    }

    private static ResourceReport Older(ResourceReport one, long ms) => one with
    {
        ActiveForMs = one.State == ResourceState.Started ? one.ActiveForMs + ms : 0,
        History = ImmutableArray.CreateRange(
            one.History, static (done, by) => done with { AgeMs = done.AgeMs + by }, ms),
    };

    // Resources with failures are always sent: they are rare, and the failures' ages determine the retry time.
    private static bool IsOnlyOlder(ResourceReport before, ResourceReport now, long ms)
    {
        if (!before.Failures.IsEmpty || !now.Failures.IsEmpty || before.History.Length != now.History.Length
            || (now.State == ResourceState.Started && !IsAbout(before.ActiveForMs + ms, now.ActiveForMs))) return false;
        for (var i = 0; i < now.History.Length; i++)
        {
            var (known, done) = (before.History[i], now.History[i]);
            if (!IsAbout(known.AgeMs + ms, done.AgeMs) || known != done with { AgeMs = known.AgeMs }) return false;
        }

        return before == now with
        {
            ActiveForMs = before.ActiveForMs, History = before.History, Failures = before.Failures,
        };
    }

    // Ages are truncated to whole milliseconds.
    private static bool IsAbout(long one, long other) => Math.Abs(one - other) <= 1;
}
