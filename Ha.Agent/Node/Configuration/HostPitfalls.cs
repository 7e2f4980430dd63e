using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Configuration;

/// <summary>Finds settings of this host that do no harm until a reboot or a failure. It only reads files.</summary>
/// <param name="root">Where the host's files are.</param>
internal sealed class HostPitfalls(string root = "/")
{
    private const string MemoryLimit = "MemoryMax";

    // Those of `systemctl edit` and `systemctl set-property`.
    private static readonly string[] DropInFolders =
        ["etc/systemd/system/ha-agent.service.d", "etc/systemd/system.control/ha-agent.service.d"];

    public IEnumerable<ConfigurationFinding> Find(ActiveConfiguration? configuration)
    {
        var usesAgents = configuration?.Safety.Devices.Any(static one => one.Agent != StonithDevices.Agent) == true;
        ConfigurationFinding?[] found =
        [
            .. BootUnits.Findings(configuration), FileErrors.OrDefault(FindMemoryLimit),
            usesAgents ? FileErrors.OrDefault(() => FindUnlistedName(Dns.GetHostName())) : null,
        ];
        return found.OfType<ConfigurationFinding>();
    }

    public ConfigurationFinding? FindMemoryLimit()
    {
        var files = DropInFolders.Select(folder => Path.Join(root, folder)).Where(Directory.Exists)
            .SelectMany(static folder => Directory.GetFiles(folder, "*.conf"))
            .OrderBy(Path.GetFileName, StringComparer.Ordinal);
        var (path, limit) = (
            from file in files
            from line in File.ReadLines(file)
            let parts = line.Split('=', 2, StringSplitOptions.TrimEntries)
            where parts is [MemoryLimit, _]
            select (file, parts[1])).LastOrDefault();
        return limit is null or "" or "infinity" ? null : new(FindingSeverity.Warning, path, 0, MemoryLimit,
            "the limit includes the services that the agent starts, so the kernel may kill them or the agent",
            "remove it, and run `systemctl daemon-reload`: the agent limits its own heap");
    }

    public ConfigurationFinding? FindUnlistedName(string name) =>
        WordsOf("etc/hosts").Contains(name, StringComparer.OrdinalIgnoreCase)
        || WordsOf("etc/nsswitch.conf").TakeWhile(static word => word != "dns").Contains("myhostname") ? null
        : new(FindingSeverity.Warning, "/etc/hosts", 0, name,
            "fence agents resolve this host's name, so an unreachable DNS server would delay fencing",
            "add the name to that file");

    private IEnumerable<string> WordsOf(string file) => File.ReadLines(Path.Join(root, file))
        .SelectMany(static line => line.Split('#')[0].Split(' ', '\t'));
}
