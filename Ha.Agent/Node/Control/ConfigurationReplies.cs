using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>Responds to configuration requests from this node's stored history.</summary>
internal static class ConfigurationReplies
{
    private static readonly Dictionary<ControlMethod, Func<ControlRequest, NodeConfigurations, ControlReply>> Replies =
        new()
        {
            [ControlMethod.Configuration] = Document,
            [ControlMethod.ConfigurationHistory] = History,
            [ControlMethod.ConfigurationDifferences] = static (request, node) => Differences(request, node.History),
            [ControlMethod.ConfigurationConflicts] = Conflicts,
        };

    public static IEnumerable<ControlMethod> Methods => Replies.Keys;

    public static ControlReply Of(ControlRequest request, NodeConfigurations node) => node.History.Current is null
        ? Failed(request, "this node has no cluster configuration yet") : Replies[request.Method](request, node);

    private static ControlReply Document(ControlRequest request, NodeConfigurations node)
    {
        if (Find(node.History, request.Version, node.History.Current!) is not { } record)
            return Unknown(request, request.Version, node.History);
        // No mask would find the secrets in the unused versions.
        var text = ConfigurationText.Write(record.Document with { Conflicts = [] });
        return new() { Id = request.Id, Configuration = View(record, node) with { Document = text } };
    }

    private static ControlReply History(ControlRequest request, NodeConfigurations node)
    {
        var records = node.History.Records;
        var later = records.Zip(records.Skip(1), (previous, record) =>
        {
            var (text, services, details) = VersionSummary.Of(previous, record);
            return View(record, node) with
            {
                Summary = text, Details = details, Services = services.IsEmpty ? null : services,
            };
        });
        return new() { Id = request.Id, History = [.. later.Reverse(), View(records[0], node)] };
    }

    private static ControlReply Conflicts(ControlRequest request, NodeConfigurations node) => new()
    {
        Id = request.Id,
        Conflicts = [.. ConfigurationDiff.OfConflicts(node.History.Current!.Document, request.WithSecrets == true)
            .Take(ObjectConflict.MaxListed)],
    };

    private static ControlReply Differences(ControlRequest request, ConfigurationHistory history)
    {
        if (Find(history, request.ToVersion, history.Current!) is not { } to)
            return Unknown(request, request.ToVersion, history);
        var before = history.Records.LastOrDefault(record => record.Version < to.Version) ?? to;
        if (Find(history, request.Version, before) is not { } from) return Unknown(request, request.Version, history);
        return new ControlReply
        {
            Id = request.Id,
            Differences = [.. ConfigurationDiff.Between(from.Document, to.Document, request.WithSecrets == true)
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
