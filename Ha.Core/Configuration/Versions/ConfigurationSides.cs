namespace Ha.Core.Configuration.Versions;

/// <summary>Both diverged configurations, on the node that runs the other node's instead of its own.</summary>
/// <param name="InUse">The configuration of <paramref name="OtherNode"/>, which all members run.</param>
/// <param name="Offer">Its version and ancestors.</param>
public sealed record ConfigurationSides(
    string Node, ConfigurationHistory History, string OtherNode, ConfigurationDocument InUse, ConfigurationOffer Offer)
{
    public ConfigurationRecord Own => History.Current!;

    /// <summary>Null if this node lacks the last version that both sides had.</summary>
    public ConfigurationMerge? Merge(bool prefersOwn)
    {
        var common = History.Lineage().Intersect(Offer.Ancestors).FirstOrDefault();
        // With an earlier version as the basis, a later removal on one side would look like no change.
        return common is null || History.Find(common.Version) is not { } basis || basis.Hash != common.Hash ? null
            : prefersOwn ? new(basis.Document, Own.Document, InUse) : new(basis.Document, InUse, Own.Document);
    }

    /// <summary>
    /// What an operator gets by choosing a node: its version of the objects that both have changed, and all other
    /// changes of both. If no such object explains the conflict, it is that node's whole configuration.
    /// </summary>
    public ConfigurationDocument Resolve(bool keepsOwn) =>
        (Merge(keepsOwn) is { Conflicts.Count: > 0 } merge ? merge.Document : keepsOwn ? Own.Document : InUse)
        with { Version = Own.Version };
}
