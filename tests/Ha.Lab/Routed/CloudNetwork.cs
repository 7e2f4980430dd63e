using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Routed;

/// <summary>The lab's gateway as a cloud provider: it serves the API, and routes the address to its holder.</summary>
internal static class CloudNetwork
{
    // HttpListener shares the socket of an address and a port within a process, across network namespaces.
    private static int lastPort = 18080;

    public static string Manual => RoutedPair.Page("cloud-addresses.md");

    /// <summary>Starts the fake, and writes the manual's settings for it to s1.</summary>
    public static FakeHetzner StartHetzner(RoutedPair pair)
    {
        var (gateway, port) = (pair.Lab.Gateway, Interlocked.Increment(ref lastPort));
        var api = NetworkNamespace.Run(gateway.Namespace, () => new FakeHetzner(gateway.Address, port));
        api.Routed = holder => Route(gateway, holder switch { FakeHetzner.S1 => 1, FakeHetzner.S2 => 2, _ => null });
        WriteSettings(pair, "Hetzner Cloud", $"token={FakeHetzner.Token}\nendpoint={api.Url}\n");
        return api;
    }

    /// <param name="overrides">Lines that replace the manual's. They must name the endpoints in the lab.</param>
    public static void WriteSettings(RoutedPair pair, string title, string overrides) =>
        pair.S1.Shell($"cat >/root/cloud.conf <<'END'\n{Recipe.Block(Manual, title, "ini")}{overrides}END");

    private static void Route(LabHost gateway, int? node) => gateway.Run(node is null
        ? ["ip", "route", "replace", "blackhole", RoutedPair.Address]
        : ["ip", "route", "replace", RoutedPair.Address, "via", $"10.{node}.0.2"]);
}
