using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Debounces the busy state of an HAProxy: it begins after two consecutive busy probes, and ends after a quiet period.
/// Belongs to one thread; others may read <see cref="IsOpen"/>.
/// </summary>
internal sealed class BusyTracker
{
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(5);

    private MonotonicTime began, last;
    private bool wasBusy;

    public bool IsOpen { get; private set; }

    /// <summary>The length of the current or last busy period.</summary>
    public TimeSpan Duration => last - began;

    /// <summary>Takes the result of a probe, and returns whether a busy period has begun or ended.</summary>
    public bool Update(bool isBusy, MonotonicTime now)
    {
        var isSecond = wasBusy;
        wasBusy = isBusy;
        if (!isBusy) return now - last >= QuietPeriod && End();
        last = now;
        if (IsOpen || !isSecond) return false;
        (IsOpen, began) = (true, now);
        return true;
    }

    /// <summary>Ends the busy period, and returns whether there was one.</summary>
    public bool End()
    {
        var wasOpen = IsOpen;
        IsOpen = false;
        return wasOpen;
    }
}
