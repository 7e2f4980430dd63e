using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Forwarding;

/// <summary>
/// Changes the kernel's settings that forwarding needs, and records their values so that any agent can restore them.
/// </summary>
/// <param name="recordFile">Ends with a reboot, as the settings do.</param>
internal sealed class HostSettings(string recordFile)
{
    private const string AllFour = "ipv4/conf/all/forwarding", AllSix = "ipv6/conf/all/forwarding";

    private readonly Dictionary<string, string> before = !File.Exists(recordFile) ? [] : File.ReadAllLines(recordFile)
        .Select(static line => line.Split(' ')).ToDictionary(static words => words[0], static words => words[^1]);

    /// <summary>The settings to change, and the interfaces whose packets would not pass without them.</summary>
    /// <param name="links">The interfaces that must forward IPv4.</param>
    public (List<string> Settings, List<UnroutedLink> Unrouted) Plan(IEnumerable<NetworkInterface> links, bool usesSix)
    {
        // Another program, such as Docker, has made the host a router. From then on the setting is that program's.
        if (Read(AllFour) == "1") Disown("ipv4/");
        if (Read(SixOf("default", "forwarding")) == "1") Disown("ipv6/");
        var closed = links.Where(link => IsOffByItself(FourOf(link))).ToList();
        var closesSix = usesSix && IsOffByItself(AllSix);
        return (
        [
            // An agent that restarts needs the events of connections that began without it.
            "netfilter/nf_conntrack_events",

            // After a move, each node has seen only a part of a connection's packets.
            "netfilter/nf_conntrack_tcp_be_liberal",
            .. closed.Select(FourOf), .. closesSix ? (string[])[AllSix] : [],
        ], [.. closed.Select(static link => UnroutedLink.Of(link, isSix: false)),
            .. closesSix ? AllLinksForSix() : []]);
    }

    public void Enable(IEnumerable<string> settings)
    {
        foreach (var setting in settings)
        {
            if (Read(setting) is not (not (null or "1") and var value)) continue;
            if (before.TryAdd(setting, value)) Save();
            if (setting == AllSix) ForwardSix();
            else Write(setting, "1");
        }
    }

    public void RestoreExcept(IEnumerable<string> kept)
    {
        foreach (var setting in before.Keys.Except(kept).ToList())
        {
            if (Read(setting) == "1") Write(setting, before[setting]);
            Disown(setting);
        }
    }

    private static IEnumerable<UnroutedLink> AllLinksForSix()
    {
        using var routes = new RouteSocket();
        return routes.ListInterfaces().Where(static link => link is { IsLoopback: false, IsPort: false })
            .Select(static link => UnroutedLink.Of(link, isSix: true));
    }

    private static string FourOf(NetworkInterface link) => $"ipv4/conf/{link.Name}/forwarding";

    private static string SixOf(string link, string setting) => $"ipv6/conf/{link}/{setting}";

    private static string? Read(string setting) =>
        FileErrors.OrDefault(() => File.ReadAllText($"/proc/sys/net/{setting}").Trim());

    private static void Write(string setting, string value) => File.WriteAllText($"/proc/sys/net/{setting}", value);

    // The global switch also makes each interface a router's, which deletes the routes of router advertisements.
    private static void ForwardSix()
    {
        var hosts = Directory.GetDirectories("/proc/sys/net/ipv6/conf").Select(static path => Path.GetFileName(path))
            .Where(static link => link != "all" && Read(SixOf(link, "forwarding")) == "0").ToList();
        var listening = hosts.FindAll(static link => Read(SixOf(link, "accept_ra")) == "1");
        Set(listening, "accept_ra", "2");
        Write(AllSix, "1");
        Set(hosts, "forwarding", "0");
        Set(listening, "accept_ra", "1");

        static void Set(List<string> links, string setting, string value) =>
            links.ForEach(link => FileErrors.Ignore(() => Write(SixOf(link, setting), value)));
    }

    private bool IsOffByItself(string setting) => before.ContainsKey(setting) || Read(setting) == "0";

    private void Disown(string prefix)
    {
        var owned = before.Keys.Where(setting => setting.StartsWith(prefix, StringComparison.Ordinal)).ToList();
        owned.ForEach(setting => before.Remove(setting));
        if (owned.Count > 0) Save();
    }

    private void Save() => File.WriteAllLines(recordFile, before.Select(static entry => $"{entry.Key} {entry.Value}"));
}
