namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// <c>auto_failback legacy</c>, Heartbeat's default (docs/internals/wire-format.md): nodes do not report their groups.
/// A joining node requests each of its own by name, and starts them once the peer has released them.
/// </summary>
internal sealed partial class ResourceSharing
{
    private const int MaxRequested = 1_000;

    private readonly NamedGroups named = new();

    public bool IsByName { get; init; }

    /// <summary>
    /// Another host has this node's VIPs: Heartbeat declared this node dead, and keeps all groups until they are
    /// requested.
    /// </summary>
    public void Contest()
    {
        if (!IsByName || phase == Phase.Leaving) return;
        Hold(HeldSets.None, HeldSets.All);
        phase = Phase.Querying;
        named.Awaited.AddRange(seen.OwnGroups);
        nextRequest = seen.Now + RequestInterval;
    }

    private void BeginGenerationByName()
    {
        named.Begin(seen.OwnGroups, seen.TheirGroups);
        named.NextGrant = seen.Now + MaxWait;
        // The peer may still run groups from an earlier generation, and releases them on request.
        if (!seen.Complete.HasFlag(HeldSets.Local)) phase = Phase.Querying;
    }

    private void AdvanceByName()
    {
        if (!wasActive && seen.PeerIsActive) named.NextGrant = seen.Now + MaxWait;
        wasActive = seen.PeerIsActive;
        if (phase == Phase.Querying && seen.PeerIsActive && seen.MayTake) RequestByName();
        var isAlone = !seen.PeerIsActive && seen.Now - waitsSince >= MaxWait;
        if (phase == Phase.Querying && (named.Awaited.Count == 0 || isAlone))
        {
            Hold(Ours, Ours.HasFlag(HeldSets.Foreign) ? HeldSets.None : HeldSets.Foreign);
            Settle();
        }

        if (MayGrantUnasked)
        {
            named.Requested.AddRange(named.Ungranted);
            Hold(Ours & ~HeldSets.Foreign, Theirs);
        }

        if (named.Requested.Count == 0 || (seen.Running & HeldSets.Foreign) != HeldSets.None) return;
        foreach (var group in named.Requested) Send(new(ResourceMessageKind.Grants, HeldSets.None) { Group = group });
        named.GrantRequested();
        Hold(Ours, Theirs | HeldSets.Foreign);
    }

    // The request may never arrive: Heartbeat sends it once, and not at all for groups it already runs.
    private bool MayGrantUnasked =>
        named.Ungranted.Count > 0 && seen is { PeerIsActive: true, MayTake: true } && seen.Now >= named.NextGrant;

    // Repeated, because Heartbeat ignores requests until it is ready. If it has released a group, it confirms again.
    private void RequestByName()
    {
        if (seen.Now < nextRequest) return;
        nextRequest = seen.Now + MaxWait;
        foreach (var group in seen.OwnGroups)
        {
            if (named.Awaited.Contains(group)) Send(new(ResourceMessageKind.Requests, HeldSets.None) { Group = group });
        }
    }

    private void ReceiveByName(in ResourceMessage message)
    {
        if (message.Kind == ResourceMessageKind.Grants)
        {
            named.Awaited.Remove(message.Group);
        }
        else if (message.Kind == ResourceMessageKind.Requests && named.Requested.Count < MaxRequested)
        {
            // The peer's groups are requested one by one, but released together.
            named.Requested.Add(message.Group);
            Hold(Ours & ~HeldSets.Foreign, Theirs);
        }
    }
}
