using Ha.Agent.Linux.Systemd;
using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>
/// Finds cluster services that this host also starts at boot, so that they would run on a standby. Reads the links of
/// systemd and init; runs no program.
/// </summary>
internal static class BootUnits
{
    private const string Suffix = UnitName.Service;
    private static readonly string[] UnitFolders =
        ["/etc/systemd/system", "/run/systemd/system", "/usr/lib/systemd/system", "/lib/systemd/system"];

    /// <summary>The directories of unit files, generated ones included.</summary>
    public static IReadOnlyList<string> AllFolders { get; } =
    [
        .. UnitFolders, "/usr/local/lib/systemd/system", "/run/systemd/generator", "/run/systemd/generator.early",
        "/run/systemd/generator.late", "/run/systemd/transient",
    ];

    /// <summary>The unit that stands for a resource on this host; null when it is no service.</summary>
    public static string? UnitOf(ResourceDefinition resource) => resource.Class switch
    {
        "systemd" => UnitName.Complete(resource.Type),
        "heartbeat" or "lsb" => resource.Type + Suffix,
        _ => resource.HaproxyUnit,
    };

    /// <summary>
    /// A warning for each service of the cluster that this host also starts at boot; none without systemd.
    /// </summary>
    public static IEnumerable<ConfigurationFinding> Findings(ActiveConfiguration? configuration)
    {
        if (configuration is null || !Directory.Exists("/run/systemd/system")) return [];
        return configuration.Groups.SelectMany(static group => group.Resources).Select(UnitOf).OfType<string>()
            .Distinct().Where(static unit => StartsAtBoot(unit))
            .Select(static unit => new ConfigurationFinding(FindingSeverity.Warning, "/etc/systemd/system", 0, unit,
                "the unit is enabled, so it starts at boot outside cluster control, even where it must not run",
                $"run `systemctl disable {unit}`"));
    }

    /// <summary>Whether a unit, or the init script of its name, is started at boot.</summary>
    /// <param name="unit">Its name with the suffix.</param>
    /// <param name="root">Where the host's files are.</param>
    public static bool StartsAtBoot(string unit, string root = "/")
    {
        try
        {
            if (Wanted(unit, Path.Combine(root, "etc/systemd/system"))) return true;
            return UnitName.IsService(unit)
                && !UnitFolders.Any(folder => File.Exists(Path.Combine(root, folder[1..], unit)))
                && HasStartLink(unit[..^Suffix.Length], Path.Combine(root, "etc"));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false; // only a warning is lost
        }
    }

    /// <summary>Whether this host has a unit; true without systemd, where it cannot be determined.</summary>
    /// <param name="unit">Its name with the suffix.</param>
    public static bool Exists(string unit)
    {
        if (!Directory.Exists("/run/systemd/system")) return true;
        var at = unit.IndexOf('@', StringComparison.Ordinal);
        var template = at < 0 ? unit : unit[..(at + 1)] + unit[unit.LastIndexOf('.')..];
        return AllFolders.Any(folder =>
            File.Exists(Path.Combine(folder, unit)) || File.Exists(Path.Combine(folder, template)));
    }

    private static bool Wanted(string unit, string folder) => unit.EndsWith(Suffix, StringComparison.Ordinal)
        && Directory.Exists(folder)
        && Directory.EnumerateDirectories(folder)
            .Where(static one => one.EndsWith(".wants", StringComparison.Ordinal)
                || one.EndsWith(".requires", StringComparison.Ordinal))
            .Any(one => new FileInfo(Path.Combine(one, unit)).LinkTarget is not null);

    private static bool HasStartLink(string script, string folder) =>
        Directory.Exists(Path.Combine(folder, "rc3.d"))
        && Directory.EnumerateFiles(Path.Combine(folder, "rc3.d"), "S??" + script).Any();
}
