using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Lets one node of a pair serve while the arbiter is down. A node that leaves then stores that it will not serve
/// before it has rejoined, and says so in its leave message. An operator's start-alone can stand in for that message.
/// </summary>
/// <remarks>
/// The survivor's waiver ends when it installs a view of both nodes, and the cession only when the survivor has
/// announced that view. So no waiver outlasts its cession.
/// </remarks>
internal sealed class GrantCession(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events)
{
    private static readonly TimeSpan ArbiterTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DiskTimeout = TimeSpan.FromSeconds(5);

    private MonotonicTime? readyAt;
    private MonotonicTime? storingSince;

    /// <summary>Whether this node may not use the grant.</summary>
    public bool HasCeded { get; private set; } = options.HasCededGrant;

    /// <summary>Whether the leave message may announce the cession.</summary>
    public bool IsStored { get; private set; }

    public GrantWaiver Waiver { get; private set; }

    public bool IsPossible => nodes.Peers is [{ State: NodeState.Online, Report.SupportsCession: true }];

    /// <summary>Cedes only if necessary: a node that has ceded cannot replace a peer that fails later.</summary>
    /// <param name="arbiterWorks">Null until the arbiter has been queried during this shutdown.</param>
    /// <returns>Whether this node may send its leave message.</returns>
    public bool PrepareLeave(bool? arbiterWorks)
    {
        if (storingSince is not null) return IsStored || step.At - storingSince >= DiskTimeout;
        if (!IsPossible || arbiterWorks == true) return true;
        readyAt ??= step.At;
        if (arbiterWorks is null && step.At - readyAt < ArbiterTimeout) return false;
        (HasCeded, storingSince) = (true, step.At);
        step.Effects.Add(new StoreCession(hasCeded: true));
        return false;
    }

    public void NoteStored() => IsStored = storingSince is not null;

    public void NoteLeave(Peer peer, bool hasCeded)
    {
        // The peer's waiver has ended with its agent.
        Revoke();
        if (!hasCeded || nodes.IsLeaving) return;
        Waiver = GrantWaiver.ByPeer;
        events.Warn(EventKind.AuthorityDecided, nodes.LocalName,
            ArbiterMessages.ArbiterGrantInherited(nodes.LocalName, peer.Name));
    }

    public void StartAlone(bool isArbiterSilent)
    {
        Revoke();
        if (isArbiterSilent) Waiver = GrantWaiver.ByOperator;
    }

    public void EndWaiver()
    {
        if (Waiver == GrantWaiver.None) return;
        Waiver = GrantWaiver.None;
        step.RequestSnapshot();
    }

    public void RevokeWhenRejoined()
    {
        foreach (var peer in nodes.Peers)
        {
            if (HasCeded && nodes.IsMember(peer) && peer.AnnouncedView == nodes.ViewId) Revoke();
        }
    }

    private void Revoke()
    {
        if (!HasCeded || storingSince is not null) return;
        HasCeded = false;
        step.Effects.Add(new StoreCession(hasCeded: false));
        step.RequestSnapshot();
    }
}

/// <summary>Why a node may serve without the arbiter's grant.</summary>
internal enum GrantWaiver
{
    None = 0,
    ByPeer = 1,
    ByOperator = 2,
}
