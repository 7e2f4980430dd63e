using System.Runtime.InteropServices;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Media;

/// <summary>
/// Two serial ports of this machine and a cable between them: pseudo terminals, whose other ends the test holds.
/// Nothing gets through but by <see cref="Carry"/>.
/// </summary>
internal sealed unsafe class SerialCable : IDisposable
{
    private const nuint Unlock = 0x40045431, GetNumber = 0x80045430;

    private readonly TemporaryFolder folder = new();
    private readonly int[] ends = [-1, -1];

    public SerialCable()
    {
        Plug(0);
        Plug(1);
    }

    /// <summary>Path of one port.</summary>
    public string this[int port] => Path.Combine(folder.Path, $"ttyS{port}");

    /// <summary>The adapter of a port is plugged in: under the same name, but another device.</summary>
    public void Plug(int port)
    {
        var end = Libc.Open("/dev/ptmx",
            Libc.ReadWrite | Libc.NoControllingTerminal | Libc.NonBlocking | Libc.CloseOnExec);
        var (locked, number) = (0, 0);
        if (end < 0 || Libc.Control(end, Unlock, (byte*)&locked) != 0
            || Libc.Control(end, GetNumber, (byte*)&number) != 0)
            throw new InvalidOperationException($"no pseudo terminal: {Errno.Text(Marshal.GetLastPInvokeError())}");
        ends[port] = end;
        File.Delete(this[port]);
        File.CreateSymbolicLink(this[port], $"/dev/pts/{number}");
    }

    /// <summary>The adapter is pulled out of the machine.</summary>
    public void Unplug(int port)
    {
        _ = Libc.Close(ends[port]);
        ends[port] = -1;
    }

    /// <summary>Everything that has left one port arrives at the other.</summary>
    /// <returns>How many bytes.</returns>
    public int Carry() => Carry(0, 1) + Carry(1, 0);

    /// <summary>
    /// Something else than the other node writes to the cable. What the port has no room for is lost.
    /// </summary>
    public void Say(int port, ReadOnlySpan<byte> bytes)
    {
        fixed (byte* data = bytes) _ = Libc.Write(ends[port], data, (nuint)bytes.Length);
    }

    /// <summary>What has left a port comes back to it.</summary>
    public int Echo(int port) => Carry(port, port);

    public void Dispose()
    {
        foreach (var end in ends)
            if (end >= 0) _ = Libc.Close(end);
        folder.Dispose();
    }

    private int Carry(int from, int to)
    {
        var carried = 0;
        var buffer = stackalloc byte[4096];
        while (ends[from] >= 0 && (int)Libc.Read(ends[from], buffer, 4096) is var count and > 0)
        {
            if (ends[to] >= 0) Say(to, new ReadOnlySpan<byte>(buffer, count));
            carried += count;
        }

        return carried;
    }
}
