using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Solicits the kernel's unresolved neighbours when a link recovers. The kernel retries only once a second, so after a
/// switch outage HAProxy would wait that long for its servers.
/// </summary>
/// <remarks>
/// Single-threaded. The owner passes in link changes and calls <see cref="Advance"/> at <see cref="Next"/>.
/// </remarks>
internal sealed class UnresolvedNeighbours(RouteSocket routes, FrameSocket frames)
{
    public const int MaxCount = 64;

    // Retry delays: a switch may raise the carrier before it forwards frames.
    private static readonly TimeSpan[] RetryDelays =
        [TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(300)];

    // Working links only.
    private readonly Dictionary<int, Link> links = [];

    /// <summary>When the next solicitation is due.</summary>
    public MonotonicTime Next
    {
        get
        {
            var next = MonotonicTime.Never;
            foreach (var link in links.Values) next = MonotonicTime.Min(next, link.NextRequestAt);
            return next;
        }
    }

    public void OnLinkChanged(NetworkInterface link, MonotonicTime now)
    {
        if (link is not { IsUp: true, HasCarrier: true, IsLoopback: false }) links.Remove(link.Index);
        else if (!links.ContainsKey(link.Index)) links[link.Index] = new Link { NextRequestAt = now };
    }

    /// <exception cref="NetlinkException">The kernel did not respond; a later call retries.</exception>
    public void Advance(MonotonicTime now)
    {
        foreach (var (index, link) in links)
        {
            if (link.NextRequestAt > now) continue;
            link.NextRequestAt = link.Requests < RetryDelays.Length ? now + RetryDelays[link.Requests++]
                : MonotonicTime.Never;
            Solicit(index);
        }
    }

    private void Solicit(int index)
    {
        if (routes.FindInterface(index) is not { HardwareAddress.IsEmpty: false } link) return;
        foreach (var address in routes.ListUnresolvedNeighbours(index).Take(MaxCount))
        {
            // If the send fails, the kernel's own retry follows shortly.
            if (routes.FindNextHop(address, index) is not { } hop) continue;
            _ = frames.Send(index, NeighbourFrames.AddressQuery(link.HardwareAddress.Span, hop.Source, address),
                ArpPriority.Repeat);
        }
    }

    private sealed class Link
    {
        public MonotonicTime NextRequestAt { get; set; }

        public int Requests { get; set; }
    }
}
