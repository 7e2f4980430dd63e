namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Extracts messages, from a <c>&gt;&gt;&gt;</c> line to the next <c>&lt;&lt;&lt;</c>, from serial input. Other bytes
/// are skipped and counted. Allocation-free after construction.
/// </summary>
/// <remarks>Write to <see cref="Free"/>, pass the count to <see cref="Filled"/>, then take all messages.</remarks>
public sealed class LineReader
{
    private const int Capacity = 32 * 1024;

    // Bytes kept when a full buffer is discarded, because they may begin a message.
    private const int Kept = 8;

    private readonly byte[] buffer = new byte[Capacity];
    private int begin;
    private int end;
    private int searched;

    /// <summary>Never empty.</summary>
    public Span<byte> Free => buffer.AsSpan(end);

    /// <summary>Bytes that have come in since the last message.</summary>
    public int Strange { get; private set; }

    /// <summary>How many of those bytes are not text.</summary>
    public int Unreadable { get; private set; }

    /// <summary>Whether they look like those of a login console.</summary>
    public bool HasPrompt => buffer.AsSpan(begin, end - begin).IndexOf("ogin:"u8) >= 0
        || buffer.AsSpan(begin, end - begin).IndexOf("assword:"u8) >= 0;

    public void Filled(int count)
    {
        foreach (var one in buffer.AsSpan(end, count))
            if (one is (< 0x20 and not ((byte)'\n' or (byte)'\r' or (byte)'\t' or 0x1B)) or >= 0x7F) Unreadable++;
        Strange += count;
        end += count;
    }

    /// <param name="message">Includes both markers; valid until the next call of any method.</param>
    public bool TryTake(out ReadOnlySpan<byte> message)
    {
        while (TryFind(ClassicForm.End, searched, out var last))
        {
            searched = last + ClassicForm.End.Length;
            if (last == begin || buffer[last - 1] != (byte)'\n' || !TryFindStart(last, out var first)) continue;
            message = buffer.AsSpan(first, searched - first);
            begin = searched;
            Strange = end - begin;
            Unreadable = 0;
            return true;
        }

        searched = Math.Max(begin, end - ClassicForm.End.Length);
        MakeRoom();
        message = default;
        return false;
    }

    /// <summary>Call after reopening the line, because new input does not continue the old.</summary>
    public void Clear() => begin = end = searched = Strange = Unreadable = 0;

    // Uses the last start marker, in case the previous message was truncated.
    private bool TryFindStart(int before, out int first)
    {
        first = before;
        while ((first = buffer.AsSpan(begin, first - begin).LastIndexOf(ClassicForm.Start)) >= 0)
        {
            first += begin;
            if (first == begin || buffer[first - 1] == (byte)'\n') return true;
        }

        return false;
    }

    private bool TryFind(ReadOnlySpan<byte> mark, int from, out int at)
    {
        at = buffer.AsSpan(from, end - from).IndexOf(mark);
        at += from;
        return at >= from;
    }

    private void MakeRoom()
    {
        if (end == Capacity && begin == 0) begin = searched = end - Kept;
        if (begin == 0) return;
        buffer.AsSpan(begin, end - begin).CopyTo(buffer);
        (begin, end, searched) = (0, end - begin, searched - begin);
    }
}
