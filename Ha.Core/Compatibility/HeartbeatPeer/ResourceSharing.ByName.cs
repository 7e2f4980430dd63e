namespace Ha.Core.Compatibility.HeartbeatPeer;

/// <summary>
/// <c>auto_failback legacy</c>, the default of Heartbeat (docs/wire-format.md): nobody says what it holds. Whoever
/// joins asks for each of its own groups by name, and takes them when the other has given them up.
/// </summary>
internal sealed partial class ResourceSharing
{
    private const int MaxRequested = 1_000;

    private readonly NamedGroups named = new();

    /// <summary>Whether both nodes ask by name.</summary>
    public bool IsByName { get; init; }

    /// <summary>
    /// Another host has addresses of this node: the Heartbeat held it for dead, and keeps all until it is asked.
    /// </summary>
    public void Contest()
    {
        if (!IsByName || phase == Phase.Leaving) return;
        Hold(HeldSets.None, HeldSets.All);
        phase = Phase.Asking;
        named.Awaited.UnionWith(seen.OwnGroups);
        nextQuestion = seen.Now + QuestionPause;
    }

    private void BeginLifeByName()
    {
        named.Begin(seen.OwnGroups, seen.TheirGroups);
        named.NextGrant = seen.Now + MaxWait;
        // Its machine may have kept what an earlier life ran: it gives that up when it is asked.
        if (!seen.Complete.HasFlag(HeldSets.Local)) phase = Phase.Asking;
    }

    private void AdvanceByName()
    {
        if (!wasActive && seen.PeerIsActive) named.NextGrant = seen.Now + MaxWait;
        wasActive = seen.PeerIsActive;
        if (phase == Phase.Asking && seen.PeerIsActive && seen.MayTake) AskByName();
        var isAlone = !seen.PeerIsActive && seen.Now - waitsSince >= MaxWait;
        if (phase == Phase.Asking && (named.Awaited.Count == 0 || isAlone))
        {
            Hold(Ours, Ours.HasFlag(HeldSets.Foreign) ? HeldSets.None : HeldSets.Foreign);
            Settle();
        }

        if (MayGrantUnasked)
        {
            named.Requested.UnionWith(named.Ungranted);
            Hold(Ours & ~HeldSets.Foreign, Theirs);
        }

        if (named.Requested.Count == 0 || (seen.Running & HeldSets.Foreign) != HeldSets.None) return;
        foreach (var group in named.Requested) Say(new(ResourceMessageKind.Grants, HeldSets.None) { Group = group });
        named.GrantRequested();
        Hold(Ours, Theirs | HeldSets.Foreign);
    }

    // A Heartbeat asks once, and not at all for what its machine runs already: its question may have been lost.
    private bool MayGrantUnasked =>
        named.Ungranted.Count > 0 && seen is { PeerIsActive: true, MayTake: true } && seen.Now >= named.NextGrant;

    // Again after a while: a Heartbeat that is not ready hears nothing, and one that has given up says so again.
    private void AskByName()
    {
        if (seen.Now < nextQuestion) return;
        nextQuestion = seen.Now + MaxWait;
        foreach (var group in seen.OwnGroups)
        {
            if (named.Awaited.Contains(group)) Say(new(ResourceMessageKind.Requests, HeldSets.None) { Group = group });
        }
    }

    private void HearByName(in ResourceMessage message)
    {
        if (message.Kind == ResourceMessageKind.Grants)
        {
            named.Awaited.Remove(message.Group);
        }
        else if (message.Kind == ResourceMessageKind.Requests && named.Requested.Count < MaxRequested)
        {
            // Its groups are asked for one by one, and given up together.
            named.Requested.Add(message.Group);
            Hold(Ours & ~HeldSets.Foreign, Theirs);
        }
    }
}
