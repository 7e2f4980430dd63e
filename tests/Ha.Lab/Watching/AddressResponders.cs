using System.Net;
using Ha.Lab.Hosts;

namespace Ha.Lab.Watching;

/// <summary>Finds the nodes that respond to an ARP request or a neighbour solicitation for the virtual IP.</summary>
internal static class AddressResponders
{
    private static readonly TimeSpan FirstReply = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LateReplies = TimeSpan.FromMilliseconds(200);

    /// <summary>Makes the gateway resolve the virtual IP again, and returns the nodes that replied.</summary>
    internal static IReadOnlyList<LabNode> Of(Laboratory lab)
    {
        var vip = lab.Topology.VirtualAddress;
        var address = IPAddress.Parse(vip).GetAddressBytes();
        using var capture = PacketCapture.AtPortOf(lab.Gateway, frame => IsReply(frame.Bytes, address));
        lab.Gateway.Run("ip", "neigh", "flush", "to", vip);
        lab.Gateway.Try("ping", "-c", "1", "-W", "1", vip);
        if (!LabClock.Holds(() => capture.Frames.Count > 0, FirstReply)) return [];
        LabClock.Pause(LateReplies);
        var senders = capture.Frames.Select(frame => Convert.ToHexStringLower(frame.Bytes, 6, 6)).ToHashSet();
        return [.. lab.Nodes.Where(node => senders.Contains(node.HardwareAddress.Replace(":", "")))];
    }

    // Replies are unicast, which distinguishes them from announcements.
    private static bool IsReply(ReadOnlySpan<byte> frame, ReadOnlySpan<byte> address)
    {
        const byte ArpReply = 2, Icmp6 = 58, NeighbourAdvertisement = 136;
        if (frame.Length < 42 || (frame[0] & 1) != 0) return false;
        return frame[12..14] switch
        {
            [0x08, 0x06] => frame[21] == ArpReply && frame[28..32].SequenceEqual(address),
            [0x86, 0xdd] => frame.Length >= 78 && frame[20] == Icmp6 && frame[54] == NeighbourAdvertisement
                && frame[62..78].SequenceEqual(address),
            _ => false,
        };
    }
}
