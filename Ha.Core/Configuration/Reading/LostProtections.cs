namespace Ha.Core.Configuration.Reading;

/// <summary>Finds the protections against split-brain and the loss of data that a change takes away.</summary>
public static class LostProtections
{
    /// <param name="isRollback">An earlier version may lack a protection without its user knowing.</param>
    public static IEnumerable<ChangeRisk> Find(
        ConfigurationDocument present, ConfigurationDocument next, ImmutableArray<string> nodes, bool isRollback)
    {
        if (nodes.Length > 2 && IgnoresQuorum(next) && !IgnoresQuorum(present))
        {
            yield return Risk("options/noQuorumPolicy", "quorum", $"The cluster of {nodes.Length} nodes will ignore "
                + "quorum, so a partition gives each virtual IP two owners.");
        }

        var old = FencingCompiler.Compile(present.Fencing, nodes.Length);
        var now = FencingCompiler.Compile(next.Fencing, nodes.Length);
        var lost = !old.Devices.IsEmpty && now.Devices.IsEmpty ? "fencing"
            : !old.HasArbiter || now.HasArbiter ? null
            : present.Fencing!.Witness is null ? "its arbiter" : "its witness";
        if (lost is not null)
        {
            yield return Risk("fencing", lost, $"The cluster loses {lost}, which protects it against split-brain.")
                with { NeedsConfirmation = isRollback };
        }

        // Any other change that has such a risk is invalid.
        foreach (var finding in isRollback ? DataRisks.FindProblems(next, nodes, "")
            .Except(DataRisks.FindProblems(present, nodes, "")) : [])
        {
            yield return Risk(finding.Resource, finding.Kind,
                Clauses.WithPeriod(Clauses.Capitalize(finding.Sentence)));
        }
    }

    private static bool IgnoresQuorum(ConfigurationDocument document) =>
        document.Options?.NoQuorumPolicy == NoQuorumPolicy.Ignore && !FencingCompiler.IsEnabled(document.Fencing);

    private static ChangeRisk Risk(string subject, string what, string text) =>
        new(RiskKind.LostProtection, subject, "all clients", what, text);
}
