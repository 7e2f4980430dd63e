using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Routed;

/// <summary>Debian's BIRD or FRR on the lab's gateway, with the router configuration of the manual.</summary>
internal static class BgpRouter
{
    public static string Manual => RoutedPair.Page("routed-addresses.md");

    /// <param name="daemon"><c>bird</c> or <c>frr</c>.</param>
    public static Daemon Start(Laboratory lab, string daemon) =>
        Start(lab, lab.Gateway, daemon, Recipe.Block(Manual, "Configure the router", daemon));

    /// <summary>The control socket of a BIRD on this host.</summary>
    public static string SocketOf(Laboratory lab, LabHost host) => Path.Combine(lab.Folder, $"{host.Name}.ctl");

    public static Daemon Start(Laboratory lab, LabHost host, string daemon, string configuration)
    {
        var file = Path.Combine(lab.Folder, $"{host.Name}.conf");
        File.WriteAllText(file, configuration);
        // By default, zebra 8.4 deletes an IPv6 route before it adds the new one, and loses the packets in between.
        var start = daemon == "bird" ? $"exec bird -f -c {file} -s {SocketOf(lab, host)}" : $"""
            mkdir -m 777 /run/frr
            /usr/lib/frr/zebra -d -P 0 -f /dev/null --v6-rr-semantics
            for name in bfdd bgpd; do /usr/lib/frr/$name -d -P 0 -f /dev/null; done
            vtysh -f {file}
            """;
        // The daemons keep their sockets and state in fixed directories.
        return host.StartServer("router", "unshare", "--mount", "sh", "-ec",
            $"mount -t tmpfs none /run; mount -t tmpfs none /var/tmp\n{start}");
    }
}
