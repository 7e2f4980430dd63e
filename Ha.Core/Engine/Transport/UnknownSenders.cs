namespace Ha.Core.Engine.Transport;

/// <summary>
/// Machines that send on this cluster's port, or with its key, and are no node of it: each is named with its address,
/// once, and again only when it was quiet for an hour.
/// </summary>
internal sealed class UnknownSenders(
    EngineOptions options, EngineStep step, EventLog events, ReceptionMonitor reception, MessageSender sender)
{
    /// <summary>Further senders are only counted.</summary>
    private const int MaxSenders = 64;
    private static readonly TimeSpan Retention = TimeSpan.FromHours(1);

    private readonly Dictionary<(UInt128 Source, EventKind Kind), MonotonicTime> known = [];
    private (UInt128 Source, MonotonicTime At) otherKey = (0, MonotonicTime.LongAgo);

    /// <summary>An address of ha.cf from which packets with another key are arriving; null if there is none.</summary>
    public string? OtherKeyAddress => step.At - otherKey.At <= options.Deadtime ? AddressOf(otherKey.Source) : null;

    /// <summary>A node that ha.cf does not list has the key of this cluster.</summary>
    public void ReportUnknownNode(UInt128 source, int medium)
    {
        sender.NoteUnlistedNode();
        if (!MayName(source, EventKind.MalformedPacket, "unknown node", out var repeated)) return;
        events.Warn(EventKind.MalformedPacket, "unknown node",
            PacketMessages.PacketFromUnknownNode(AddressOf(source), options.Media[medium], repeated));
    }

    public void ReportPacket(DecodeResult result, PacketReceived packet)
    {
        var (from, source) = (options.Media[packet.Medium], packet.Source);
        var forged = result is DecodeResult.Unauthentic or DecodeResult.UnknownKey or DecodeResult.WeakKey;
        if (forged && packet.IsFromConfiguredAddress) otherKey = (source, step.At);
        var kind = forged ? EventKind.AuthenticationFailed : EventKind.MalformedPacket;
        if (!MayName(source, kind, from, out var repeated)) return;
        var cause = result switch
        {
            DecodeResult.UnknownKey => PacketMessages.PacketKeyUnknown(),
            DecodeResult.WeakKey => PacketMessages.PacketKeyWeak(),
            DecodeResult.Unauthentic =>
                PacketMessages.PacketSignatureInvalid(isSerial: from.StartsWith("serial ", StringComparison.Ordinal)),
            DecodeResult.Ok or DecodeResult.TooLarge or DecodeResult.Empty or DecodeResult.NotAMessage
                or DecodeResult.Malformed => PacketMessages.PacketMalformed(result.ToString()),
        };
        events.Warn(kind, from, PacketMessages.PacketRejected(AddressOf(source), from, cause, repeated));
    }

    /// <summary>Even a packet that cannot be authenticated proves that this node can receive.</summary>
    public void NoteForeignPacket() => reception.RecordForeignPacket(step.At);

    // Without a source address (a serial line), or with too many senders, the general rate limit applies.
    private bool MayName(UInt128 source, EventKind kind, string subject, out Message repeated)
    {
        repeated = Message.None;
        if (source == 0) return events.MayRepeat(kind, subject, out repeated);
        var isKnown = known.TryGetValue((source, kind), out var last);
        if (!isKnown && known.Count >= MaxSenders)
        {
            foreach (var (one, at) in known.ToList())
                if (step.At - at >= Retention) known.Remove(one);
            if (known.Count >= MaxSenders) return events.MayRepeat(kind, subject, out repeated);
        }

        known[(source, kind)] = step.At;
        return !isKnown || step.At - last >= Retention;
    }

    private static string? AddressOf(UInt128 source) => source == 0 ? null : DuplicateNames.Text(source);
}
