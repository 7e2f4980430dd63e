namespace Ha.Core.Engine.Transport;

/// <summary>
/// Decides which generation counts when several send under one name. A machine at an address of ha.cf wins. Otherwise a
/// reachable member stays, and a machine restored from a snapshot is accepted once it proves that it is live.
/// </summary>
internal sealed class NodeIdentity(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events)
{
    private readonly DuplicateNames duplicates = new();

    // By node, the last generation that has sent from an address of ha.cf.
    private readonly uint[] configured = new uint[options.Nodes.Length];

    private Message? rejection = nodes.LacksAddress ? DuplicateNodeMessages.DuplicateNodeLacksAddress() : null;

    public OwnAddress Address { get; } = new(options, step, nodes);

    public KnownCopies Copies { get; } = new(options, step, nodes, events);

    /// <summary>
    /// Whether this machine lacks the node's address; or another one with this name is the member, and no peer echoes
    /// this generation.
    /// </summary>
    public bool IsRefused => nodes.LacksAddress
        || (!nodes.HasBeenMember && duplicates.IsOwnNameTaken(options.Deadtime * 2, step.At) && !IsReceived());

    /// <summary>
    /// A newer generation from the known address is a restart. From another address it may be a copy.
    /// </summary>
    public bool IsRejectedDuplicate(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        if (generation <= peer.Generation || !IsElsewhere(peer, packet, message) || Outranks(peer, packet))
            return false;
        var since = duplicates.FirstSeen(peer, generation, packet.Source, step.At);
        // Only a later heartbeat of the known generation proves that there are two machines.
        if (step.At - MonotonicTime.Max(peer.Heartbeats.Last, since) > options.ToleranceOf(options.Deadtime) * 2)
            return false;
        if (peer.Heartbeats.Last > since) Copies.Note(peer.Index, packet.Source);
        return true;
    }

    /// <summary>Whether a packet comes from a copy that knows it, or that has the peer's generation.</summary>
    public bool IsDoubleOf(Peer peer, in HeartbeatMessage message, uint generation, PacketReceived packet)
    {
        var isDouble = message.Type.SequenceEqual(MessageTypes.WithoutAddress)
            || (peer.Uuid != Guid.Empty && generation == peer.Generation
                && message.TryGetUuid(FieldNames.SourceUuid, out var uuid) && uuid != peer.Uuid);
        if (isDouble) Copies.Note(peer.Index, packet.Source);
        return isDouble;
    }

    /// <summary>A heartbeat of an older generation was rejected.</summary>
    public void NoteOlder(Peer peer, PacketReceived packet, in HeartbeatMessage message)
    {
        if (IsElsewhere(peer, packet, message) && !Outranks(peer, packet)) Copies.Note(peer.Index, packet.Source);
    }

    /// <summary>A heartbeat of the generation that counts has arrived.</summary>
    public void NoteHeartbeat(Peer peer, PacketReceived packet, uint generation)
    {
        if (packet.IsFromConfiguredAddress) configured[peer.Index] = generation;
        if (generation != peer.Generation) Copies.NoteAccepted(peer.Index, packet.Source);
        Address.Learn(peer, packet, generation);
    }

    /// <summary>
    /// Accepts a lower generation, after a snapshot or a disk repair, if it echoes a heartbeat sent after the higher
    /// one's last: a replay cannot do that. This also applies to a member that a higher generation has just displaced.
    /// </summary>
    public bool IsRestored(Peer peer, PacketReceived packet, in HeartbeatMessage message, uint generation)
    {
        if (!message.TryGet(ClusterFields.Echo, out var echo)
            || !EchoField.TryFind(echo, nodes.LocalNameUtf8, out var ours, out var sequence)
            || ours != options.Generation || !sender.TrySentAt(sequence, out var at)) return false;
        if (!peer.IsAlive) return at > peer.Heartbeats.Last;
        if (at <= peer.Heartbeats.Since) return false;
        if (packet.IsFromConfiguredAddress != IsAtConfiguredAddress(peer)) return packet.IsFromConfiguredAddress;
        if (peer.State != NodeState.Joining) return false;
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
        if (nodes.HasBeenMember) Copies.Note(nodes.LocalIndex, source);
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

    /// <summary>Why this machine must release what it runs. Each rejection is returned once.</summary>
    public Message? TakeRejection()
    {
        var taken = rejection;
        rejection = null;
        return IsRefused ? taken : null;
    }

    private bool IsAtConfiguredAddress(Peer peer) => configured[peer.Index] == peer.Generation;

    private bool Outranks(Peer peer, PacketReceived packet) =>
        packet.IsFromConfiguredAddress && !IsAtConfiguredAddress(peer);

    private static bool IsElsewhere(Peer peer, PacketReceived packet, in HeartbeatMessage message)
    {
        if (peer.Generation == 0 || !peer.IsAlive) return false;
        var known = KnownSource(peer, packet);
        return known != 0 && packet.Source != 0 ? known != packet.Source
            : peer.Uuid != Guid.Empty && message.TryGetUuid(FieldNames.SourceUuid, out var uuid)
                && uuid != Guid.Empty && uuid != peer.Uuid;
    }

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
