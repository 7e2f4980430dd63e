using Ha.Agent.Linux.Interop;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.Media;

/// <summary>
/// Attributes a datagram to its medium. The <c>ucast</c> and <c>bcast</c> sockets of an interface share a port, and the
/// kernel delivers a unicast to any one of them and a broadcast to each, so a link could otherwise appear dead. Pure;
/// allocates nothing per datagram.
/// </summary>
internal sealed class MediumMap
{
    private readonly ImmutableArray<MediumDefinition> media;
    private readonly UInt128[] peers;

    /// <summary>Takes the media in the order of ha.cf.</summary>
    public MediumMap(ImmutableArray<MediumDefinition> media)
    {
        this.media = media;
        peers = [.. media.Select(medium =>
            medium is UnicastMedium unicast && IPAddress.TryParse(unicast.Peer, out var peer)
                ? RawSocketAddress.AddressOf(peer)
                : default)];
    }

    /// <summary>
    /// The medium's index, or -1 to ignore a datagram that another socket also gets or whose sender is still unknown.
    /// </summary>
    public int MediumOf(int receivedOn, in Reception reception)
    {
        if (media[receivedOn] is MulticastMedium) return receivedOn;
        var (place, port) = Place(media[receivedOn]);
        var others = receivedOn;
        for (var i = 0; i < media.Length; i++)
        {
            if (media[i] is MulticastMedium || Place(media[i]) != (place, port)) continue;
            if (reception.ToAll && media[i] is BroadcastMedium && media[receivedOn] is UnicastMedium) return -1;
            if (reception.ToAll || media[i] is not UnicastMedium) continue;
            if (peers[i] == reception.Source) return i;
            if (media[others] is BroadcastMedium) others = i;
        }

        return reception.ToAll ? others : Unnamed(place, port) ?? others;
    }

    /// <summary>Whether a medium is a unicast line to another address than the sender's.</summary>
    public bool NamesAnother(int medium, UInt128 source) => media[medium] is UnicastMedium && peers[medium] != source;

    // An unknown sender may be a peer whose name is unresolved. Attributing its packets to another medium would leave a
    // permanently dead link.
    private int? Unnamed(string place, int port)
    {
        int? only = null;
        for (var i = 0; i < media.Length; i++)
        {
            if (media[i] is not NamedPeerMedium named || named.Interface != place || named.Port != port) continue;
            if (only is not null) return -1;
            only = i;
        }

        return only;
    }

    private static (string Interface, int Port) Place(MediumDefinition medium) => medium switch
    {
        UnicastMedium unicast => (unicast.Interface, unicast.Port),
        BroadcastMedium broadcast => (broadcast.Interface, broadcast.Port),
        _ => (medium.Interface, 0),
    };
}
