using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Simulation.World;

/// <summary>A node's prober. Its frames bypass the node's own firewall, but not that of the probed node.</summary>
internal sealed class SimulatedProber(SimulatedWorld world, SimulatedNode node, string resource)
{
    public const long Interval = 100 * Micros.Millisecond;

    private const int MissesToFail = 3;

    /// <summary>A peer's own address is probed in every fifth round, until a probe is missed.</summary>
    private const int RoundsPerHostProbe = 5;

    private readonly Misses[] addresses = new Misses[world.Nodes.Length];
    private readonly Misses[] hosts = new Misses[world.Nodes.Length];
    private ImmutableArray<NodeSighting> posted = [];
    private uint generation;
    private long round;

    public void Round()
    {
        if (node.State != AgentState.Running || world.Profile.HidesClients) return;
        if (generation != node.Generation)
        {
            (generation, posted) = (node.Generation, []);
            Array.Clear(addresses);
            Array.Clear(hosts);
        }

        round++;
        ImmutableArray<NodeSighting> seen =
        [
            .. world.Nodes.Select(other => other == node ? ProbeSelf() : Probe(other))
                .Where(static one => one is not { Address: Sight.Blind, Host: Sight.Blind, IsUnresolved: false }),
        ];
        if (seen.SequenceEqual(posted)) return;
        posted = seen;
        node.Input(world.Now, new SightingsChanged(seen));
    }

    private NodeSighting Probe(SimulatedNode peer)
    {
        var (at, paths) = (world.Now, world.PathsOf(world.Now, peer));
        var canSee = world.Receives(at, node) && world.Transmits(at, node);
        ref var address = ref addresses[peer.Index];
        ref var host = ref hosts[peer.Index];
        address.Note(canSee && world.Holds(peer, resource) ? world.Accepts(node, peer, resource) : null);
        if (round % RoundsPerHostProbe == 0 || host.Count > 0)
        {
            host.Note(canSee && world.PathsOf(at, node).HasOwnAddress
                ? world.Connects(node, peer) && paths is { AcceptsConnections: true, HasOwnAddress: true } : null);
        }

        return new(resource, SimulationProfile.NodeName(peer.Index), address.Sight, host.Sight)
        {
            IsUnresolved = host.Sight == Sight.Failed
                && !(paths.AnswersArp && (paths.HasOwnAddress || world.Holds(peer, resource))),
        };
    }

    // The peers' probes are the only connections here, as on a site without visitors.
    private NodeSighting ProbeSelf()
    {
        var isAsked = world.Holds(node, resource) && world.Nodes.Any(peer => peer != node
            && peer.State == AgentState.Running && world.Connects(peer, node)
            && world.PathsOf(world.Now, peer).HasOwnAddress);
        ref var own = ref addresses[node.Index];
        own.Note(isAsked ? world.PathsOf(world.Now, node).AcceptsConnections && world.Admits(node) : null);
        return new(resource, SimulationProfile.NodeName(node.Index), own.Sight, Sight.Blind)
        {
            IsUnresolved = !world.PathsOf(world.Now, node).HasOwnAddress,
        };
    }

    private record struct Misses(Sight Sight, int Count)
    {
        /// <param name="isAnswered">Null if the probe proves nothing.</param>
        public void Note(bool? isAnswered) => this = isAnswered switch
        {
            null => default,
            true => new(Sight.Served, 0),
            false => new(Count + 1 >= MissesToFail ? Sight.Failed : Sight, Count + 1),
        };
    }
}
