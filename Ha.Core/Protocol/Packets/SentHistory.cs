namespace Ha.Core.Protocol.Packets;

/// <summary>The response to a retransmit request (docs/internals/wire-format.md).</summary>
public enum RetransmitDecision
{
    /// <summary>Send it again, unchanged, over all media.</summary>
    Send,

    /// <summary>It was sent again a moment ago: do nothing.</summary>
    TooSoon,

    /// <summary>It is no longer kept: refuse with <c>seqno too low</c>.</summary>
    TooLow,

    /// <summary>It was never sent: refuse with <c>seqno not found</c>.</summary>
    NotFound,

    /// <summary>Higher than anything sent: do nothing.</summary>
    TooHigh,
}

/// <summary>
/// Keeps the most recent sequenced datagrams for retransmission, and tracks each peer's acknowledgements. Limited to
/// 500 messages and 4 MiB; the oldest are dropped first.
/// </summary>
public sealed class SentHistory
{
    public const int Capacity = 500;

    public const int MaxBytes = 4 * 1024 * 1024;

    /// <summary>The rest of a larger request is ignored.</summary>
    public const int MaxMessagesPerRequest = 50;

    private const int BufferUnit = 128;
    private const int WastefulFactor = 8;
    private static readonly TimeSpan Spacing = TimeSpan.FromMilliseconds(240);

    private readonly Entry[] entries = new Entry[Capacity];
    private int bytes;

    /// <summary>Number of the newest message; 0 when there is none.</summary>
    public ulong Highest { get; private set; }

    /// <summary>Number of the oldest message that is kept; 0 when there is none.</summary>
    public ulong Lowest { get; private set; }

    /// <param name="sequence">Its sequence number, greater than all before.</param>
    /// <param name="datagram">Its bytes, at most <see cref="MessageDecoder.MaxDatagramLength"/>.</param>
    /// <exception cref="ArgumentException">The number does not grow or the datagram is too long.</exception>
    public void Record(ulong sequence, ReadOnlySpan<byte> datagram)
    {
        if (sequence <= Highest)
            throw new ArgumentException($"sequence number {sequence} is not greater than {Highest}", nameof(sequence));
        if (datagram.Length > MessageDecoder.MaxDatagramLength)
            throw new ArgumentException($"a datagram of {datagram.Length} bytes cannot be sent", nameof(datagram));
        Highest = sequence;
        var oldest = sequence < Capacity ? 1 : sequence - Capacity + 1;
        Lowest = Lowest == 0 ? sequence : Math.Max(Lowest, oldest);

        ref var entry = ref entries[sequence % Capacity];
        var buffer = entry.Buffer ?? [];
        if (buffer.Length < datagram.Length || buffer.Length > WastefulFactor * (datagram.Length + BufferUnit))
        {
            bytes -= buffer.Length;
            buffer = new byte[(datagram.Length + BufferUnit - 1) / BufferUnit * BufferUnit];
            bytes += buffer.Length;
        }

        datagram.CopyTo(buffer);
        entry = new() { Sequence = sequence, Buffer = buffer, Length = datagram.Length };
        while (bytes > MaxBytes) DropOldest();
    }

    /// <summary>Finds a requested message and records its retransmission.</summary>
    /// <param name="datagram">Set if the result is Send; valid until the message is evicted.</param>
    public RetransmitDecision Find(ulong sequence, MonotonicTime now, out ReadOnlyMemory<byte> datagram)
    {
        datagram = default;
        if (sequence > Highest) return RetransmitDecision.TooHigh;
        if (sequence < Lowest) return RetransmitDecision.TooLow;
        ref var entry = ref entries[sequence % Capacity];
        if (sequence == 0 || entry.Sequence != sequence) return RetransmitDecision.NotFound;
        if (entry.SentAgain is { } before && now < before + Spacing) return RetransmitDecision.TooSoon;
        entry.SentAgain = now;
        entry.Repeats++;
        datagram = entry.Buffer.AsMemory(0, entry.Length);
        return RetransmitDecision.Send;
    }

    /// <summary>How often a message was sent again; 0 when it is not kept.</summary>
    public int RepeatsOf(ulong sequence) =>
        entries[sequence % Capacity] is var entry && entry.Sequence == sequence ? entry.Repeats : 0;

    // Never the newest: one datagram is far smaller than the limit. A slot whose number was skipped may still hold the
    // buffer of an older message, which goes as well.
    private void DropOldest()
    {
        ref var entry = ref entries[Lowest++ % Capacity];
        bytes -= entry.Buffer?.Length ?? 0;
        entry = default;
    }

    private record struct Entry
    {
        public ulong Sequence { get; init; }

        public byte[]? Buffer { get; init; }

        public int Length { get; init; }

        public MonotonicTime? SentAgain { get; set; }

        public int Repeats { get; set; }
    }
}
