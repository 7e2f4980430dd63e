using Ha.Agent.Linux.Interop;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Node.Media;

/// <summary>
/// An open serial line as Heartbeat sets it up: eight bits, no parity, RTS and CTS, nothing translated. It never
/// becomes the controlling terminal, and no call waits.
/// </summary>
internal sealed unsafe class SerialPort : IDisposable
{
    private const uint IgnoreBreak = 1, IgnoreCarriageReturn = 0x80;
    private const uint EightBits = 0x30, Receiver = 0x80, IgnoreCarrier = 0x800, RequestToSend = 0x80000000;
    private const int MinBytes = 6, WaitTimeout = 5; // VMIN, VTIME

    private readonly SerialLock held;

    private SerialPort(int descriptor, SerialLock held)
    {
        Descriptor = descriptor;
        this.held = held;
    }

    public int Descriptor { get; }

    /// <summary>Opens and locks a line.</summary>
    /// <exception cref="MediumException">It is not there, no serial line, or in use.</exception>
    public static SerialPort Open(SerialMedium definition)
    {
        var taken = SerialLock.Take(definition.Device);
        // Without NonBlocking it would wait for a carrier.
        const int flags = Libc.ReadWrite | Libc.NoControllingTerminal | Libc.NonBlocking | Libc.CloseOnExec;
        var descriptor = Libc.Open(definition.Device, flags);
        var errno = descriptor < 0 ? Marshal.GetLastPInvokeError() : SetUp(descriptor, definition.Baud);
        if (errno == Errno.None) return new SerialPort(descriptor, taken);
        if (descriptor >= 0) _ = Libc.Close(descriptor);
        taken.Dispose();
        throw new MediumException($"cannot open the device: {Errno.Text(errno)}; check its path and adapter", errno);
    }

    public void Dispose()
    {
        Libc.FlushTerminal(Descriptor);
        _ = Libc.Close(Descriptor);
        held.Dispose();
    }

    private static int SetUp(int descriptor, int baud)
    {
        var errno = Libc.ReadAttributes(descriptor, out var line);
        if (errno != Errno.None) return errno;
        line.Input = IgnoreBreak | IgnoreCarriageReturn;
        line.Output = 0;
        line.Local = 0;
        line.Control = Speed(baud) | EightBits | Receiver | IgnoreCarrier | RequestToSend;
        line.Discipline = 0;
        line.Characters[MinBytes] = 1;
        line.Characters[WaitTimeout] = 0;
        errno = Libc.WriteAttributes(descriptor, line);
        if (errno == Errno.None) Libc.FlushTerminal(descriptor);
        return errno;
    }

    private static uint Speed(int baud) => baud switch
    {
        9600 => 0xD,
        38400 => 0xF,
        57600 => 0x1001,
        115200 => 0x1002,
        230400 => 0x1003,
        460800 => 0x1004,
        _ => 0xE, // 19200
    };
}
