using Ha.Agent.Linux.Hosting;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.State;

/// <summary>
/// The local addresses at which the peers' heartbeats last arrived: one line for each medium, with the address and the
/// medium's peer or interface. A copy of this disk has the file, but not the addresses.
/// </summary>
internal sealed class OwnAddressFile
{
    public const string Name = "own-addresses";

    private const string Unicast = "peer ";

    private readonly SortedDictionary<string, IPAddress> byMedium = new(StringComparer.Ordinal);
    private readonly ImmutableArray<MediumDefinition> media;

    /// <summary>Lines for other peers are dropped: the cluster has moved, or the host is in another one.</summary>
    public OwnAddressFile(string stateDirectory, ImmutableArray<MediumDefinition> media)
    {
        this.media = media;
        var hasUnknownPeer = media.Any(static medium => medium is NamedPeerMedium);
        foreach (var line in FileErrors.OrDefault(() => File.ReadAllLines(Path.Join(stateDirectory, Name))) ?? [])
        {
            if (line.Split(' ', 2) is [var text, var key] && IPAddress.TryParse(text, out var address)
                && (hasUnknownPeer || media.Select(KeyOf).Contains(key))) byMedium[key] = address;
        }
    }

    /// <summary>
    /// The stored addresses, if the host has none of them. Empty without unicast, where no address is configured.
    /// </summary>
    public ImmutableArray<IPAddress> FindMissing(IEnumerable<IPAddress> present) =>
        !byMedium.Keys.Any(static key => key.StartsWith(Unicast, StringComparison.Ordinal))
        || present.Any(byMedium.ContainsValue) ? [] : [.. byMedium.Values.Distinct()];

    /// <returns>The new content of the file; null if it is unchanged.</returns>
    public byte[]? Remember(int medium, IPAddress address)
    {
        var key = KeyOf(media[medium]);
        if (address.Equals(byMedium.GetValueOrDefault(key))) return null;
        byMedium[key] = address;
        return Encoding.UTF8.GetBytes(string.Concat(byMedium.Select(static line => $"{line.Value} {line.Key}\n")));
    }

    private static string KeyOf(MediumDefinition medium) => medium switch
    {
        UnicastMedium unicast => Unicast + unicast.Peer,
        NamedPeerMedium named => Unicast + named.PeerName,
        _ => $"interface {medium.Interface}",
    };
}
