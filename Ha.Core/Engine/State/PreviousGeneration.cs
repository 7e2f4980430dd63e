namespace Ha.Core.Engine.State;

/// <summary>How a peer's previous generation ended, and what it ran.</summary>
internal sealed class PreviousGeneration
{
    /// <summary>Its last report, if any.</summary>
    public NodeReport? Report { get; set; }

    /// <summary>The last echo of a generation that has left. Its successor started later.</summary>
    public MonotonicTime LeftSince { get; set; } = MonotonicTime.LongAgo;

    /// <summary>Its leave message was read after a stall, so its age is unknown.</summary>
    public bool LeftUnseen { get; set; }

    /// <summary>
    /// Since when an older generation has been sending. It may be a machine restored from a snapshot.
    /// </summary>
    public MonotonicTime? UnprovenSince { get; set; }
}
