namespace Ha.Agent.Linux.Netlink;

/// <summary>The purpose of a frame. Its value is the part of the limit that it may fill, in ninths.</summary>
internal enum ArpPriority
{
    /// <summary>It only hastens what the kernel does anyway.</summary>
    Background = 3,
    Repeat = 5,
    Probe = 7,

    /// <summary>Clients wait for it.</summary>
    Urgent = ArpBudget.PerAddress,
}

/// <summary>
/// Limits the ARP frames that the agent sends in any one second. A switch with ARP inspection disables a port that
/// exceeds its rate, by default 15. Thread-safe.
/// </summary>
internal sealed class ArpBudget
{
    /// <summary>The default limit for each virtual IP. It leaves room for the kernel's own frames.</summary>
    public const int PerAddress = 9;

    /// <summary>A frame that must not be lost is offered again after this time.</summary>
    public static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>A little more than a second, because frames do not travel at a constant speed.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromMilliseconds(1020);

    // After a boot, the kernel resolves all its neighbours at once, and needs more room.
    private const int StartReserve = 1;
    private static readonly TimeSpan StartPhase = TimeSpan.FromSeconds(3);

    private readonly Lock gate = new();
    private readonly Queue<TimeSpan> sent = new(PerAddress);
    private TimeSpan? startedAt;

    public int Limit { get; set; } = PerAddress;

    /// <summary>A peer that returns resolves all addresses of this node, and the kernel needs room to reply.</summary>
    public void NotePeerReturn(TimeSpan now)
    {
        lock (gate) startedAt = now;
    }

    public bool TryTake(ArpPriority priority, TimeSpan now)
    {
        lock (gate)
        {
            while (sent.TryPeek(out var oldest) && now - oldest >= Window) sent.Dequeue();
            var share = now - (startedAt ??= now) >= StartPhase ? (int)priority
                : priority == ArpPriority.Background ? 0 : (int)priority - StartReserve;
            if (sent.Count >= Limit * share / PerAddress) return false;
            sent.Enqueue(now);
            return true;
        }
    }
}
