using Ha.Agent.Addresses.Routing;
using Ha.Agent.Administration.Provisioning;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Routing;

namespace Ha.Agent.Commands.Setup;

/// <summary>The part of <c>setup</c> that is specific to addresses that BGP announces.</summary>
internal static class BgpSetup
{
    private const string BirdUnit = "bird.service";

    /// <summary>The section for <c>--bgp-neighbor</c> and the AS numbers; null without these options.</summary>
    public static ConfiguredBgp? Read(SetupRequest request) => request.BgpNeighbors.IsEmpty ? null : new()
    {
        LocalAs = request.BgpAs,
        Neighbors =
        [
            .. request.BgpNeighbors.Select(ReadNeighbor).GroupBy(static one => one.Address, static one => one.Node)
                .Select(nodes => new BgpNeighbor
                {
                    Address = nodes.Key, As = request.BgpNeighborAs,
                    Nodes = nodes.Contains(null) ? [] : [.. nodes.OfType<string>().Distinct()],
                }),
        ],
    };

    /// <exception cref="SetupException">A node could not announce an address.</exception>
    public static void Verify(ConfigurationDocument document, ImmutableArray<string> nodes)
    {
        if (document.Bgp is not { } bgp) return;
        if (bgp.Neighbors.SelectMany(static neighbor => neighbor.Nodes).Except(nodes).FirstOrDefault() is { } unknown)
            throw new SetupException($"--bgp-neighbor names {unknown}, but the nodes are {string.Join(", ", nodes)}");
        var active = DocumentCompiler.Compile(document, nodes);
        foreach (var (node, routing) in nodes.Select(node => (node, NodeRouting.Of(active, node)!)))
        {
            if (routing.Addresses.FirstOrDefault(address => !routing.NeighborsFor(address).Any()) is not { } alone)
                continue;
            throw new SetupException($"{node} has no BGP neighbor in the address family of {alone}; "
                + $"add --bgp-neighbor {node}=ADDRESS");
        }

        if (NodeRouting.Of(active, nodes[0])!.Neighbors
            .FirstOrDefault(static neighbor => !HostNetwork.IsOnLink(IPAddress.Parse(neighbor.Address))) is { } far)
        {
            Console.Out.WriteLine($"  BGP neighbor {far.Address} is not in a subnet of {nodes[0]}. Set its `nodes` or "
                + "`multihop` with `ha-agent config edit`.");
        }

        if (!FrrDaemon.IsEnabled && new BirdFiles().MainPath is null)
            throw new SetupException("routed addresses need a routing daemon; run `apt install bird2` on all nodes");
    }

    /// <summary>Configures and starts an unused BIRD, or prints what an existing configuration needs.</summary>
    public static void PrepareHost(HostChange host, ActiveConfiguration? configuration, string node)
    {
        if (configuration is null || NodeRouting.Of(configuration, node) is not { } routing) return;
        var (daemon, files) = (SessionReading.DaemonOfHost(), new BirdFiles());
        if (files.MainPath is { } main) host.KeepFiles(main, BirdText.GeneratedPath);
        if (daemon is BirdDaemon) files.Update(routing, node);
        if (BgpCommand.Advice(SessionReading.Of(daemon, routing), node) is { } advice)
        {
            Console.Out.WriteLine(advice);
            return;
        }

        Console.Out.WriteLine($"BIRD announces the addresses from {BirdText.GeneratedPath}; see `ha-agent bgp`");
        if (HostServices.Exists(BirdUnit)) host.Reload(BirdUnit);
    }

    private static (string? Node, string Address) ReadNeighbor(string text) =>
        text.Split('=', 2) is var parts && IPAddress.TryParse(parts[^1], out var address)
            ? (parts.Length == 2 ? parts[0].Trim().ToLowerInvariant() : null, address.ToString())
            : throw new SetupException($"--bgp-neighbor {text}: use ADDRESS for all nodes, or NODE=ADDRESS");
}
