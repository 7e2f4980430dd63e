namespace Ha.Core.Configuration.Setup;

/// <summary>The default timers of a new cluster.</summary>
public static class SetupTimers
{
    /// <summary>The lease of a virtual IP in seconds: the shortest that the kernel supports.</summary>
    public const int Lease = 1;

    public static readonly TimeSpan Keepalive = TimeSpan.FromMilliseconds(500);

    /// <summary>The shortest that is at least the lease and one second (docs/concepts/virtual-ips.md).</summary>
    public static readonly TimeSpan Deadtime = TimeSpan.FromSeconds(Lease + 1);

    public static readonly TimeSpan Initdead = TimeSpan.FromSeconds(12);
}
