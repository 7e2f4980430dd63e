using System.Globalization;

namespace Ha.Lab.Troubles;

/// <summary>How the cluster stood a trouble.</summary>
/// <param name="Trouble">The trouble.</param>
/// <param name="LongestWaitMs">The client's longest wait, from the trouble's beginning until all was well.</param>
/// <param name="WellAfterSeconds">From the trouble's end until all was well; null: not in time.</param>
/// <param name="Broken">What broke a rule; empty: passed.</param>
internal sealed record Verdict(
    Trouble Trouble, double LongestWaitMs, double? WellAfterSeconds,
    IReadOnlyList<string> Broken)
{
    /// <inheritdoc/>
    public override string ToString()
    {
        var healthy = WellAfterSeconds is { } after
            ? string.Create(CultureInfo.InvariantCulture, $"recovered in {after:0.0} s") : "did not recover in time";
        var validation = Broken.Count == 0 ? "passed" : "FAILED";
        var line = string.Create(CultureInfo.InvariantCulture,
            $"{validation} {Trouble.Id} {Trouble}: longest wait {LongestWaitMs:0} ms, {healthy}");
        return string.Join("\n       ", [line, .. Broken]);
    }
}
