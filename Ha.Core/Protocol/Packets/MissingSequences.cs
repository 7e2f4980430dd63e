namespace Ha.Core.Protocol.Packets;

/// <summary>A peer's missing sequence numbers, ascending, each with the time of its next request.</summary>
internal sealed class MissingSequences
{
    /// <summary>Heartbeat's limit.</summary>
    public const int Capacity = 250;

    // After this many requests the interval backs off exponentially, up to a factor of 32.
    private const int RequestsBeforeBackoff = 4;
    private const int MaxDoublings = 5;

    private readonly ulong[] sequences = new ulong[Capacity];
    private readonly byte[] requests = new byte[Capacity];
    private readonly MonotonicTime[] requestAt = new MonotonicTime[Capacity];

    public int Count { get; private set; }

    public MonotonicTime NextRequest { get; private set; } = MonotonicTime.Never;

    /// <summary>Adds a number greater than all others. There must be room.</summary>
    public void Add(ulong sequence, MonotonicTime firstRequest)
    {
        sequences[Count] = sequence;
        requests[Count] = 0;
        requestAt[Count++] = firstRequest;
        NextRequest = MonotonicTime.Min(NextRequest, firstRequest);
    }

    public bool Remove(ulong sequence)
    {
        var index = Array.BinarySearch(sequences, 0, Count, sequence);
        if (index < 0) return false;
        RemoveRange(index, 1);
        return true;
    }

    public void RemoveBelow(ulong sequence)
    {
        var count = 0;
        while (count < Count && sequences[count] < sequence) count++;
        if (count > 0) RemoveRange(0, count);
    }

    public void Clear()
    {
        Count = 0;
        NextRequest = MonotonicTime.Never;
    }

    /// <summary>
    /// Takes the most overdue number and reschedules it for <paramref name="again"/>. Repeated requests back off, so
    /// that a message that cannot get through does not flood the path.
    /// </summary>
    public bool TryTakeDue(MonotonicTime now, MonotonicTime again, out ulong sequence)
    {
        sequence = 0;
        if (now < NextRequest) return false;
        var index = 0;
        while (requestAt[index] != NextRequest) index++;
        sequence = sequences[index];
        var doublings = Math.Clamp(requests[index] - RequestsBeforeBackoff, 0, MaxDoublings);
        requestAt[index] = now + ((again - now) * (1 << doublings));
        if (requests[index] < byte.MaxValue) requests[index]++;
        FindNextRequest();
        return true;
    }

    private void RemoveRange(int index, int count)
    {
        Array.Copy(sequences, index + count, sequences, index, Count - index - count);
        Array.Copy(requestAt, index + count, requestAt, index, Count - index - count);
        Array.Copy(requests, index + count, requests, index, Count - index - count);
        Count -= count;
        FindNextRequest();
    }

    private void FindNextRequest()
    {
        NextRequest = MonotonicTime.Never;
        foreach (var time in requestAt.AsSpan(0, Count)) NextRequest = MonotonicTime.Min(NextRequest, time);
    }
}
