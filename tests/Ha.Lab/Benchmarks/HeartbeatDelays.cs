using Ha.Lab.Watching;

namespace Ha.Lab.Benchmarks;

/// <summary>How late heartbeats leave, by the kernel's time stamps on the wire.</summary>
internal static class HeartbeatDelays
{
    private const double IntervalMs = 100;

    /// <summary>How much longer than the interval each gap between two heartbeats of a node was.</summary>
    internal static Measured Lateness(IReadOnlyList<Frame> frames, string address, long from, long to,
        double intervalMs = IntervalMs)
    {
        var source = System.Net.IPAddress.Parse(address).GetAddressBytes();
        var sent = frames.Where(f => f.At > from && f.At < to && f.Bytes.AsSpan(26, 4).SequenceEqual(source))
            .Select(f => f.At).ToList();
        return new Measured("lateness", address, [.. sent.Zip(sent.Skip(1)).Select(pair =>
            (double?)Math.Max(0, LabClock.Milliseconds(pair.First, pair.Second) - intervalMs))]);
    }

    internal static bool IsStatus(Frame frame) => frame.UdpPayload(694).Span.IndexOf("t=status"u8) >= 0;
}
