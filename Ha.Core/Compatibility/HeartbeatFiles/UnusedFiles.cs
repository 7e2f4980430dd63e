using Ha.Core.Configuration;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// haresources and auto_failback while a cluster configuration is active: they are validated but have no effect. An
/// operator who keeps editing them, as with Heartbeat, gets a warning as soon as they differ from it.
/// </summary>
public static class UnusedFiles
{
    private const int MaxListed = 5;
    private const string ServiceSuffix = ".service";

    private const string Advice = "to change the active configuration, run `ha-agent config show > cluster.json`, "
        + "edit the file and run `ha-agent config set cluster.json`";

    public static IEnumerable<ConfigurationFinding> Find(BootstrapConfiguration files, ConfigurationDocument document)
    {
        var ignored = $"is ignored because cluster configuration version {document.Version} is active";
        var failback = document.Options?.Failback ?? document.ResourceDefaults?.Stickiness is not >= Score.Infinity;
        if (files.HaCf.AutoFailback is AutoFailback.On or AutoFailback.Off
            && failback != (files.HaCf.AutoFailback == AutoFailback.On))
        {
            yield return new(FindingSeverity.Warning, files.HaCfPath, 0, "auto_failback",
                $"the directive {ignored}, in which failback is {(failback ? "enabled" : "disabled")}",
                $"{Advice} (set `\"failback\": {(failback ? "false" : "true")}` under `options`)");
        }

        // An empty file does not count as a difference.
        if (files.Groups.IsEmpty || Differences(files, document) is not { Count: > 0 } differences) yield break;
        var more = differences.Count > MaxListed ? $"; and {differences.Count - MaxListed} more" : "";
        yield return new(FindingSeverity.Warning, files.HaResourcesPath, 0, "",
            $"the file {ignored}, and the two differ: {string.Join("; ", differences.Take(MaxListed))}{more}",
            $"{Advice}; to clear this warning without a change, empty haresources");
    }

    // Compared by meaning, because resources may have been renamed.
    private static List<string> Differences(BootstrapConfiguration files, ConfigurationDocument document)
    {
        var imported = HaresourcesImport.Import(files.Groups, files.HaCf.Nodes, files.HaCf.AutoFailback);
        var here = imported.Resources.ToLookup(Meaning);
        var there = document.Resources.ToLookup(Meaning);
        var differences = imported.Resources.Where(resource => !there.Contains(Meaning(resource)))
            .Select(resource => $"{Quote(resource.Id)} is only in haresources").ToList();
        // Resources added to the configuration on purpose do not count; imported ones keep their haresources name.
        differences.AddRange(document.Resources.Where(resource => !here.Contains(Meaning(resource)) && IsWord(resource))
            .Select(resource => $"{Quote(resource.Id)} is only in the cluster configuration"));
        foreach (var group in files.Groups)
        {
            if (group.PreferredNode is not { } node
                || document.Locations.FirstOrDefault(location => location.Resource == group.Id
                    && location is { Node: not null, Score: > 0 })?.Node is not { } other || other == node) continue;
            differences.Add($"{Quote(group.Id)} prefers {node} in haresources but {other} in the configuration");
        }

        return differences;
    }

    private static bool IsWord(ConfiguredResource resource) => resource.Type == VipParameters.Type
        ? resource.Id.Contains(Meaning(resource), StringComparison.Ordinal)
        : $"heartbeat:{resource.Id}" == Meaning(resource);

    private static string Meaning(ConfiguredResource resource)
    {
        if (resource.Type == VipParameters.Type)
            return resource.Parameters.GetValueOrDefault(VipParameters.Address, "");
        // An HAProxy that is controlled through its unit is the service that `systemd::haproxy` names.
        var type = resource.Type == HaproxyParameters.Type
            && resource.Parameters.TryGetValue(HaproxyParameters.Unit, out var unit)
            ? $"systemd:{unit}" : resource.Type;
        var isService = type.StartsWith("systemd:", StringComparison.Ordinal)
            && type.EndsWith(ServiceSuffix, StringComparison.Ordinal);
        return string.Join("::", [isService ? type[..^ServiceSuffix.Length] : type, .. resource.Arguments]);
    }
}
