using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>Responds to configuration requests from this node's stored history.</summary>
internal static class ConfigurationReplies
{
    public static ControlReply Of(ControlRequest request, NodeConfigurations node)
    {
        var history = node.History;
        if (history.Current is null) return Failed(request, "this node has no cluster configuration yet");
        return request.Method switch
        {
            ControlMethod.ConfigurationHistory => new ControlReply
            {
                Id = request.Id, History = [.. history.Records.Reverse().Select(record => View(record, node))],
            },
            ControlMethod.ConfigurationDifferences => Differences(request, history),
            ControlMethod.ConfigurationConflicts => new ControlReply
            {
                Id = request.Id,
                Conflicts = [.. ConfigurationDiff.OfConflicts(history.Current.Document).Take(ObjectConflict.MaxListed)],
            },
            ControlMethod.Configuration => Find(history, request.Version, history.Current) is { } record
                ? new ControlReply
                {
                    Id = request.Id,
                    // No mask would find the secrets in the unused versions.
                    Configuration = View(record, node) with
                    {
                        Document = ConfigurationText.Write(record.Document with { Conflicts = [] }),
                    },
                }
                : Unknown(request, request.Version, history),
            ControlMethod.Snapshot or ControlMethod.Events or ControlMethod.Subscribe or ControlMethod.Command
                or ControlMethod.Situation or ControlMethod.Haproxy or ControlMethod.HaproxyReload
                or ControlMethod.Results or ControlMethod.Power or ControlMethod.SendToPeers or ControlMethod.Jitter
                or ControlMethod.Drill or ControlMethod.Backup or ControlMethod.PrepareRestart
                or ControlMethod.Incidents or ControlMethod.AlertSender or ControlMethod.Files
                or ControlMethod.Services or ControlMethod.Certificates or ControlMethod.Counters
                or ControlMethod.SupportBundle
                or ControlMethod.ResourceAgents or ControlMethod.FenceAgents or ControlMethod.TestFenceDevice =>
                throw new System.Diagnostics.UnreachableException($"{request.Method} is not a configuration method"),
        };
    }

    private static ControlReply Differences(ControlRequest request, ConfigurationHistory history)
    {
        if (Find(history, request.ToVersion, history.Current!) is not { } to)
            return Unknown(request, request.ToVersion, history);
        var before = history.Records.LastOrDefault(record => record.Version < to.Version) ?? to;
        if (Find(history, request.Version, before) is not { } from) return Unknown(request, request.Version, history);
        return new ControlReply
        {
            Id = request.Id,
            Differences = [.. ConfigurationDiff.Between(from.Document, to.Document)
                .Select(change => new ConfigurationDifference(change.Pointer, change.Old, change.New))],
        };
    }

    private static ConfigurationRecord? Find(
        ConfigurationHistory history, string? version, ConfigurationRecord otherwise)
    {
        if (version is null) return otherwise;
        return ConfigurationVersion.TryParse(version, out var wanted) ? history.Find(wanted) : null;
    }

    private static ConfigurationView View(ConfigurationRecord record, NodeConfigurations node) => new()
    {
        Version = record.Version.ToString(), Hash = record.Hash, Actor = record.Actor, At = record.At,
        Reason = record.Reason, IsUnsaved = node.HasWritten(record.Version) ? null : true,
    };

    private static ControlReply Unknown(ControlRequest request, string? version, ConfigurationHistory history) =>
        Failed(request, $"version {version} is not stored on this node; the newest versions are "
            + string.Join(", ", history.Records.TakeLast(10).Select(record => record.Version)));

    private static ControlReply Failed(ControlRequest request, string error) =>
        new() { Id = request.Id, Error = error };
}
