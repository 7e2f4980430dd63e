namespace Ha.Agent.Linux.Interop;

/// <summary>Builds classic BPF socket filters.</summary>
internal static unsafe class SocketFilter
{
    private const int AttachFilter = 26;

    /// <summary>Drops the packet.</summary>
    public static readonly ulong Refuse = Instruction(0x06, 0, 0, 0);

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
