using Ha.Agent.Interop;
using Ha.Agent.Loop;

namespace Ha.Agent.Vips;

/// <summary>
/// Addresses that outlive this agent must not end with their leases: in maintenance, and during a planned restart.
/// </summary>
internal sealed partial class VirtualIpKeeper
{
    private volatile bool leaving;
    private LeaseExtension? extension;

    /// <summary>Renews each lease once for longer, and waits until that is done.</summary>
    /// <param name="extra">The additional lifetime.</param>
    /// <param name="hold">How long no usual renewal shortens it again.</param>
    public void ExtendLeases(TimeSpan extra, TimeSpan hold)
    {
        var request = new LeaseExtension(extra, LoopClocks.Monotonic + hold);
        Volatile.Write(ref extension, request);
        LoopCalls.Signal(wake);
        SpinWait.SpinUntil(() => !ReferenceEquals(Volatile.Read(ref extension), request), hold);
    }

    /// <summary>Ends; the addresses that are held now stay on this host until somebody takes them away.</summary>
    public void LeaveHeld()
    {
        leaving = true;
        Dispose();
    }

    // On the keeper's own thread, as its last work.
    private void MakePermanent()
    {
        foreach (var vip in managed)
        {
            lock (vip.Gate)
            {
                if (vip is not { Phase: AddressPhase.Held, Renewal: not null, Lost: null, AwayFor: null }) continue;
                vip.Renewal = routes.BuildRenewal(vip.Claim! with { LeaseSeconds = 0 });
                var errno = routes.Renew(vip.Renewal);
                if (errno != Errno.None)
                    Console.Error.WriteLine($"{vip.Settings.Address} will expire with its lease: {Errno.Text(errno)}");
            }
        }
    }

    private void ExtendLeasesIfRequested(MonotonicTime now)
    {
        if (Volatile.Read(ref extension) is not { } request) return;
        foreach (var vip in now < request.Until && outlets.MayClaim() ? managed : [])
        {
            lock (vip.Gate)
            {
                if (vip is not { Phase: AddressPhase.Held, Renewal: not null, Lost: null, AwayFor: null }) continue;
                var longer = vip.Claim! with { LeaseSeconds = (uint)(vip.Lease + request.Extra).TotalSeconds };
                if (routes.Renew(routes.BuildRenewal(longer)) != Errno.None) continue;
                vip.Renewed(request.Until);
                vip.NextRenewal = request.Until;
            }
        }

        Interlocked.CompareExchange(ref extension, null, request);
    }

    private sealed record LeaseExtension(TimeSpan Extra, MonotonicTime Until);
}
