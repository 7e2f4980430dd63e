using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace Ha.Web.Model;

/// <summary>The failures of the last 24 hours, from the events of all nodes.</summary>
/// <param name="Now">The end of that day.</param>
/// <param name="Events">The day's failure events, newest first.</param>
public sealed record LastDay(DateTimeOffset Now, ImmutableArray<ClusterEvent> Events)
{
    /// <summary>The number of time slots in a health check's history.</summary>
    public const int Slots = 48;

    private const int MaxEvents = 500;
    private static readonly TimeSpan Length = TimeSpan.FromDays(1);
    private static readonly string[] Kinds =
        ["operationFailed", "resourceDisturbed", "packetsLost", "checkFailed", "checkFlapping", "checkRecovered"];

    private DateTimeOffset Begin => Now - Length;

    /// <summary>The API path, which changes once a minute.</summary>
    public static string Path(Moment now) => QueryHelpers.AddQueryString(
        "api/v1/events",
        new Dictionary<string, StringValues>
        {
            ["kind"] = Kinds,
            ["from"] = (now.Minute - Length).UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm'Z'"),
            ["limit"] = $"{MaxEvents}",
        });

    public int Failures(string resource, string node) => Events.Count(logged =>
        logged.Subject == resource && logged.Node == node
        && logged.Kind is EventKind.OperationFailed or EventKind.ResourceDisturbed);

    /// <summary>How often packets of a node were missed by the others.</summary>
    public int Losses(string node) =>
        Events.Count(logged => logged.Subject == node && logged.Kind == EventKind.PacketsLost);

    /// <summary>The worst state of a check on a node in each time slot, oldest first.</summary>
    public ImmutableArray<CheckState> CheckStates(string check, CheckOnNode present)
    {
        var events = Events.Where(logged => logged.Subject == check && logged.Node == present.Node
                && logged.Kind is EventKind.CheckFailed or EventKind.CheckFlapping or EventKind.CheckRecovered)
            .OrderBy(logged => logged.At)
            .ToList();
        var changes = events.ConvertAll(logged => (logged.At, State: StateAfter(logged.Kind)));
        // Without events, the current state has applied since its start.
        var state = events.Count > 0 ? StateBefore(events[0])
            : present.Since <= Begin ? present.State : CheckState.Unknown;
        if (changes.Count == 0 && present.Since is { } since) changes.Add((since, present.State));
        var slots = ImmutableArray.CreateBuilder<CheckState>(Slots);
        for (var slot = 0; slot < Slots; slot++)
        {
            var end = Begin + (Length * (slot + 1) / Slots);
            var worst = state;
            while (changes.Count > 0 && changes[0].At < end)
            {
                state = changes[0].State;
                worst = Rank(state) > Rank(worst) ? state : worst;
                changes.RemoveAt(0);
            }

            slots.Add(worst);
        }

        return slots.ToImmutable();
    }

    // Events of earlier releases do not name the former state.
    private static CheckState StateBefore(ClusterEvent change) =>
        change.Data.GetValueOrDefault("before") == "unknown" ? CheckState.Unknown
        : change.Kind == EventKind.CheckRecovered ? CheckState.Unhealthy : CheckState.Healthy;

    private static CheckState StateAfter(EventKind kind) => kind switch
    {
        EventKind.CheckFailed => CheckState.Unhealthy,
        EventKind.CheckFlapping => CheckState.Flapping,
        _ => CheckState.Healthy,
    };

    private static int Rank(CheckState state) => state switch
    {
        CheckState.Unknown => 0,
        CheckState.Healthy => 1,
        CheckState.Failing => 2,
        CheckState.Recovering => 3,
        CheckState.Unhealthy => 4,
        CheckState.Flapping => 5,
    };
}
