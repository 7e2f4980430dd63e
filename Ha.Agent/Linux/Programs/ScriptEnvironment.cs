using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;

namespace Ha.Agent.Linux.Programs;

/// <summary>Where resource scripts are and what environment they get (docs/reference/resource-reference.md).</summary>
/// <param name="ConfigurationDirectory">The directory of ha.cf, usually <c>/etc/ha.d</c>.</param>
/// <param name="Variables">NAME=value entries; the whole environment of a script.</param>
internal sealed record ScriptEnvironment(string ConfigurationDirectory, ImmutableArray<string> Variables)
{
    public const string SearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    public ImmutableArray<string> ScriptDirectories { get; init; } =
        [Path.Combine(ConfigurationDirectory, "resource.d"), "/etc/init.d"];

    public string InitDirectory { get; init; } = "/etc/init.d";

    /// <summary>OCF agents are in <c>resource.d/PROVIDER/TYPE</c> below this directory.</summary>
    public string OcfRoot { get; init; } = "/usr/lib/ocf";

    /// <summary><c>HA_RSCTMP</c>, for OCF agents' files that last until a reboot; null: their default.</summary>
    public string? ResourceTemporaryDirectory { get; init; }

    /// <summary>Where the agent keeps its own files about resources until a reboot; null: it keeps none.</summary>
    public string? RecordDirectory { get; init; }

    public string Systemctl { get; init; } = "/usr/bin/systemctl";

    /// <summary>Holds unit settings that last until the next boot.</summary>
    public string UnitDirectory { get; init; } = "/run/systemd/system";

    public string Node { get; init; } = "";

    /// <summary>The node's position in ha.cf, used as its clone instance number.</summary>
    public int NodeIndex { get; init; }

    /// <summary>
    /// The environment of OCF agents, without parameters. With no log configured they write to standard error, so their
    /// messages appear in the operation's result.
    /// </summary>
    public IEnumerable<string> OcfVariables
    {
        get
        {
            foreach (var variable in Variables)
            {
                if (variable is "HA_LOGFILE=/dev/null" or "HA_LOGFACILITY=none" || IsOcfRoot(variable)) continue;
                yield return variable;
            }

            yield return $"OCF_ROOT={OcfRoot}";
            if (ResourceTemporaryDirectory is not null) yield return $"HA_RSCTMP={ResourceTemporaryDirectory}";
        }
    }

    /// <summary>The path of a file in <see cref="RecordDirectory"/>; the key may be any text.</summary>
    public string? RecordFile(string key, string extension) => RecordDirectory is null ? null : Path.Combine(
        RecordDirectory, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)), 0, 16) + extension);

    private static bool IsOcfRoot(string variable) => variable.StartsWith("OCF_ROOT=", StringComparison.Ordinal);

    /// <param name="paths">A custom runtime directory also holds the resources' temporary files, so that several nodes
    /// can run on one machine.</param>
    public static ScriptEnvironment Create(AgentPaths paths, string node, HaCf configuration) =>
        Create(paths.ConfigDirectory, node, configuration) with
        {
            RecordDirectory = Path.Combine(paths.RuntimeDirectory, "resources"),
            ResourceTemporaryDirectory = paths.RuntimeDirectory == AgentPaths.DefaultRuntimeDirectory
                ? null
                : Path.Combine(paths.RuntimeDirectory, "resource-agents"),
        };

    /// <summary>The applicable part of the environment that Heartbeat gives its scripts.</summary>
    public static ScriptEnvironment Create(string directory, string node, HaCf configuration)
    {
        var own = configuration.Variables.Select(static one => "HA_" + one).ToImmutableArray();
        var names = own.Select(static one => one[..(one.IndexOf('=') + 1)]).ToList();
        return new(directory,
        [
            .. Usual(directory, node, configuration)
                .Where(one => !names.Exists(name => one.StartsWith(name, StringComparison.Ordinal))),
            .. own,
        ]) { Node = node, NodeIndex = Math.Max(0, configuration.Nodes.IndexOf(node)) };
    }

    private static ImmutableArray<string> Usual(string directory, string node, HaCf configuration) =>
    [
        $"PATH={SearchPath}",
        "LANG=C",
        "LC_ALL=C",
        "HOME=/root",
        "OCF_ROOT=/usr/lib/ocf",
        $"HA_CURHOST={node}",
        $"HA_DIR={directory}",
        $"HA_FUNCS={Path.Combine(directory, "shellfuncs")}",
        $"HA_RCDIR={Path.Combine(directory, "rc.d")}",
        $"HA_RESOURCEDIR={Path.Combine(directory, "resource.d")}",
        "HA_DATEFMT=%Y/%m/%d_%T ",
        $"HA_LOGFILE={configuration.Log.File ?? "/dev/null"}",
        $"HA_DEBUGLOG={configuration.Log.DebugFile ?? "/dev/null"}",
        $"HA_LOGFACILITY={configuration.Log.Facility ?? "none"}",
        "HA_LOGD=no",
        "HA_debug=0",
        // Otherwise Debian's init scripts redirect to systemd, and the host would own the service.
        "SYSTEMCTL_SKIP_REDIRECT=1",
        $"HA_NICEFAILBACK={(configuration.AutoFailback == AutoFailback.Legacy ? "no" : "yes")}",
    ];
}
