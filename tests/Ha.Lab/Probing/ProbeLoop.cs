using System.IO.MemoryMappedFiles;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Text;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>
/// The client whose outage is measured: at a fixed pace, whatever happened before, a new TCP connection with one HTTP
/// request, all overlapping. One thread, no allocation while it runs; results go to a file shared with the lab.
/// </summary>
internal sealed unsafe class ProbeLoop : IDisposable
{
    /// <summary>The client is a machine of its own, so the nodes' load must not delay it.</summary>
    internal const int Niceness = -10;

    private const int MaxInFlight = 256;
    private const long MaxWait = 5_000_000;
    private readonly byte[] address;
    private readonly byte[] request;
    private readonly int family;
    private readonly byte[] buffer = new byte[4096];
    private readonly long interval;
    private readonly long timeout;
    private readonly long capacity;
    private readonly MemoryMappedFile file;
    private readonly MemoryMappedViewAccessor view;
    private readonly ProbeHeader* header;
    private readonly ProbeRecord* records;
    private readonly Libc.PollFd[] fds = GC.AllocateArray<Libc.PollFd>(MaxInFlight + 1, pinned: true);
    private readonly long[] started = new long[MaxInFlight + 1];
    private int inFlight;

    /// <param name="arguments">Address, port, interval in µs, timeout in ms, capacity in requests, shared file,
    /// and host name.</param>
    internal ProbeLoop(ReadOnlySpan<string> arguments)
    {
        var service = new IPEndPoint(IPAddress.Parse(arguments[0]), ushort.Parse(arguments[1])).Serialize();
        address = service.Buffer[..service.Size].ToArray();
        family = service.Family == AddressFamily.InterNetworkV6 ? Libc.AfInet6 : Libc.AfInet;
        request = Encoding.ASCII.GetBytes($"GET / HTTP/1.0\r\nHost: {arguments[6]}\r\n\r\n");
        interval = long.Parse(arguments[2]) * 1000;
        timeout = long.Parse(arguments[3]) * 1_000_000;
        capacity = long.Parse(arguments[4]);
        file = MemoryMappedFile.CreateFromFile(arguments[5], FileMode.Open);
        view = file.CreateViewAccessor();
        byte* memory = null;
        view.SafeMemoryMappedViewHandle.AcquirePointer(ref memory);
        header = (ProbeHeader*)memory;
        records = (ProbeRecord*)(memory + sizeof(ProbeHeader));
    }

    internal int Run()
    {
        const int StandardInput = 0;
        _ = Libc.SetPriority(0, 0, Niceness);
        fds[0] = new Libc.PollFd { Fd = StandardInput, Events = Libc.PollIn };
        var next = LabClock.Now;
        // Seconds and nanoseconds: with whole milliseconds every request would leave up to one late.
        var wait = stackalloc long[2];
        while (header->Stop == 0 && header->Count + inFlight < capacity && fds[0].Returned == 0)
        {
            var now = LabClock.Now;
            if (now >= next)
            {
                Begin(now);
                next = Math.Max(next + interval, now - 100 * interval);
            }
            GiveUpLate(now);
            wait[1] = Math.Clamp(next - LabClock.Now, 0, MaxWait);
            fixed (Libc.PollFd* first = fds)
            {
                _ = Libc.PreciselyPoll(first, (nuint)inFlight + 1, wait, 0);
            }
            for (var i = inFlight; i > 0; i--)
            {
                if (fds[i].Returned != 0)
                {
                    Advance(i);
                }
            }
        }
        return 0;
    }

    private void Begin(long now)
    {
        if (inFlight == MaxInFlight)
        {
            Write(now, ProbeOutcome.Failed, 0);
            return;
        }
        var fd = Libc.Socket(family, Libc.SockStream | Libc.SockNonblock | Libc.SockCloexec, 0);
        if (fd < 0)
        {
            throw Libc.Fail("socket");
        }
        var abort = 0x0000_0000_0000_0001UL; // SO_LINGER on, 0 s: no TIME_WAIT left behind
        _ = Libc.SetSockOpt(fd, 1, 13, &abort, sizeof(ulong));
        int connected;
        fixed (byte* to = address)
        {
            connected = Libc.Connect(fd, to, address.Length);
        }
        var errno = Marshal.GetLastPInvokeError();
        if (connected != 0 && errno != Libc.EInProgress)
        {
            _ = Libc.Close(fd);
            Write(now, ProbeOutcome.Failed, 0);
            return;
        }
        inFlight++;
        fds[inFlight] = new Libc.PollFd { Fd = fd, Events = Libc.PollOut };
        started[inFlight] = now;
    }

    private void Advance(int slot)
    {
        if (fds[slot].Events == Libc.PollOut)
        {
            nint sent;
            fixed (byte* bytes = request)
            {
                sent = Libc.Send(fds[slot].Fd, bytes, (nuint)request.Length, Libc.MsgNoSignal);
            }
            if (sent == request.Length)
            {
                fds[slot].Events = Libc.PollIn;
                fds[slot].Returned = 0;
            }
            else
            {
                End(slot, ProbeOutcome.Failed, 0);
            }
            return;
        }
        nint got;
        fixed (byte* into = buffer)
        {
            got = Libc.Receive(fds[slot].Fd, into, (nuint)buffer.Length, 0);
        }
        var response = buffer.AsSpan(0, (int)Math.Max(0, got));
        if (response.IsEmpty)
        {
            End(slot, ProbeOutcome.Failed, 0);
            return;
        }
        var answered = response.Length > 12 && response[9..12].SequenceEqual("200"u8);
        End(slot, answered ? ProbeOutcome.Answered : ProbeOutcome.BadAnswer, ServedBy(response));
    }

    /// <summary>Number of the node in <c>X-Served-By: s1</c>.</summary>
    private static byte ServedBy(ReadOnlySpan<byte> response)
    {
        var at = response.IndexOf("erved-"u8);
        var line = at < 0 ? default : response[at..];
        var end = line.IndexOf((byte)'\r');
        return end < 1 || line[end - 1] is < (byte)'1' or > (byte)'9' ? (byte)0 : (byte)(line[end - 1] - '0');
    }

    private void GiveUpLate(long now)
    {
        for (var i = inFlight; i > 0; i--)
        {
            if (now - started[i] > timeout)
            {
                End(i, ProbeOutcome.TimedOut, 0);
            }
        }
    }

    private void End(int slot, ProbeOutcome outcome, byte node)
    {
        _ = Libc.Close(fds[slot].Fd);
        Write(started[slot], outcome, node);
        fds[slot] = fds[inFlight];
        started[slot] = started[inFlight];
        inFlight--;
    }

    private void Write(long start, ProbeOutcome outcome, byte node)
    {
        var now = LabClock.Now;
        records[header->Count] = new ProbeRecord { Start = start, End = now, Outcome = outcome, NodeNumber = node };
        if (outcome == ProbeOutcome.Answered)
        {
            header->LastNode = node;
            Volatile.Write(ref header->LastAnswer, now);
        }
        else
        {
            Volatile.Write(ref header->LastFailure, now);
        }
        Volatile.Write(ref header->Count, header->Count + 1);
    }

    public void Dispose()
    {
        view.SafeMemoryMappedViewHandle.ReleasePointer();
        view.Dispose();
        file.Dispose();
    }
}
