namespace Ha.Core.Engine.Transport;

/// <summary>
/// Accepts weaker keys of authkeys until all nodes sign with the stronger one, so that contact never ends.
/// </summary>
internal sealed class KeyChange(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events)
{
    private ulong changed;

    public MessageDecoder Decoder { get; } = new(options.Keys);

    /// <summary>The message that was read last came from this peer.</summary>
    public void RecordKey(Peer peer)
    {
        if (!Decoder.AcceptsWeaker) return;
        if (Decoder.IsWeak) changed &= ~NodeTable.Bit(peer.Index);
        else changed |= NodeTable.Bit(peer.Index);
        foreach (var one in nodes.Peers)
        {
            if (Awaits(one)) return;
        }

        Decoder.RefuseWeaker();
        step.RequestSnapshot();
        events.Emit(EventKind.FilesAgree, EventSeverity.Info, "authkeys",
            PacketMessages.AuthkeysUpgradeComplete(options.Keys.Active.Id, options.Keys.Active.Method.ToString()));
    }

    /// <summary>The warning that names the nodes that still use a weaker key; null if there are none.</summary>
    public string? Describe() => !Decoder.AcceptsWeaker ? null
        : $"authkeys: keys weaker than {options.Keys.Active} are still accepted; waiting for "
            + string.Join(" and ", nodes.Peers.Where(Awaits).Select(static peer => peer.Name))
            + " to sign with an equally strong key";

    private bool Awaits(Peer peer) => (changed & NodeTable.Bit(peer.Index)) == 0;
}
