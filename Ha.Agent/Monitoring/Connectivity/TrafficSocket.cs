using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>
/// Samples the destinations of the IPv4 or IPv6 packets that other hosts send to some addresses. It sees them before
/// the firewall, NAT and IPVS do. The kernel keeps a small buffer of headers and drops the rest.
/// </summary>
internal sealed unsafe class TrafficSocket : IDisposable
{
    // A jump of classic BPF skips 255 instructions at most. With more addresses the filter accepts any destination.
    private const int MaxFilteredAddresses = 250;
    private const int MaxPackets = 256;
    private const int BufferBytes = 64 * 1024;

    private const ushort LoadWord = 0x20;
    private const ushort LoadByte = 0x30;
    private const ushort JumpIfEqual = 0x15;
    private const uint PacketTypeField = 0xFFFFF000 + 4; // SKF_AD_OFF + SKF_AD_PKTTYPE
    private const uint HardwareTypeField = 0xFFFFF000 + 28; // SKF_AD_OFF + SKF_AD_HATYPE
    private const uint Tcp = 6;
    private const uint ToThisHost = 0; // PACKET_HOST
    private const uint Loopback = 772; // ARPHRD_LOOPBACK

    private readonly int descriptor;
    private readonly bool isSix;

    /// <param name="addresses">The addresses, as <see cref="RawSocketAddress"/> has them.</param>
    /// <exception cref="NetlinkException">The kernel refuses the socket.</exception>
    public TrafficSocket(bool isSix, IReadOnlyList<UInt128> addresses)
    {
        this.isSix = isSix;
        // Protocol 0: nothing is received before the filter is attached.
        descriptor = Libc.Socket(Libc.Packet, Libc.Datagram | Libc.NonBlocking | Libc.SocketCloseOnExec, 0);
        var errno = descriptor < 0 ? Marshal.GetLastPInvokeError() : Listen(addresses);
        if (errno == Errno.None) return;
        Dispose();
        throw new NetlinkException($"cannot open a packet socket to observe client traffic: {Errno.Text(errno)}");
    }

    // The destination address ends there in both headers.
    private int HeaderLength => isSix ? 40 : 20;

    /// <summary>Adds the destinations of the packets that arrived since the last call. Never waits.</summary>
    public void Read(HashSet<UInt128> destinations)
    {
        Span<byte> header = stackalloc byte[HeaderLength];
        fixed (byte* data = header)
        {
            for (var i = 0; i < MaxPackets; i++)
            {
                var length = Libc.Receive(descriptor, data, (nuint)header.Length, Libc.MessageDontWait);
                if (length < 0) return;
                if (length < header.Length) continue;
                destinations.Add(isSix ? BinaryPrimitives.ReadUInt128BigEndian(header[^16..])
                    : RawSocketAddress.Mapped(BinaryPrimitives.ReadUInt32BigEndian(header[^4..])));
            }
        }
    }

    public void Dispose()
    {
        if (descriptor >= 0) _ = Libc.Close(descriptor);
    }

    private int Listen(IReadOnlyList<UInt128> addresses)
    {
        // struct sockaddr_ll: incoming packets of one protocol on every interface.
        Span<byte> address = stackalloc byte[20];
        address.Clear();
        MemoryMarshal.Write(address, (ushort)Libc.Packet);
        BinaryPrimitives.WriteUInt16BigEndian(address[2..], isSix ? (ushort)0x86DD : (ushort)0x0800);
        var errno = Libc.SetOption(descriptor, Libc.SocketLevel, Libc.ReceiveBuffer, BufferBytes);
        if (errno == Errno.None) errno = SocketFilter.Attach(descriptor, Filter(addresses));
        return errno == Errno.None ? Libc.Bind(descriptor, address) : errno;
    }

    // Health checks of this node come over the loopback interface, and are no clients.
    private ulong[] Filter(IReadOnlyList<UInt128> addresses)
    {
        var program = new List<ulong>
        {
            SocketFilter.Instruction(LoadWord, 0, 0, PacketTypeField),
            SocketFilter.Instruction(JumpIfEqual, 0, 2, ToThisHost),
            SocketFilter.Instruction(LoadWord, 0, 0, HardwareTypeField),
            SocketFilter.Instruction(JumpIfEqual, 0, 1, Loopback),
            SocketFilter.Refuse,
            // Neither are the peers' probes, and the resets that their kernels add.
            SocketFilter.Instruction(LoadByte, 0, 0, isSix ? 6u : 9u),
            SocketFilter.Instruction(JumpIfEqual, 0, (byte)(SocketFilter.LoadTransportOffset.Length + 4), Tcp),
        };
        program.AddRange([.. SocketFilter.LoadTransportOffset, .. ProbeSegment.TestPort(0, 0, 1), SocketFilter.Refuse]);
        if (addresses.Count <= MaxFilteredAddresses)
        {
            // The last 32 bits are enough here: the reader compares whole addresses.
            program.Add(SocketFilter.Instruction(LoadWord, 0, 0, (uint)HeaderLength - 4));
            for (var i = 0; i < addresses.Count; i++)
            {
                program.Add(SocketFilter.Instruction(
                    JumpIfEqual, (byte)(addresses.Count - i), 0, (uint)(addresses[i] & uint.MaxValue)));
            }

            program.Add(SocketFilter.Refuse);
        }

        return [.. program, SocketFilter.Accept((uint)HeaderLength)];
    }
}
