using Ha.Agent.Linux.Interop;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Node.Media;

/// <summary>
/// A <c>serial</c> line: the same messages as over the network, in the classic form and at the line's pace
/// (<see cref="LineQueue"/>). <see cref="Advance"/> writes what is due and finds out what is wrong with the line.
/// </summary>
internal sealed unsafe class SerialLine : IMedium
{
    private const int ReadsPerCall = 16;

    private static readonly TimeSpan FaultCheckInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // After output has stalled this long, the driver's queue is too stale to send.
    private static readonly TimeSpan MaxBlock = TimeSpan.FromSeconds(2);

    private readonly SerialMedium definition;
    private readonly string name;
    private readonly Func<string, bool> isReachableElsewhere;
    private readonly ClassicConverter converter;
    private readonly LineQueue queue;
    private readonly LineReader reader = new();
    private readonly LineFault fault;
    private readonly byte[] writing;
    private SerialPort? port;
    private string? closed;
    private int length;
    private int written;
    private bool isInDriver;
    private MonotonicTime movedAt;
    private MonotonicTime pollAt;
    private MonotonicTime faultCheckAt;
    private bool isEcho;
    private bool isStuck;

    public SerialLine(
        SerialMedium definition, AuthenticationKeys keys, TimeSpan deadtime, Func<string, bool> isReachableElsewhere)
    {
        this.definition = definition;
        this.isReachableElsewhere = isReachableElsewhere;
        name = definition.ToString();
        converter = new ClassicConverter(keys);
        queue = new LineQueue(definition.Baud, deadtime / 4);
        fault = new LineFault(definition.Baud, deadtime);
        writing = new byte[queue.Longest];
        TryReopen(out _);
    }

    public MediumDefinition Definition => definition;

    public int Descriptor => port?.Descriptor ?? -1;

    /// <summary>The known fault of the line, or null.</summary>
    public string? Problem => closed ?? fault.Text;

    /// <summary>When <see cref="Advance"/> has something to write.</summary>
    public MonotonicTime NextWrite => port is null ? MonotonicTime.Never
        : written < length ? pollAt : MonotonicTime.Max(pollAt, queue.NextTake);

    public bool TryReopen(out string? problem)
    {
        problem = closed;
        if (port is not null) return true;
        try
        {
            port = SerialPort.Open(definition);
            reader.Clear();
            (closed, length, written, isInDriver) = (null, 0, 0, false);
        }
        catch (MediumException failure)
        {
            closed = failure.Message;
        }

        problem = closed;
        return closed is null;
    }

    public Reception Receive(Span<byte> buffer, MonotonicTime now)
    {
        for (var reads = 0; port is not null; reads++)
        {
            while (reader.TryTake(out var message))
            {
                // An echo of this node's own message is not from a peer.
                if (message.SequenceEqual(writing.AsSpan(0, length)))
                {
                    isEcho = true;
                    continue;
                }

                isEcho = false;
                fault.Reset(now);
                message.CopyTo(buffer);
                return new(ReceiveStatus.Datagram, message.Length);
            }

            if (reads == ReadsPerCall || !TryRead(port)) break;
        }

        return new(ReceiveStatus.Nothing);
    }

    public SendResult Send(ReadOnlySpan<byte> datagram, MonotonicTime now)
    {
        if (port is null) return new(SendStatus.Lost, Errno.NoDevice);
        if (datagram.Length > queue.Longest) return new(SendStatus.Lost);
        var message = converter.Convert(datagram, out var isStatus, out var sequence);
        if (message.IsEmpty || !queue.Offer(message, isStatus, sequence, now)) return new(SendStatus.Lost);
        Write(port, now);
        return new(SendStatus.Waits);
    }

    /// <summary>Writes due data and checks for faults. Call it in each iteration of the loop.</summary>
    public void Advance(MonotonicTime now)
    {
        if (port is null) return;
        Write(port, now);
        if (now < faultCheckAt) return;
        faultCheckAt = now + FaultCheckInterval;
        fault.Diagnose(now, isReachableElsewhere(name), reader, isEcho, isStuck);
    }

    public void Dispose()
    {
        port?.Dispose();
        port = null;
    }

    private bool TryRead(SerialPort open)
    {
        nint count;
        fixed (byte* free = reader.Free) count = Libc.Read(open.Descriptor, free, (nuint)reader.Free.Length);
        var errno = count < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        if (count > 0)
        {
            reader.Filled((int)count);
            return true;
        }

        if (errno is not (Errno.TryAgain or Errno.Interrupted)) Close(errno);
        return false;
    }

    private void Write(SerialPort open, MonotonicTime now)
    {
        while (now >= NextWrite)
        {
            if (written == length && !TryBegin(open, now)) return;
            nint count;
            fixed (byte* rest = writing.AsSpan(written, length - written))
                count = Libc.Write(open.Descriptor, rest, (nuint)(length - written));
            var errno = count < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
            if (errno is not (Errno.None or Errno.TryAgain or Errno.Interrupted))
            {
                Close(errno);
                return;
            }

            if (count > 0) (written, movedAt) = (written + (int)count, now);
            isInDriver = written == length;
            if (!isInDriver) Wait(open, now);
        }
    }

    // The next message begins when the last one has left.
    private bool TryBegin(SerialPort open, MonotonicTime now)
    {
        if (isInDriver && Libc.NotYetSent(open.Descriptor) > 0)
        {
            Wait(open, now);
            return false;
        }

        if (isInDriver) isInDriver = isStuck = false;
        if (!queue.TryTake(now, out var message)) return false;
        message.CopyTo(writing);
        (length, written, movedAt) = (message.Length, 0, now);
        return true;
    }

    private void Wait(SerialPort open, MonotonicTime now)
    {
        pollAt = now + PollInterval;
        if (now - movedAt <= queue.TimeOf(length) + MaxBlock) return;
        Libc.FlushTerminal(open.Descriptor);
        (written, isInDriver, isStuck) = (length, false, true);
    }

    private void Close(int errno)
    {
        Dispose();
        closed = errno is Errno.None or Errno.InputOutput
            ? "the line was hung up: the adapter is unplugged, or the process that provides it has exited"
            : $"I/O error on the line: {Errno.Text(errno)}";
    }
}
