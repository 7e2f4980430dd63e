using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>Warnings about configurations that differ, were rejected, or reduce protection.</summary>
internal sealed class ConfigurationWarnings(NodeTable nodes, ClusterTransport transport, ResourceExecutor executor,
    ConfigurationConflicts conflicts, DirectiveComparison directives, ConfigurationReplication replication)
{
    /// <summary>Whether members have diverging versions of a configuration that is not imported.</summary>
    public bool HasConflict => conflicts is { Current: not null, IsOfFiles: false };

    /// <summary>
    /// Whether ha.cf or haresources differs. Node lists differ whenever a node is being added or removed, and an older
    /// node does not report its list, so neither case counts.
    /// </summary>
    public bool HasDifferingFiles => (conflicts.IsOfFiles || !directives.Difference.IsNone)
        && nodes.Peers.All(peer => (peer.Report ?? peer.Past.Report) is not { } report
            || report.Nodes.ToHashSet().SetEquals(nodes.Names));

    /// <summary>The nodes that use another node's configuration instead of their own.</summary>
    public IEnumerable<string> OverriddenNodes()
    {
        if (replication.Borrowed is not null) yield return nodes.LocalName;
        foreach (var peer in nodes.Peers)
        {
            if (peer is { IsAlive: true, Report.Differs: not null }) yield return peer.Name;
        }
    }

    public IEnumerable<string> Read()
    {
        if (executor.Intents.Maintenance)
            yield return "maintenance mode is on: no resource is started, stopped or monitored";
        if (HasConflict) yield return conflicts.Current!.Message.Text;
        if (replication.Borrowed is { } borrowed) yield return borrowed.Difference;
        if (!directives.Difference.IsNone) yield return directives.Difference.Text;
        foreach (var warning in transport.Warnings()) yield return warning;
        if (replication.Refusal is { } own)
            yield return $"{nodes.LocalName} cannot apply configuration version {own.Version}: {own.Why}";
        foreach (var drift in executor.Files.KnownDrift.Values) yield return drift;
        foreach (var peer in nodes.Peers)
        {
            if (peer.Report?.Differs is { } differs) yield return differs;
            if (peer.Report?.Refused is { } theirs)
                yield return $"{peer.Name} cannot apply configuration version {theirs.Version}: {theirs.Why}";
        }
    }
}
