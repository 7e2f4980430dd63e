using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>An interface and this node's address on it, from which virtual IPs are probed.</summary>
/// <param name="own">Null if the interface has no address besides virtual IPs.</param>
/// <param name="before">The link that this one replaces.</param>
internal sealed class ProbedLink(
    NetworkInterface device, InterfaceAddress? own, NeighbourSearch neighbours, ProbedLink? before)
{
    private const int MaxRequests = 1024;

    private readonly Dictionary<UInt128, byte[]> requests = [];
    private readonly IPNetwork? subnet = own is null ? null : SubnetOf(own);
    private readonly bool hasAddress = own is { Address.IsIPv6LinkLocal: false };

    public NetworkInterface Device => device;

    /// <summary>This node's address; 0 if it has none.</summary>
    public UInt128 Source { get; } = own is null ? 0 : ClientConnection.ReadAddress(own.Address.GetAddressBytes());

    /// <summary>Whether the address at which the peers knew this node is gone, and no other has replaced it.</summary>
    public bool HasLostAddress { get; } = own is null or { Address.IsIPv6LinkLocal: true }
        && before?.Device.Index == device.Index && (before.HasLostAddress || before.hasAddress);

    public NeighbourSearch Neighbours => neighbours;

    public List<LinkPeer> Peers { get; } = [];

    /// <summary>When any host last answered a request of this node.</summary>
    public MonotonicTime AnsweredAt { get; set; } = MonotonicTime.LongAgo;

    /// <summary>Whether a result of this round depends on such an answer.</summary>
    public bool NeedsEvidence { get; set; }

    public MonotonicTime NextEvidenceAt { get; set; } = MonotonicTime.LongAgo;

    public static IPNetwork SubnetOf(InterfaceAddress own)
    {
        var bytes = own.Address.GetAddressBytes();
        var hostBits = (bytes.Length * 8) - own.PrefixLength;
        var first = own.PrefixLength == 0 ? new IPAddress(new byte[bytes.Length])
            : ClientConnection.AddressOf(ClientConnection.ReadAddress(bytes) >> hostBits << hostBits);
        return new(first, own.PrefixLength);
    }

    public bool Is(NetworkInterface other, InterfaceAddress? source) =>
        (other.Index, source?.PrefixLength) == (device.Index, own?.PrefixLength)
        && Equals(source?.Address, own?.Address)
        && other.HardwareAddress.Span.SequenceEqual(device.HardwareAddress.Span);

    public bool Covers(IPAddress address) => subnet?.Contains(address) == true;

    /// <summary>The broadcast that asks for an address.</summary>
    public ReadOnlySpan<byte> RequestFor(UInt128 address)
    {
        if (requests.TryGetValue(address, out var frame)) return frame;
        if (requests.Count == MaxRequests) requests.Clear();
        var target = ClientConnection.AddressOf(address);
        return requests[address] = own is null ? NeighbourFrames.Probe(device.HardwareAddress.Span, target)
            : NeighbourFrames.AddressQuery(device.HardwareAddress.Span, own.Address, target);
    }
}
