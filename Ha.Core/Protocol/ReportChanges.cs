using Ha.Core.Model;

namespace Ha.Core.Protocol;

/// <summary>
/// A report as far as it differs from the one before (<c>t=ha_changes</c>). Reading all of hundreds of resources after
/// each start and stop would take longer than these do.
/// </summary>
/// <param name="Rest">The report with its long lists empty, and without the reason of a transition that goes on.
/// </param>
/// <param name="ElapsedMs">So much older all is that is not told again.</param>
/// <param name="Resources">Of <see cref="NodeReport.Resources"/>.</param>
/// <param name="Mappings">Of <see cref="NodeReport.Mappings"/>.</param>
/// <param name="Placements">Of <see cref="NodeReport.Placements"/>.</param>
/// <param name="Operations">Of <see cref="NodeReport.Operations"/>.</param>
/// <param name="Actions">Of the actions of <see cref="NodeReport.Transition"/>.</param>
internal sealed record ReportChanges(NodeReport? Rest, long ElapsedMs, ListChanges<ResourceReport>? Resources,
    ListChanges<AddressMapping>? Mappings, ListChanges<GroupPlacement>? Placements,
    ListChanges<CommandSnapshot>? Operations, ListChanges<ActionSnapshot>? Actions)
{
    /// <summary>Compares two reports that follow each other.</summary>
    /// <param name="before">The first.</param>
    /// <param name="now">The second.</param>
    /// <param name="elapsedMs">The time between them.</param>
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
            (one, other) => IsOnlyOlder(one, other, elapsedMs)),
        ListChanges<AddressMapping>.Between(before.Mappings, now.Mappings, Equals),
        ListChanges<GroupPlacement>.Between(before.Placements ?? [], now.Placements ?? [],
            static (one, other) => one.IsSameDecision(other) && one == other with { Nodes = one.Nodes }),
        ListChanges<CommandSnapshot>.Between(before.Operations ?? [], now.Operations ?? [], Equals),
        ListChanges<ActionSnapshot>.Between(before.Transition?.Actions ?? [], now.Transition?.Actions ?? [], Equals));

    /// <summary>Makes the whole report; null when this does not follow that one.</summary>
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

    // What has failures is told each time: it is rare, and their ages decide when it is tried again.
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

    // Ages are cut to whole milliseconds.
    private static bool IsAbout(long one, long other) => Math.Abs(one - other) <= 1;
}
