using System.Globalization;

namespace Ha.Lab.Troubles;

/// <summary>The longest waits in seconds, for the table of docs/internals/fault-injection.md.</summary>
internal static class TroubleTable
{
    internal static string Of(IEnumerable<Verdict> verdicts)
    {
        var seen = verdicts.ToLookup(one => one.Trouble.Kind);
        string[] head = ["| kind | fault | one node | all nodes |", "|---|---|---:|---:|"];
        return string.Join('\n', [.. head, .. TroubleKinds.All.Select(kind => Row(kind, seen[kind]))]) + "\n";
    }

    private static string Row(TroubleKind kind, IEnumerable<Verdict> verdicts)
    {
        var longest = verdicts.OrderByDescending(verdict => verdict.LongestWaitMs).ToList();
        var one = longest.Find(verdict => !verdict.Trouble.IsEverywhere);
        var all = longest.Find(verdict => verdict.Trouble.IsEverywhere);
        return $"| `{kind.Name}` | {kind.What} | {Wait(one)} | {Wait(all)}{Length(all)} |";
    }

    private static string Wait(Verdict? verdict) =>
        verdict is null ? ""
            : Seconds(verdict.LongestWaitMs / 1000) + (verdict.Broken.Count > 0 ? ", rule violated" : "");

    private static string Length(Verdict? verdict) =>
        verdict is null or { Trouble.Seconds: 0 } ? "" : $" ({Seconds(verdict.Trouble.Seconds)})";

    private static string Seconds(double seconds) => seconds.ToString("0.0", CultureInfo.InvariantCulture);
}
