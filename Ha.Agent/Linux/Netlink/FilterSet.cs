using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// An nftables set of the family netdev, whose key is a client's address, its port and the service's port. It is filled
/// over netlink, because nft needs more than a second to parse 100,000 elements.
/// </summary>
internal sealed record FilterSet(string Table, string Name)
{
    private const ushort BatchBegin = 0x10, BatchEnd = 0x11, NewElements = 0xA0C, Request = 0x001, Create = 0x400;
    private const byte Netdev = 5, Nftables = 10;

    /// <summary>So many elements fit into one attribute, also with IPv6.</summary>
    private const int MaxAtOnce = 1500, BufferBytes = 64 << 10;

    /// <returns>0, or the error number.</returns>
    public int Add(NetlinkSocket netfilter, IEnumerable<ClientConnection> connections)
    {
        var batch = new byte[BufferBytes];
        foreach (var some in connections.Chunk(MaxAtOnce))
        {
            var sequence = netfilter.NextSequence();
            var length = WriteMark(batch, BatchBegin, sequence);
            length += WriteElements(batch.AsSpan(length), some, sequence);
            length += WriteMark(batch.AsSpan(length), BatchEnd, sequence);
            if (netfilter.Exchange(batch.AsSpan(0, length)) is not Errno.None and var errno) return errno;
        }

        return Errno.None;
    }

    private static int WriteMark(Span<byte> into, ushort type, uint sequence) =>
        new NetlinkMessage(into, type, Request, sequence, [0, 0, 0, Nftables]).Finish().Length;

    private int WriteElements(Span<byte> into, ClientConnection[] connections, uint sequence)
    {
        var message =
            new NetlinkMessage(into, NewElements, NetlinkSocket.Command | Create, sequence, [Netdev, 0, 0, 0]);
        message.Add(1, Encoding.ASCII.GetBytes(Table + '\0'));
        message.Add(2, Encoding.ASCII.GetBytes(Name + '\0'));
        var list = message.BeginNested(3);
        Span<byte> value = stackalloc byte[24];
        foreach (var connection in connections)
        {
            // Each part of the key is padded to four bytes.
            var ports = ClientConnection.WriteAddress(value, connection.Client).Length;
            BinaryPrimitives.WriteUInt32BigEndian(value[ports..], (uint)connection.ClientPort << 16);
            BinaryPrimitives.WriteUInt32BigEndian(value[(ports + 4)..], (uint)connection.OwnPort << 16);
            var (element, key) = (message.BeginNested(1), message.BeginNested(1));
            message.Add(1, value[..(ports + 8)]);
            message.EndNested(key);
            message.EndNested(element);
        }

        message.EndNested(list);
        return message.Finish().Length;
    }
}
