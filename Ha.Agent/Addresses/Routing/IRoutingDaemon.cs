namespace Ha.Agent.Addresses.Routing;

/// <param name="Name">The daemon's own name for the session.</param>
/// <param name="State">The state as the daemon shows it, with its last error.</param>
internal sealed record BgpSession(string Name, string Neighbor, bool IsEstablished, string State);

/// <summary>The host's BGP daemon. Each call throws an <see cref="IOException"/> if it does not respond.</summary>
internal interface IRoutingDaemon
{
    string Name { get; }

    List<BgpSession> ReadSessions();

    /// <summary>Whether the daemon exports the host route of an address to a neighbor.</summary>
    bool Announces(BgpSession session, string address);

    /// <summary>Whether BFD watches a neighbor. BGP is established without it too.</summary>
    bool IsBfdUp(BgpSession session);
}
