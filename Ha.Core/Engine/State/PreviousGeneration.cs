namespace Ha.Core.Engine.State;

/// <summary>What is left of a peer's life that is over: how it ended, and what it ran.</summary>
internal sealed class PreviousGeneration
{
    /// <summary>Its last report, until the peer is heard again; null when there was none.</summary>
    public NodeReport? Report { get; set; }

    /// <summary>
    /// A moment at which a life that has said good-bye still ran: the next one began later. Sent by us and echoed then.
    /// </summary>
    public MonotonicTime LeftSince { get; set; } = MonotonicTime.LongAgo;

    /// <summary>Its good-bye was read after a pause of this node, so nothing tells how old it is.</summary>
    public bool LeftUnseen { get; set; }

    /// <summary>
    /// Since when its packets come in while the peer is gone; null when none have. It may be a machine that was set
    /// back, and will prove that it lives.
    /// </summary>
    public MonotonicTime? UnprovenSince { get; set; }
}
