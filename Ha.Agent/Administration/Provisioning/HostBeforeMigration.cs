using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>
/// What a migration from keepalived found on this host, so that going back can restore it: the enabled and the running
/// units, and the kernel settings that the agent changes.
/// </summary>
internal sealed record HostBeforeMigration(
    ImmutableArray<string> Enabled, ImmutableArray<string> Running,
    ImmutableArray<(string Path, string Value)> Settings)
{
    private const string FileName = "before-migration";
    private const string SettingsRoot = "/proc/sys/net/ipv4/";

    private static readonly string[] InterfaceSettings = ["arp_ignore", "arp_announce", "promote_secondaries"];

    public static HostBeforeMigration OfThisHost() => new(
        HostServices.List("list-unit-files", "--state=enabled"), HostServices.List("list-units", "--state=active"),
        [
            .. Directory.EnumerateDirectories(SettingsRoot + "conf")
                .Where(static folder => Path.GetFileName(folder) is not ("all" or "default"))
                .SelectMany(static _ => InterfaceSettings, Path.Join)
                .Append(SettingsRoot + "vs/expire_quiescent_template").Where(File.Exists)
                .Select(static path => (path, File.ReadAllText(path).Trim())),
        ]);

    /// <summary>Null for a node that release 0.2.0 has migrated.</summary>
    public static HostBeforeMigration? Read(AgentPaths paths)
    {
        if (!File.Exists(PathIn(paths))) return null;
        var lines = File.ReadLines(PathIn(paths)).Select(static line => line.Split(' '))
            .Where(static words => words.Length > 1).ToLookup(static words => words[0]);
        return new([.. lines["enabled"].Select(static words => words[1])],
            [.. lines["running"].Select(static words => words[1])],
            [.. lines["setting"].Select(static words => (SettingsRoot + words[1], words[^1]))]);
    }

    public static void Delete(AgentPaths paths) => File.Delete(PathIn(paths));

    /// <summary>The settings that have another value by now.</summary>
    public List<(string Path, string Value)> ChangedSettings() => [.. Settings.Where(static setting =>
        File.Exists(setting.Path) && File.ReadAllText(setting.Path).Trim() != setting.Value)];

    public void Write(AgentPaths paths) => File.WriteAllLines(PathIn(paths),
    [
        .. Enabled.Select(static unit => $"enabled {unit}"), .. Running.Select(static unit => $"running {unit}"),
        .. Settings.Select(static setting => $"setting {setting.Path[SettingsRoot.Length..]} {setting.Value}"),
    ]);

    private static string PathIn(AgentPaths paths) => Path.Combine(paths.StateDirectory, FileName);
}
