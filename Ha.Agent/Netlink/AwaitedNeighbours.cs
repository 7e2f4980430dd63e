namespace Ha.Agent.Netlink;

/// <summary>
/// Asks for the hosts that the kernel looks for on a link that works again. By itself it repeats a question once a
/// second, so after a dark switch HAProxy would wait that long for the servers behind it.
/// </summary>
/// <remarks>
/// Belongs to one thread, which tells it of each change of a link and calls <see cref="Advance"/> when
/// <see cref="Next"/> has come.
/// </remarks>
internal sealed class AwaitedNeighbours(RouteSocket routes, FrameSocket frames)
{
    /// <summary>How many hosts are asked for together.</summary>
    public const int MaxCount = 64;

    // After the first question: a switch may not yet forward when it gives the carrier.
    private static readonly TimeSpan[] Pauses =
        [TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(300)];

    // Those that work.
    private readonly Dictionary<int, Link> links = [];

    /// <summary>When somebody is to be asked for.</summary>
    public MonotonicTime Next
    {
        get
        {
            var next = MonotonicTime.Never;
            foreach (var link in links.Values) next = MonotonicTime.Min(next, link.AskAt);
            return next;
        }
    }

    /// <summary>The kernel says how a link is.</summary>
    public void Heard(in NetworkChange change, MonotonicTime now)
    {
        if (change.Link is not { IsLoopback: false } link) return;
        var works = change.Kind == NetworkChangeKind.Link && link is { IsUp: true, HasCarrier: true };
        if (!works) links.Remove(link.Index);
        else if (!links.ContainsKey(link.Index)) links[link.Index] = new Link { AskAt = now };
    }

    /// <summary>Asks where it is due.</summary>
    /// <exception cref="NetlinkException">The kernel did not answer; it is tried again.</exception>
    public void Advance(MonotonicTime now)
    {
        foreach (var (index, link) in links)
        {
            if (link.AskAt > now) continue;
            link.AskAt = link.Asked < Pauses.Length ? now + Pauses[link.Asked++] : MonotonicTime.Never;
            Ask(index);
        }
    }

    private void Ask(int index)
    {
        if (routes.FindInterface(index) is not { HardwareAddress.IsEmpty: false } link) return;
        foreach (var address in routes.ListAwaitedNeighbours(index).Take(MaxCount))
        {
            // What cannot be sent is asked by the kernel a little later.
            if (routes.FindNextHop(address, index) is { } hop)
                _ = frames.Send(index, NeighbourFrames.Question(link.HardwareAddress.Span, hop.Source, address));
        }
    }

    private sealed class Link
    {
        public MonotonicTime AskAt { get; set; }

        public int Asked { get; set; }
    }
}
