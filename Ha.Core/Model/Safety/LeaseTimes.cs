namespace Ha.Core.Model.Safety;

/// <summary>The timers of the lease by majority (docs/internals/partition-handling.md#lease-by-majority).</summary>
/// <remarks>
/// A gate is open for at most <see cref="Interval"/> + <see cref="Gate"/> after its request was sent. A voter's
/// <see cref="Promise"/> begins later and lasts longer, by more than a tick of the kernel's clock.
/// </remarks>
/// <param name="Delay">The option <c>earlyTakeover</c>.</param>
public readonly record struct LeaseTimes(TimeSpan Delay)
{
    /// <summary>Voters cannot respond reliably within the intervals of a shorter delay.</summary>
    public static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(300);

    /// <summary>The time between two requests, and the longest that a vote may take.</summary>
    public TimeSpan Interval => Delay / 6;

    /// <summary>How long a majority opens the gate.</summary>
    public TimeSpan Gate => Interval * 4;

    /// <summary>How long a voter refuses every other node.</summary>
    public TimeSpan Promise => Delay * 9 / 10;
}
