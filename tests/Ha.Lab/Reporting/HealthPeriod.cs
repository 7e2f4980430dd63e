using Ha.Core.Contracts;

namespace Ha.Lab.Reporting;

/// <summary>A period in which the health that one node reported did not change.</summary>
/// <param name="Node">The node name.</param>
/// <param name="Period">The period.</param>
/// <param name="Level">The overall level.</param>
/// <param name="Members">The members of the node's view; empty if it had not joined.</param>
/// <param name="Codes">The codes of the active problems.</param>
internal sealed record HealthPeriod(
    string Node, Period Period, VerdictLevel Level, IReadOnlyList<string> Members, IReadOnlyList<string> Codes)
{
    /// <summary>The state of each load-balanced service.</summary>
    internal IReadOnlyDictionary<string, ServiceState> Services { get; init; } = new Dictionary<string, ServiceState>();

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Node}: {Level} for {Period}, members [{string.Join(' ', Members)}] {string.Join(' ', Codes)} "
        + string.Join(' ', Services.Where(static service => service.Value != ServiceState.Online));
}
