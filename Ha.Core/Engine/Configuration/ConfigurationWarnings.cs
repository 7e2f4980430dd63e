using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;

namespace Ha.Core.Engine.Configuration;

/// <summary>Warnings about configurations that differ, were rejected, or reduce protection.</summary>
internal sealed class ConfigurationWarnings(EngineOptions options, PeerTable peers, KeyChange keys, IntentStore intents,
    ServiceFiles files, ConfigurationConflicts conflicts, DirectiveComparison directives,
    ConfigurationReplication replication)
{
    /// <summary>Whether members have diverging versions of a configuration that is not imported.</summary>
    public bool HasConflict => conflicts is { Current: not null, IsOfFiles: false };

    /// <summary>
    /// Whether ha.cf or haresources differs. Node lists differ whenever a node is being added or removed, and an older
    /// node does not report its list, so neither case counts.
    /// </summary>
    public bool HasDifferingFiles => (conflicts.IsOfFiles || !directives.Difference.IsNone)
        && peers.All(peer => (peer.Report ?? peer.Past.Report) is not { } report
            || report.Nodes.ToHashSet().SetEquals(options.Nodes));

    /// <summary>The nodes that use another node's configuration instead of their own.</summary>
    public IEnumerable<string> OverriddenNodes()
    {
        if (replication.Borrowed is not null) yield return options.LocalNode;
        foreach (var peer in peers)
        {
            if (peer is { IsAlive: true, Report.Differs: not null }) yield return peer.Name;
        }
    }

    /// <summary>One message for each warning.</summary>
    public IEnumerable<string> Read()
    {
        if (intents.Current.Maintenance)
            yield return "maintenance mode is on: no resource is started, stopped or monitored";
        if (HasConflict) yield return conflicts.Current!.Message.Text;
        if (replication.Borrowed is { } borrowed) yield return borrowed.Difference;
        if (!directives.Difference.IsNone) yield return directives.Difference.Text;
        if (keys.Describe() is { } change) yield return change;
        foreach (var exposure in EncryptionWarnings.Read(options.Keys.Active, peers)) yield return exposure;
        if (replication.Refusal is { } own)
            yield return $"{options.LocalNode} cannot apply configuration version {own.Version}: {own.Why}";
        foreach (var drift in files.KnownDrift.Values) yield return drift;
        foreach (var peer in peers)
        {
            if (peer.Report?.Differs is { } differs) yield return differs;
            if (peer.Report?.Refused is { } theirs)
                yield return $"{peer.Name} cannot apply configuration version {theirs.Version}: {theirs.Why}";
        }
    }
}
