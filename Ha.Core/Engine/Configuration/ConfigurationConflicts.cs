using Ha.Core.ClusterConfiguration.Documents;
using Ha.Core.ClusterConfiguration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Membership;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// Documents of which neither comes from the other (S5): two operators have changed the configuration at the same time,
/// or the files of the nodes differ.
/// </summary>
/// <remarks>The replication calls <see cref="Judge"/> whenever it has heard what the members have.</remarks>
internal sealed class ConfigurationConflicts(EngineStep step, MessageSender sender, EventLog events,
    ViewAgreement views, KnownCluster cluster)
{
    /// <summary>What haresources say is version 1.0: whatever was made since supersedes it.</summary>
    public static readonly ConfigurationVersion Imported = new(1, 0);

    private MembershipView? whoKnows;

    /// <summary>The conflict; null when there is none.</summary>
    public ConfigurationConflict? Current { get; private set; }

    /// <summary>Nobody has submitted a document yet: what differs is ha.cf or haresources.</summary>
    public static bool IsOfFiles(ConfigurationConflict found) =>
        found.Own.Version <= Imported && found.Other.Version <= Imported;

    /// <summary>Compares what the members have.</summary>
    /// <param name="known">What each has.</param>
    /// <param name="newest">The newest of it.</param>
    public void Judge(
        List<(string Node, ConfigurationOffer Offer)> known, (string Node, ConfigurationOffer Offer) newest)
    {
        var found = Find(known, newest);
        if (found is not null && cluster.HaveAllReports()) whoKnows = views.Current;
        if (found?.IsSameAs(Current) ?? Current is null) return;
        var before = Current;
        Current = found;
        step.Decide();
        step.Show();
        if (found is not null)
        {
            // Of files that differ the node tells that runs the other's content: it knows what differs.
            if (!views.IsCoordinator) return;
            if (!IsOfFiles(found))
                events.Emit(EventKind.ConfigurationConflict, EventSeverity.Critical, "configuration", found.Sentence);
            else if (sender.AnyOlder)
                events.Emit(EventKind.FilesDiffer, EventSeverity.Warning, "configuration", found.Sentence);
        }
        else if (before is not null && views.IsFirstOf(whoKnows))
        {
            events.Emit(IsOfFiles(before) ? EventKind.FilesAgree : EventKind.ConfigurationAgreed, EventSeverity.Info,
                "configuration", "all members agree on the cluster configuration again");
        }
    }

    // The newest knows its ancestors, and all who have it know some.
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
                    || offer.Version < ancestors.Min(one => one.Version)
                    || ancestors.Contains(new ConfigurationAncestor(offer.Version, offer.Hash))) continue;
            var other = new ConfigurationAncestor(offer.Version, offer.Hash);
            // Who has the same as one already named adds nothing to compare.
            found = found is null
                ? new ConfigurationConflict
                {
                    Node = newest.Node,
                    Own = new ConfigurationAncestor(newest.Offer.Version, newest.Offer.Hash),
                    Peer = node,
                    Other = other,
                }
                : found.Other == other || found.Further.Any(one => one.Has == other) ? found
                : found with { Further = found.Further.Add(new ConflictingNode(node, other)) };
        }

        return found;
    }
}
