using Ha.Core.Engine.Executor;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Records whether this node serves clients while it has no contact with a peer. When the partition heals, the
/// coordinator compares the records of both owners of a group (<c>SplitOwners</c>).
/// </summary>
/// <remarks>A record does not change after the partition, so that every plan chooses the same owner.</remarks>
internal sealed class SplitEvidence(EngineStep step, NodeTable nodes, LocalResourceSet local)
{
    // An interval with traffic loses half its weight in about 20 intervals. So the node with the recent clients wins,
    // and the few packets that reach the other one while the partition heals do not.
    private const int IntervalWeight = 1000;
    private const int DecayDivisor = 30;

    // Long enough for the slowest stop of the surplus owner.
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    // Peers that were lost and have not rejoined.
    private ulong apart;
    private bool isSplit;
    private bool wasCutOff;
    private bool isEvicted;
    private MonotonicTime expiresAt = MonotonicTime.Never;

    /// <param name="isCutOff">Whether this node has no carrier, or reaches no ping node or neighbour.</param>
    public void Advance(bool isCutOff)
    {
        var before = apart;
        isSplit = false;
        isEvicted &= nodes.ViewId == ViewId.None;
        foreach (var peer in nodes.Peers)
        {
            var isLost = peer.State is NodeState.Dead or NodeState.HalfConnected;
            isSplit |= isLost;
            // A node that cannot send can learn of its eviction before it notices the missing echo.
            isCutOff |= isEvicted && peer is { State: NodeState.HalfConnected, IsDeaf: false };
            if (isLost) apart |= NodeTable.Bit(peer.Index);
            else if (peer.State != NodeState.Joining) apart &= ~NodeTable.Bit(peer.Index);
        }

        if ((apart & ~before) != 0 || step.At >= expiresAt) Clear();
        else if (apart == 0 && before != 0) expiresAt = step.At + Retention;
        // Of three or more nodes, the one that has lost all others is the isolated one.
        isCutOff |= nodes.Peers.Length > 1 && ulong.PopCount(apart) == (ulong)nodes.Peers.Length;
        if (!isSplit || !isCutOff || wasCutOff) return;
        wasCutOff = true;
        local.NoteCutOff();
    }

    /// <summary>An interval has ended. The report of the next view carries the result.</summary>
    public void Note(ClientTrafficSeen seen)
    {
        if (isSplit) local.NoteTraffic(seen.Resources, IntervalWeight, DecayDivisor);
    }

    /// <summary>A peer has gone on without this node, which never missed it: this node is the one that returns.
    /// </summary>
    public void NoteEviction()
    {
        if (apart == 0)
        {
            Clear();
            expiresAt = step.At + Retention;
        }

        isEvicted = true;
        local.NoteCutOff();
    }

    private void Clear()
    {
        (wasCutOff, expiresAt) = (false, MonotonicTime.Never);
        if (local.ForgetSplit()) step.RequestReport();
    }
}
