using System.Globalization;
using Ha.Core.Monitoring.Drills;

namespace Ha.Web.Model;

/// <summary>Describes drills and their results.</summary>
public static class DrillPlan
{
    /// <summary>The available drills, with their button labels.</summary>
    public static readonly ImmutableArray<(DrillKind Kind, string Title)> Kinds =
    [
        (DrillKind.Move, "Switchover"), (DrillKind.KillHaproxy, "Kill HAProxy"),
        (DrillKind.KillAgent, "Kill agent"), (DrillKind.Cut, "Isolate node"),
    ];

    public static CommandPlan Begin(DrillKind kind, DrillRoles parts) => new(
        $"Run the drill “{TitleOf(kind)}” on {parts.On}?",
        "Run drill",
        [
            kind switch
            {
                DrillKind.Move => $"{parts.Group} moves from {parts.On} to {parts.From}, and back.",
                DrillKind.KillHaproxy => $"HAProxy on {parts.On} is killed.",
                DrillKind.KillAgent => $"ha-agent on {parts.On} is killed, and its service restarts it.",
                DrillKind.Cut => $"{parts.On} loses all network traffic for a few seconds, including yours.",
            },
            $"The drill affects real clients. {parts.From} connects as a client and measures the impact.",
            "Resources that move are returned automatically.",
        ],
        "Drill started. The result will appear on this page.",
        (reason, _) => new ClusterCommand(
            HttpMethod.Post, "api/v1/drills", new DrillRequest { Kind = kind, Group = parts.Group, Reason = reason }))
    {
        IsDisruptive = kind != DrillKind.Move,
    };

    public static Appearance Of(DrillReport drill) => drill switch
    {
        { EndedAt: null } => new(Tone.Busy, Shape.Half, "Running", "No result has been reported yet."),
        { Problem: not null } => new(Tone.Warning, Shape.Triangle, "Warning", "The drill found a problem."),
        _ => new(Tone.Good, Shape.Check, "Passed", "The cluster is back in its original state."),
    };

    /// <summary>Summarizes a drill's effect on clients.</summary>
    public static string TextOf(DrillReport drill) => TitleOf(drill.Kind)
        + (drill.On.Length > 0 ? $" on {drill.On}" : "")
        + (drill.Tried == 0 ? "" : string.Create(CultureInfo.InvariantCulture,
            $": longest client wait {drill.LongestMs:0} ms, {drill.Failed} of {drill.Tried} connections failed"))
        + (drill.Problem is { } problem ? $". {problem}" : "");

    private static string TitleOf(DrillKind kind) => Kinds.First(one => one.Kind == kind).Title;
}
