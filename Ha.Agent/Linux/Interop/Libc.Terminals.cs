namespace Ha.Agent.Linux.Interop;

/// <summary>Serial lines. The structure is the kernel's own, the same on all architectures that .NET runs on.</summary>
internal static unsafe partial class Libc
{
    public const int ReadWrite = 2;
    public const int NoControllingTerminal = 0x100;

    private const nuint GetAttributes = 0x5401;
    private const nuint SetAttributes = 0x5402;
    private const nuint Flush = 0x540B;
    private const nuint OutputQueue = 0x5411;
    private const nuint InputAndOutput = 2;

    [LibraryImport(Library, EntryPoint = "write", SetLastError = true)]
    public static partial nint Write(int descriptor, byte* buffer, nuint count);

    /// <returns>0, or the error number.</returns>
    public static int ReadAttributes(int descriptor, out TerminalAttributes attributes)
    {
        fixed (TerminalAttributes* at = &attributes)
            return Control(descriptor, GetAttributes, (byte*)at) == 0 ? Errno.None : Marshal.GetLastPInvokeError();
    }

    /// <summary>Sets the attributes of a terminal at once.</summary>
    /// <returns>0, or the error number.</returns>
    public static int WriteAttributes(int descriptor, in TerminalAttributes attributes)
    {
        fixed (TerminalAttributes* at = &attributes)
            return Control(descriptor, SetAttributes, (byte*)at) == 0 ? Errno.None : Marshal.GetLastPInvokeError();
    }

    /// <summary>Discards pending input and output, for which close would otherwise wait.</summary>
    public static void FlushTerminal(int descriptor) => _ = Control(descriptor, Flush, (byte*)InputAndOutput);

    /// <summary>The bytes in the output queue; 0 if the driver does not report it.</summary>
    public static int NotYetSent(int descriptor)
    {
        var bytes = 0;
        return Control(descriptor, OutputQueue, (byte*)&bytes) == 0 ? bytes : 0;
    }
}

/// <summary>The kernel's <c>struct termios</c>.</summary>
[StructLayout(LayoutKind.Sequential)]
internal unsafe struct TerminalAttributes
{
    public uint Input;
    public uint Output;
    public uint Control;
    public uint Local;
    public byte Discipline;
    public fixed byte Characters[19];
}
