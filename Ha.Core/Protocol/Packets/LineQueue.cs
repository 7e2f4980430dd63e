namespace Ha.Core.Protocol.Packets;

/// <summary>
/// The send queue of a slow serial line (19,200 baud is 1,920 bytes a second). Messages are paced so that none arrives
/// stale. Other messages never make a heartbeat late, and only the newest heartbeat is kept. A message that does not
/// fit is dropped: it goes over the network or is requested again.
/// </summary>
/// <remarks>
/// <see cref="Offer"/> each message, and write the result of <see cref="TryTake"/> at <see cref="NextTake"/>.
/// Allocation-free after construction.
/// </remarks>
public sealed class LineQueue
{
    /// <summary>Longest message, bytes, on any line.</summary>
    public const int MaxLength = 8192;

    private const int BitsPerByte = 10; // with start and stop bit
    private const int SecondsPerMessage = 2;
    private const int SecondsWaiting = 2;
    private const int MaxWaiting = 64;
    private const int Remembered = 32;
    private const int ShortLength = 300;

    // Suppresses retransmissions requested before the original can have arrived.
    private static readonly TimeSpan OnTheWay = TimeSpan.FromSeconds(1);

    private readonly int bytesPerSecond;
    private readonly TimeSpan statusWithin;
    private readonly byte[] status;
    private readonly byte[] request;
    private readonly byte[] taken;
    private readonly byte[] others;
    private readonly (int Length, ulong Sequence)[] waiting = new (int, ulong)[MaxWaiting];
    private readonly (ulong Sequence, MonotonicTime Until)[] left = new (ulong, MonotonicTime)[Remembered];
    private int statusLength;
    private int requestLength;
    private int othersLength;
    private int count;
    private int nextLeft;
    private ulong newestStatus;
    private MonotonicTime statusTaken;
    private MonotonicTime freeAt;

    /// <param name="statusWithin">A heartbeat takes priority once the last one is this old.</param>
    public LineQueue(int baud, TimeSpan statusWithin)
    {
        bytesPerSecond = baud / BitsPerByte;
        this.statusWithin = statusWithin;
        Longest = Math.Min(MaxLength, bytesPerSecond * SecondsPerMessage);
        status = new byte[Longest];
        request = new byte[Longest];
        taken = new byte[Longest];
        others = new byte[Math.Min(4 * MaxLength, bytesPerSecond * SecondsWaiting)];
    }

    /// <summary>The maximum message size on this line, in bytes.</summary>
    public int Longest { get; }

    /// <summary>When the next message can be sent; <c>Never</c> if the queue is empty.</summary>
    public MonotonicTime NextTake => statusLength + requestLength + count == 0 ? MonotonicTime.Never : freeAt;

    /// <summary>How long a number of bytes takes on the line.</summary>
    public TimeSpan TimeOf(int bytes) => TimeSpan.FromMicroseconds(bytes * 1_000_000L / bytesPerSecond);

    /// <param name="message">The bytes are copied.</param>
    /// <param name="sequence">0 for an unsequenced message.</param>
    /// <returns>False when there is no room for it.</returns>
    public bool Offer(ReadOnlySpan<byte> message, bool isStatus, ulong sequence, MonotonicTime now)
    {
        if (message.Length > Longest) return false;
        if (isStatus && sequence > newestStatus)
        {
            newestStatus = sequence;
            message.CopyTo(status);
            statusLength = message.Length;
            return true;
        }

        if (sequence == 0)
        {
            message.CopyTo(request);
            requestLength = message.Length;
            return true;
        }

        if (IsOnItsWay(sequence, now)) return true;
        if (count == MaxWaiting || message.Length > others.Length - othersLength) return false;
        message.CopyTo(others.AsSpan(othersLength));
        othersLength += message.Length;
        waiting[count++] = (message.Length, sequence);
        return true;
    }

    /// <param name="message">Its bytes, valid until the next call.</param>
    /// <returns>False if the line is busy or the queue is empty.</returns>
    public bool TryTake(MonotonicTime now, out ReadOnlySpan<byte> message)
    {
        message = default;
        if (now < NextTake) return false;
        var isStatus = statusLength > 0 && (count == 0 || now - statusTaken >= statusWithin);
        var (next, offset) = FindNext();
        var (length, sequence) =
            isStatus ? (statusLength, newestStatus) : count > 0 ? waiting[next] : (requestLength, 0);
        if (sequence == 0)
        {
            request.AsSpan(0, length).CopyTo(taken);
            requestLength = 0;
        }
        else if (isStatus)
        {
            status.AsSpan(0, length).CopyTo(taken);
            statusLength = 0;
            statusTaken = now;
        }
        else
        {
            others.AsSpan(offset, length).CopyTo(taken);
            others.AsSpan((offset + length)..othersLength).CopyTo(others.AsSpan(offset));
            waiting.AsSpan((next + 1)..count).CopyTo(waiting.AsSpan(next));
            (othersLength, count) = (othersLength - length, count - 1);
        }

        freeAt = now + TimeOf(length);
        left[nextLeft++ % Remembered] = (sequence, freeAt + OnTheWay);
        message = taken.AsSpan(0, length);
        return true;
    }

    // Short messages, such as those of a view, would time out behind the reports, and their repeats fill the line.
    private (int Index, int Offset) FindNext()
    {
        for (var (index, offset) = (0, 0); index < count; offset += waiting[index++].Length)
        {
            if (waiting[index].Length <= ShortLength) return (index, offset);
        }

        return (0, 0);
    }

    private bool IsOnItsWay(ulong sequence, MonotonicTime now)
    {
        foreach (var (_, one) in waiting.AsSpan(0, count))
            if (one == sequence) return true;
        foreach (var (one, until) in left)
            if (one == sequence && now < until) return true;
        return false;
    }
}
