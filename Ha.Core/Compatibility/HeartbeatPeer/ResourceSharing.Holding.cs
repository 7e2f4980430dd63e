namespace Ha.Core.Compatibility.HeartbeatPeer;

// Handles the peer's resource reports, and groups that neither node runs.
internal sealed partial class ResourceSharing
{
    private void ReceiveResourceReport(in ResourceMessage message)
    {
        // A retransmitted report is older than the known state.
        if (message.Sequence < reported.NewestFull) return;
        if (message.IsFull) reported.NewestFull = message.Sequence;
        reported.HasSpoken = true;
        if (message.IsShutdown)
        {
            // The peer owns its groups until it reports that all have stopped.
            reported.IsLeaving = true;
            reported.IsStable = false;
            EndExchange(HandoverMessages.HandoverPeerStopping(peer));
            return;
        }

        var sets = message.Sets.FromTheOtherSide();
        var theirs = message.IsFull || sets == HeldSets.None ? sets : Theirs | sets;
        if ((Ours & theirs) != HeldSets.None)
            Warn(HandoverMessages.HandoverConflict(peer, Describe(Ours & theirs)));
        Hold(Ours & ~theirs, theirs);
        if (message.IsStable is not { } stable) return;
        var turns = stable && !reported.IsStable;
        reported.IsStable = stable;
        reported.IsLeaving = false;
        if (stable) OnPeerStable();
        // The peer has just started too, and waits for this report before it acquires its own groups.
        if (turns || (!stable && phase == Phase.Querying)) Send(Statement);
    }

    // A stable Heartbeat takes nothing more by itself, not even its own groups.
    private void TakeUnownedGroups()
    {
        var missing = HeldSets.All & ~(Ours | Theirs);
        if (!IsAtRest || !seen.PeerIsActive || !seen.MayTake || missing == HeldSets.None)
        {
            missedSince = null;
            return;
        }

        missedSince ??= seen.Now;
        if (seen.Now - missedSince < takeoverDelay) return;
        Warn(HandoverMessages.HandoverOfUnheldGroups(Describe(missing)));
        isToFailBack |= missing.HasFlag(HeldSets.Foreign);
        Hold(Ours | missing, Theirs);
        Send(Statement);
    }

    // Heartbeat claims groups that it only intended to start. It never rechecks, but does start groups handed to it.
    private void HandOverUnservedGroups()
    {
        var idle = seen.Unserved & Theirs;
        if (!MayDecide || !seen.PeerIsActive || !seen.MayTake || idle == HeldSets.None)
        {
            unserved = null;
            return;
        }

        unserved ??= new Unserved(seen.Now + MaxWait, MaxWait);
        if (seen.Now < unserved.GiveAt || !(IsByName || IsAtRest)) return;
        unserved = new Unserved(seen.Now + (2 * unserved.Pause), 2 * unserved.Pause);
        Warn(HandoverMessages.HandoverOfUnservedGroups(peer, Describe(idle)));
        if (!IsByName) Give(idle, operation: null);
        else if (idle.HasFlag(HeldSets.Foreign)) named.Requested.AddRange(seen.TheirGroups);
    }

    private sealed record Unserved(MonotonicTime GiveAt, TimeSpan Pause);
}
