namespace Ha.Core.Engine.Transport;

/// <summary>
/// Decides which generation counts when several send under one name. A reachable member stays, and a machine restored
/// from a snapshot is accepted once it proves that it is live.
/// </summary>
internal sealed class NodeIdentity(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events)
{
    private Message? rejection;

    private readonly DuplicateNames duplicates = new();

    /// <summary>Whether another machine with this name is the member, and no peer echoes this generation.</summary>
    public bool IsRefused => !nodes.HasBeenMember && duplicates.IsOwnNameTaken(options.Deadtime * 2, step.At)
        && !IsReceived();

    /// <summary>
    /// A newer generation from the known address is a restart. From another address it may be a clone.
    /// </summary>
    public bool IsRejectedDuplicate(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        if (generation <= peer.Generation || peer.Generation == 0 || !peer.IsAlive) return false;
        message.TryGetUuid(FieldNames.SourceUuid, out var uuid);
        var known = KnownSource(peer, packet);
        var isElsewhere = known != 0 && packet.Source != 0 ? known != packet.Source
            : uuid != Guid.Empty && peer.Uuid != Guid.Empty && uuid != peer.Uuid;
        if (!isElsewhere) return false;
        var tolerance = options.ToleranceOf(options.Deadtime) * 2;
        if (!duplicates.Rejects(peer, generation, uuid, packet.Source, tolerance, step.At))
            return false;
        if (duplicates.TryReport(peer, out var other))
        {
            step.RequestSnapshot();
            events.Emit(EventKind.DuplicateNode, EventSeverity.Error, peer.Name,
                DuplicateNodeMessages.DuplicateNodeRejected(
                    peer.Name, other, known == 0 ? null : DuplicateNames.Text(known)));
        }

        return true;
    }

    /// <summary>Whether a packet comes from a second machine with a peer's name and generation.</summary>
    public bool IsDoubleOf(Peer peer, in HeartbeatMessage message, uint generation, PacketReceived packet)
    {
        if (peer.Uuid == Guid.Empty || generation != peer.Generation
            || !message.TryGetUuid(FieldNames.SourceUuid, out var uuid) || uuid == peer.Uuid) return false;
        if (events.MayRepeat(EventKind.DuplicateNode, peer.Name, out var repeated))
        {
            events.Warn(EventKind.DuplicateNode, peer.Name,
                DuplicateNodeMessages.DuplicateNodeIgnored(
                    peer.Name, DuplicateNames.Name(uuid, packet.Source), repeated));
        }

        return true;
    }

    /// <summary>Reports that a rejected duplicate has stopped sending.</summary>
    public void ReportDuplicateGone(Peer peer)
    {
        if (duplicates.TakeGone(peer.Index, options.Deadtime, step.At) is not { } gone) return;
        step.RequestSnapshot();
        events.Emit(EventKind.DuplicateNode, EventSeverity.Info, peer.Name,
            DuplicateNodeMessages.DuplicateNodeGone(peer.Name, gone));
    }

    /// <summary>
    /// Accepts a lower generation, after a snapshot or a disk repair, if it echoes a heartbeat sent after the higher
    /// one's last: a replay cannot do that. This also applies to a member that a higher generation has just displaced.
    /// </summary>
    public bool IsRestored(Peer peer, in HeartbeatMessage message, uint generation)
    {
        if (!message.TryGet(ClusterFields.Echo, out var echo)
            || !EchoField.TryFind(echo, nodes.LocalNameUtf8, out var ours, out var sequence)
            || ours != options.Generation || !sender.TrySentAt(sequence, out var at)) return false;
        if (!peer.IsAlive) return at > peer.Heartbeats.Last;
        if (peer.State != NodeState.Joining || at <= peer.Heartbeats.Since) return false;
        // The higher generation may be known only from delayed packets: it has echoed nothing recent.
        return peer.Echo.SentAt < peer.Heartbeats.Since
            || nodes.View?.Contains(new Member(peer.Index, generation)) == true;
    }

    /// <summary>A restored machine gets a deadtime to echo a heartbeat before it is reported as a replay.</summary>
    public bool MayProveItself(Peer peer)
    {
        if (peer.IsAlive) return false;
        peer.Past.UnprovenSince ??= step.At;
        return step.At - peer.Past.UnprovenSince <= options.Deadtime;
    }

    /// <summary>A packet in our own name that another machine wrote.</summary>
    public void NoticeDoubleOfThisNode(in HeartbeatMessage message, uint generation, UInt128 source)
    {
        if (!message.TryGetUuid(FieldNames.SourceUuid, out var uuid)) return;
        // This generation, or an earlier one of this machine.
        if (uuid == options.Uuid && generation <= options.Generation) return;
        // Only a member announces the status "active".
        if (message.Type.SequenceEqual(MessageTypes.Status) && message.TryGetHex(FieldNames.Sequence, out var sequence)
            && message.TryGet(FieldNames.Status, out var word) && StatusValues.Read(word) == HeartbeatStatus.Active)
            RecordOwnName(generation, sequence);
        if (!duplicates.IsNewDouble(uuid, generation)) return;
        events.Warn(EventKind.DuplicateNode, nodes.LocalName,
            DuplicateNodeMessages.DuplicateNodeUsesLocalName(nodes.LocalName, DuplicateNames.Name(uuid, source)));
    }

    /// <summary>
    /// A member continues, because its peers keep the machine that they know. A newcomer serves nothing.
    /// </summary>
    public void RecordOwnName(uint generation, ulong sequence)
    {
        var knew = IsRefused;
        if (!duplicates.RecordOwnName(generation, sequence, step.At) || knew || !IsRefused) return;
        step.RequestSnapshot();
        events.Emit(EventKind.DuplicateNode, EventSeverity.Critical, nodes.LocalName,
            DuplicateNodeMessages.DuplicateNodeCannotJoin(nodes.LocalName, generation));
        rejection = DuplicateNodeMessages.DuplicateNodeIsMember(nodes.LocalName);
    }

    /// <summary>Why this node was rejected as a duplicate. Each rejection is returned once.</summary>
    public Message? TakeRejection()
    {
        var taken = rejection;
        rejection = null;
        return taken;
    }

    /// <summary>The rejected machine that uses a peer's name; null if there is none.</summary>
    public string? DuplicateOf(Peer peer) => duplicates.Describe(peer.Index);

    private bool IsReceived()
    {
        foreach (var peer in nodes.Peers)
        {
            if (peer.IsAlive && peer.ReceivesOurs(options.Deadtime)) return true;
        }

        return false;
    }

    // Falls back to any medium, because a clone's packets can arrive on a unicast line to another node.
    private static UInt128 KnownSource(Peer peer, PacketReceived packet)
    {
        var known = peer.Links[packet.Medium].Source;
        foreach (var link in peer.Links)
        {
            if (known != 0) break;
            known = link.Source;
        }

        return known;
    }
}
