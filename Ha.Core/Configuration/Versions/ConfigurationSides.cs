namespace Ha.Core.Configuration.Versions;

/// <summary>Both diverged configurations, on the node that runs the other node's instead of its own.</summary>
/// <param name="InUse">The configuration of <paramref name="OtherNode"/>, which all members run.</param>
/// <param name="Offer">Its version and ancestors.</param>
public sealed record ConfigurationSides(
    string Node, ConfigurationHistory History, string OtherNode, ConfigurationDocument InUse, ConfigurationOffer Offer)
{
    public ConfigurationRecord Own => History.Current!;

    public ConfigurationMerge Merge(
        Func<ConfigurationDocument, bool> isValid, Func<ConfigurationDocument, bool>? keepsSites = null) =>
        new(FindBasis(), new(OtherNode, InUse), new(Node, Own.Document), isValid, keepsSites);

    // It must contain everything that both sides have had. Otherwise a later removal on one side would look like an
    // addition on the other.
    private ConfigurationDocument? FindBasis()
    {
        var common = History.Lineage.Insert(0, Own.Identity)
            .Intersect(Offer.Ancestors.Add(new(Offer.Version, Offer.Hash))).ToList();
        if (common is not [var newest, ..]) return null;
        if (newest.Hash == Offer.Hash) return InUse;
        return History.Find(newest.Version) is { } basis && basis.Hash == newest.Hash
            && !common.Skip(1).Except(basis.Lineage).Any() ? basis.Document : null;
    }
}
