using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// What operators should know of configurations that differ, were refused, or leave something undone.
/// </summary>
internal sealed class ConfigurationWarnings(EngineOptions options, PeerTable peers, KeyChange keys, IntentBook intents,
    ServiceFiles files, ConfigurationConflicts conflicts, DirectiveComparison directives,
    ConfigurationReplication replication)
{
    /// <summary>All of it, a sentence each.</summary>
    public IEnumerable<string> Read()
    {
        if (intents.Current.Maintenance) yield return "maintenance mode is on: nothing is started, stopped or watched";
        if (conflicts.Current is { } conflict && !ConfigurationConflicts.IsOfFiles(conflict))
            yield return conflict.Sentence;
        if (replication.Borrowed is { } borrowed) yield return borrowed.Difference;
        if (directives.Difference.Length > 0) yield return directives.Difference;
        if (keys.Describe() is { } change) yield return change;
        foreach (var exposure in EncryptionWarnings.Read(options.Keys.Active, peers)) yield return exposure;
        if (replication.Refusal is { } own)
            yield return $"{options.LocalNode} cannot run version {own.Version}: {own.Why}";
        foreach (var drift in files.KnownDrift.Values) yield return drift;
        foreach (var peer in peers)
        {
            if (peer.Report?.Differs is { } differs) yield return differs;
            if (peer.Report?.Refused is { } theirs)
                yield return $"{peer.Name} cannot run version {theirs.Version}: {theirs.Why}";
        }
    }
}
