using Ha.Agent.Linux.Systemd;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Warns about meta units such as Debian's <c>postgresql.service</c>, which runs nothing itself and starts instances of
/// <c>postgresql@.service</c>. Reads unit files and links; runs no program.
/// </summary>
internal static class MetaUnits
{
    /// <summary>Warnings about resources that name a meta unit, or an instance that one starts at boot.</summary>
    /// <param name="root">Where the host's files are.</param>
    public static IEnumerable<ConfigurationFinding> Findings(
        IEnumerable<ResourceDefinition> resources, string root = "/") =>
        resources.Where(static resource => resource.Class == "systemd")
            .Select(static resource => UnitName.Complete(resource.Type)).Where(UnitName.IsService).Distinct()
            .Select(unit => Check(unit, root)).OfType<ConfigurationFinding>();

    private static ConfigurationFinding? Check(string unit, string root)
    {
        try
        {
            var stem = unit[..^UnitName.Service.Length].Split('@')[0];
            var meta = stem + UnitName.Service;
            var folders = BootUnits.AllFolders.Select(folder => Path.Join(root, folder)).ToList();
            if (folders.Select(folder => Path.Join(folder, $"{stem}@{UnitName.Service}")).FirstOrDefault(File.Exists)
                is not { } template || !File.ReadLines(template).Any(line => IsPartOf(line, meta))) return null;
            var instances = folders.Select(folder => Path.Join(folder, meta + ".wants")).Where(Directory.Exists)
                .SelectMany(folder => Directory.EnumerateFiles(folder, $"{stem}@*{UnitName.Service}"))
                .Select(static link => Path.GetFileName(link)).Distinct().Order(StringComparer.Ordinal).ToList();
            if (unit == meta) return OfMetaUnit(template, meta, instances, $"{stem}@INSTANCE");
            return instances.Contains(unit) && BootUnits.StartsAtBoot(meta, root)
                ? new(FindingSeverity.Warning, template, 0, unit,
                    $"{meta} starts this instance at boot, even on a node where it must not run",
                    $"run `systemctl disable {meta}`")
                : null;
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static ConfigurationFinding OfMetaUnit(string file, string meta, List<string> instances, string pattern) =>
        new(FindingSeverity.Warning, file, 0, meta,
            instances.Count == 0 ? $"{meta} is a meta unit that starts no instance on this node, so nothing runs"
                : $"{meta} is a meta unit, so the cluster starts, monitors and stops all of its instances together: "
                    + string.Join(", ", instances),
            $"name the instance that the cluster should control, for example {instances.FirstOrDefault() ?? pattern}");

    private static bool IsPartOf(string line, string unit) =>
        line.Split(['=', ' ', '\t'], StringSplitOptions.RemoveEmptyEntries) is ["PartOf", .. var units]
        && units.Contains(unit);
}
