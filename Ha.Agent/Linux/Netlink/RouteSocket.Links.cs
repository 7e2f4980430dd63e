namespace Ha.Agent.Linux.Netlink;

/// <summary>The macvlan interfaces of virtual MAC addresses. Each change returns 0 or the error number.</summary>
internal sealed partial class RouteSocket
{
    private const ushort DeleteLink = 17;
    private const ushort LinkParent = 5;
    private const ushort LinkData = 2;
    private const ushort MacvlanMode = 1;

    /// <summary>In keepalived's private mode, the parent would miss all multicast from the same MAC address.</summary>
    private const int BridgeMode = 4;

    /// <summary>Creates the interface, which is down.</summary>
    public int AddMacvlan(string name, int parent, ReadOnlySpan<byte> hardware)
    {
        var request = BeginLinkChange(0, Create | Exclusive);
        request.Add(LinkName, Encoding.UTF8.GetBytes(name + '\0'));
        request.Add(LinkParent, BitConverter.GetBytes(parent));
        request.Add(LinkHardwareAddress, hardware);
        return FinishMacvlan(request);
    }

    /// <summary>Sets the mode of an interface that keepalived may have created.</summary>
    public int AdoptMacvlan(int index) => FinishMacvlan(BeginLinkChange(index, 0));

    public int SetLink(int index, bool isUp) => socket.Exchange(BeginLinkChange(index, 0, isUp));

    public int RemoveLink(int index) => socket.Exchange(BeginLinkChange(index, 0, type: DeleteLink));

    // The value's length must be a multiple of four.
    private static byte[] Nested(ushort type, ReadOnlySpan<byte> value) =>
        [.. BitConverter.GetBytes((ushort)(value.Length + 4)), .. BitConverter.GetBytes(type), .. value];

    private NetlinkMessage BeginLinkChange(int index, int flags, bool? isUp = null, ushort type = NewLink)
    {
        // struct ifinfomsg: family, index, flags, and the mask of the flags to change.
        ReadOnlySpan<uint> fixedPart = [0, (uint)index, isUp == true ? LinkUp : 0, isUp is null ? 0 : LinkUp];
        return new(new byte[RequestBytes], type, (ushort)(Request | Acknowledge | flags), socket.NextSequence(),
            MemoryMarshal.AsBytes(fixedPart));
    }

    private int FinishMacvlan(NetlinkMessage request)
    {
        request.Add(LinkInformation,
            [.. Nested(LinkKind, "macvlan\0"u8),
                .. Nested(LinkData, Nested(MacvlanMode, BitConverter.GetBytes(BridgeMode)))]);
        return socket.Exchange(request);
    }
}
