namespace Ha.Core.Engine.Transport;

/// <summary>
/// The machine at the address that the peers send to is the node. ha.cf has only the peers' addresses, so a node learns
/// its own from their heartbeats. A machine that starts without it takes no part until it has it, or a peer sends to
/// its present one. A node that loses the address later stays the node.
/// </summary>
internal sealed class OwnAddress(EngineOptions options, EngineStep step, NodeTable nodes)
{
    // Once for each link and generation of a peer, which bounds the writes.
    private readonly uint[] learnedFrom = new uint[options.Nodes.Length * options.Media.Length];

    /// <summary>Whether a peer has sent to this machine alone.</summary>
    public bool IsReached { get; private set; }

    /// <summary>Whether this machine handles an authentic packet of a peer.</summary>
    public bool Admits(PacketReceived packet)
    {
        IsReached |= packet.IsDirect;
        return !nodes.LacksAddress;
    }

    public void Learn(Peer peer, PacketReceived packet, uint generation)
    {
        ref var known = ref learnedFrom[(peer.Index * options.Media.Length) + packet.Medium];
        if (packet.Destination == 0 || known == generation) return;
        known = generation;
        step.Effects.Add(new RememberOwnAddress(packet.Medium, DuplicateNames.Text(packet.Destination)));
    }
}
