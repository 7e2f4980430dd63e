using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

internal static class ChecksText
{
    private const string None = "No health checks are configured; see docs/concepts/health-checks.md";

    public static string Of(ImmutableArray<CheckSnapshot> checks, DateTimeOffset now)
    {
        var text = new StringBuilder();
        if (checks.IsEmpty) text.AppendLine(None);
        var width = checks.SelectMany(static check => check.Nodes).Select(static on => on.Node.Length)
            .DefaultIfEmpty(0).Max();
        foreach (var check in checks)
        {
            text.AppendLine($"Check {check.Id}  {check.Type} {check.Target}, {Effect(check)}");
            foreach (var on in check.Nodes) text.AppendLine($"  {on.Node.PadRight(width)}  {State(on, now)}");
        }

        return text.ToString();
    }

    private static string Effect(CheckSnapshot check) =>
        check.Group is { } group ? $"controls the placement of {GroupName.Of(group)}"
            : check.Attribute is { } attribute ? $"sets node attribute {attribute}" : "reports events only";

    private static string State(CheckOnNode on, DateTimeOffset now)
    {
        var word = ValueText.Of(on.State);
        var loud = on.State is CheckState.Unhealthy or CheckState.Flapping or CheckState.Recovering
            ? word.ToUpperInvariant() : word;
        var since = on.Since is { } at ? $" for {ValueText.Duration(now - at)}" : "";
        return on.Detail.Length > 0 ? $"{loud}{since}: {on.Detail}" : $"{loud}{since}";
    }
}
