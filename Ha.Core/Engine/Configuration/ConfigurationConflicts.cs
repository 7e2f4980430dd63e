using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Detects configurations of which neither descends from the other: two operators made concurrent changes, or the
/// nodes' files differ.
/// </summary>
internal sealed class ConfigurationConflicts(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events)
{
    /// <summary>The version derived from haresources. Every submitted version supersedes it.</summary>
    public static readonly ConfigurationVersion Imported = new(1, 0);

    private MembershipView? informedView;

    public ConfigurationConflict? Current { get; private set; }

    /// <summary>Whether both sides of the conflict are imported, so that ha.cf or haresources differ.</summary>
    public bool IsOfFiles { get; private set; }

    public void Evaluate(
        List<(string Node, ConfigurationOffer Offer)> known, (string Node, ConfigurationOffer Offer) newest)
    {
        var found = Find(known, newest);
        if (found is not null && nodes.HaveAllReports()) informedView = nodes.View;
        if (found?.IsSameAs(Current) ?? Current is null) return;
        var (before, wasOfFiles) = (Current, IsOfFiles);
        Current = found;
        IsOfFiles = found is not null && IsImported(found.Node, found.Own) && IsImported(found.Peer, found.Other);
        step.RequestPlan();
        step.RequestSnapshot();
        if (found is not null)
        {
            // Differing files are reported by the node that borrows a configuration, which knows the differences.
            if (nodes.IsCoordinator && !IsOfFiles)
                events.Emit(EventKind.ConfigurationConflict, EventSeverity.Warning, "configuration", found.Message);
        }
        else if (before is not null && nodes.IsFirstOf(informedView))
        {
            events.Emit(wasOfFiles ? EventKind.FilesAgree : EventKind.ConfigurationAgreed, EventSeverity.Info,
                "configuration", ReplicationMessages.ReplicationAgreed());
        }
    }

    // A cluster.json that setup or an operator wrote has version 1.0 as well.
    private bool IsImported(string node, ConfigurationAncestor has)
    {
        var actor = node == nodes.LocalName ? options.History.Current?.Actor
            : nodes.Peers.FirstOrDefault(peer => peer.Name == node) is { } other
                ? (other.Report ?? other.Past.Report)?.Origin?.Actor : null;
        return has.Version <= Imported && actor is null or ConfigurationRecord.ImportActor;
    }

    // Each node that has the newest version knows some of its ancestors.
    private static ConfigurationConflict? Find(
        List<(string Node, ConfigurationOffer Offer)> known, (string Node, ConfigurationOffer Offer) newest)
    {
        var ancestors = known.Where(one => one.Offer.Version == newest.Offer.Version
            && one.Offer.Hash == newest.Offer.Hash).SelectMany(one => one.Offer.Ancestors).ToList();
        ConfigurationConflict? found = null;
        foreach (var (node, offer) in known)
        {
            if (offer.Version == newest.Offer.Version ? offer.Hash == newest.Offer.Hash
                : offer.Version <= Imported || ancestors.Count == 0
                    || offer.Version < ancestors.Min(ancestor => ancestor.Version)
                    || ancestors.Contains(new ConfigurationAncestor(offer.Version, offer.Hash))) continue;
            var other = new ConfigurationAncestor(offer.Version, offer.Hash);
            // A version that is already listed adds nothing to compare.
            found = found is null
                ? new ConfigurationConflict
                {
                    Node = newest.Node,
                    Own = new ConfigurationAncestor(newest.Offer.Version, newest.Offer.Hash),
                    Peer = node,
                    Other = other,
                }
                : found.Other == other || found.Further.Any(candidate => candidate.Has == other) ? found
                : found with { Further = found.Further.Add(new ConflictingNode(node, other)) };
        }

        return found;
    }
}
