namespace Ha.Agent.Linux.Interop;

/// <summary>Builds classic BPF socket filters.</summary>
internal static unsafe class SocketFilter
{
    private const int AttachFilter = 26;
    private const ushort AllProtocols = 0x0300; // ETH_P_ALL in network order

    /// <summary>Drops the packet.</summary>
    public static readonly ulong Refuse = Instruction(0x06, 0, 0, 0);

    /// <summary>Loads the length of the IP header into X. The first nibble is the IP version.</summary>
    public static readonly ImmutableArray<ulong> LoadTransportOffset =
    [
        Instruction(0x30, 0, 0, 0), Instruction(0x54, 0, 0, 0xF0), Instruction(0x15, 2, 0, 0x60),
        Instruction(0xB1, 0, 0, 0), Instruction(0x05, 0, 0, 1), Instruction(0x01, 0, 0, 40),
    ];

    /// <summary>Opens a socket for the matching packets of all interfaces; negative if that fails.</summary>
    public static int OpenCapture(ReadOnlySpan<ulong> program)
    {
        // Datagram mode strips link headers. With protocol 0 nothing arrives before the filter is attached.
        var descriptor = Libc.Socket(Libc.Packet, Libc.Datagram | Libc.NonBlocking | Libc.SocketCloseOnExec, 0);
        if (descriptor < 0) return descriptor;
        Span<byte> everything = stackalloc byte[20];
        everything.Clear();
        MemoryMarshal.Write(everything, (ushort)Libc.Packet);
        MemoryMarshal.Write(everything[2..], AllProtocols);
        if (Attach(descriptor, program) == Errno.None) _ = Libc.Bind(descriptor, everything);
        return descriptor;
    }

    /// <summary>One instruction, as <c>struct sock_filter</c>.</summary>
    /// <param name="whenTrue">Instructions to skip if the comparison is true.</param>
    /// <param name="whenFalse">Instructions to skip if it is false.</param>
    public static ulong Instruction(ushort code, byte whenTrue, byte whenFalse, uint value) =>
        code | ((ulong)whenTrue << 16) | ((ulong)whenFalse << 24) | ((ulong)value << 32);

    /// <summary>Accepts the packet, truncated to this length.</summary>
    public static ulong Accept(uint bytes) => Instruction(0x06, 0, 0, bytes);

    /// <summary>Gives a socket its filter; 0 or the error number.</summary>
    public static int Attach(int descriptor, ReadOnlySpan<ulong> program)
    {
        fixed (ulong* first = program)
        {
            // struct sock_fprog
            Span<byte> request = stackalloc byte[16];
            request.Clear();
            MemoryMarshal.Write(request, (ushort)program.Length);
            MemoryMarshal.Write(request[8..], (nint)first);
            return Libc.SetOption(descriptor, Libc.SocketLevel, AttachFilter, request);
        }
    }
}
