using System.IO.Compression;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Core.Engine.Transport;

/// <summary>
/// Everything that leaves this node as a packet: adds Heartbeat's control fields in its order
/// (docs/internals/wire-format.md), numbers, signs and remembers messages, and knows when each status was sent, so that
/// an echo can be dated.
/// </summary>
/// <remarks>
/// A message that is too long for the path is compressed, and then split. Each piece has its own number and signature,
/// so it is retransmitted like any message. A message that may carry a secret is encrypted, if the key permits.
/// </remarks>
internal sealed class MessageSender
{
    private const int RememberedStatuses = 256;
    private const int CompressionQuality = 1;
    private const int CompressionWindow = 16;

    // What surrounds a piece: names, types and lengths of its own fields.
    private const int PieceFields = 80;
    private const int MinPieceLength = 100;

    // The control fields at most, without the two node names.
    private const int ControlFields = 240;

    private readonly EngineOptions options;
    private readonly EngineStep step;
    private readonly NodeTable nodes;
    private readonly byte[] name;
    private readonly ulong allMedia;
    private readonly (ulong Sequence, MonotonicTime At)[] statuses = new (ulong, MonotonicTime)[RememberedStatuses];
    private readonly byte[] load = new byte[64];
    private int loadLength;
    private readonly PathWidth path = new();
    private readonly byte[] type = new byte[32];
    private int typeLength;
    private MonotonicTime unlistedUntil = MonotonicTime.LongAgo;

    public MessageSender(EngineOptions options, EngineStep step, NodeTable nodes)
    {
        this.options = options;
        this.step = step;
        this.nodes = nodes;
        if (!options.Keys.Active.Secret.IsEmpty) Sessions = new SessionKeys(options.EphemeralKey, nodes.Names.Length);
        Encryption = new MessageEncryption(options.Keys, Sessions);
        name = System.Text.Encoding.UTF8.GetBytes(nodes.LocalName);
        allMedia = options.Media.Length >= 64 ? ulong.MaxValue : (1UL << options.Media.Length) - 1;
        Encoder = new MessageEncoder(options.Keys, options.Packets.InnerAuth);
        SetLoad("0.00 0.00 0.00 1/1 1"u8);
    }

    /// <summary>The encoder: own fields are added between <see cref="Begin"/> and a Send.</summary>
    public MessageEncoder Encoder { get; }

    public SentHistory History { get; } = new();

    public ulong LastSequence { get; private set; }

    /// <summary>Null if this node does not encrypt.</summary>
    public SessionKeys? Sessions { get; }

    public MessageEncryption Encryption { get; }

    public bool Encrypts => Encryption.IsPossible;

    /// <summary>Takes the load average for the <c>ld</c> field.</summary>
    public void SetLoad(ReadOnlySpan<byte> text)
    {
        loadLength = Math.Min(text.Length, load.Length);
        text[..loadLength].CopyTo(load);
    }

    public void Begin(ReadOnlySpan<byte> type)
    {
        Encoder.Begin();
        Encoder.Add(FieldNames.Type, type);
        type.CopyTo(this.type);
        typeLength = type.Length;
    }

    /// <summary>Ends a message to all, or to one node, gives it a number and sends it over all media.</summary>
    public void Send(Peer? to = null)
    {
        var isEncrypted = ClusterMessageTypes.MayCarrySecret(type.AsSpan(0, typeLength)) && Encrypts;
        if (isEncrypted)
        {
            var recipients = SessionRecipients(Sessions!, to);
            if (recipients == 0) return;
            Encrypt(to, recipients);
        }

        var own = Encoder.Written.Length;
        AddControlFields(to, LastSequence + 1);
        if (IsOwnType && Encoder.FinishedLength > path.MaxLength)
            SendInPieces(Encoder.Written[..own].ToArray(), Encoder.FinishedLength - own, to, compress: !isEncrypted);
        else
            Transmit();
    }

    public void Send<T>(ReadOnlySpan<byte> type, T body, JsonTypeInfo<T> format, Peer? to = null)
    {
        Begin(type);
        MessageBody.Add(Encoder, JsonSerializer.SerializeToUtf8Bytes(body, format));
        Send(to);
    }

    /// <summary>Ends a status, which is a message to all whose time of sending is remembered.</summary>
    public void SendStatus()
    {
        if (Sessions is not null) AddKey(Sessions);
        AddControlFields(to: null, LastSequence + 1);
        Transmit();
        statuses[LastSequence % RememberedStatuses] = (LastSequence, step.At);
    }

    /// <summary>Such a node has no session key, and needs the reports to learn that this node ignores it.</summary>
    public void NoteUnlistedNode() => unlistedUntil = step.At + options.Initdead;

    /// <summary>Ends a message outside the sequence (types that begin with NS_).</summary>
    public void SendUnsequenced(Peer? to)
    {
        AddControlFields(to, sequence: 0);
        step.Effects.AddDatagram(allMedia, Encoder.Finish());
    }

    /// <summary>Sends a remembered message again, unchanged.</summary>
    /// <returns>Null; or how long a datagram was that does not get through, when the next ones are shorter.</returns>
    public int? Repeat(ulong sequence, ReadOnlyMemory<byte> datagram)
    {
        step.Effects.AddDatagram(allMedia, datagram.Span);
        return path.IsNarrower(datagram.Length, History.RepeatsOf(sequence)) ? datagram.Length : null;
    }

    /// <summary>When the status of a number was sent; false when it is not remembered.</summary>
    public bool TrySentAt(ulong sequence, out MonotonicTime at)
    {
        (var remembered, at) = statuses[sequence % RememberedStatuses];
        return remembered == sequence && sequence > 0;
    }

    private bool IsOwnType => type.AsSpan(0, typeLength).StartsWith(ClusterMessageTypes.Prefix);

    // A serial line has no room for the key in every heartbeat.
    private void AddKey(SessionKeys sessions)
    {
        var (isOwed, lacksKey) = (false, false);
        foreach (var peer in nodes.Peers)
        {
            if (peer.Product is NodeProduct.Heartbeat or NodeProduct.Keepalived) continue;
            isOwed |= !peer.IsAlive || !peer.Echo.Exists || sessions.IsRequestedBy(peer.Index);
            lacksKey |= peer.IsAlive && !sessions.IsSharedWith(peer.Index);
        }

        if (isOwed) Encoder.AddBinary(ClusterFields.PublicKey, sessions.Public);
        if (lacksKey) Encoder.AddDecimal(ClusterFields.LacksKey, 1);
    }

    // Null for a report that a peer can read only with the cluster key. No other message ever uses that key.
    private ulong? SessionRecipients(SessionKeys sessions, Peer? to)
    {
        var isReport = type.AsSpan(0, typeLength).SequenceEqual(ClusterMessageTypes.Report)
            || type.AsSpan(0, typeLength).SequenceEqual(ClusterMessageTypes.ReportChanges);
        if (isReport && step.At < unlistedUntil) return null;
        ulong recipients = 0;
        foreach (var peer in nodes.Peers)
        {
            if ((to is not null && peer != to) || peer.Product is NodeProduct.Heartbeat or NodeProduct.Keepalived)
                continue;
            var hasKey = sessions.IsSharedWith(peer.Index);
            // A silent peer may have restarted with another key, and must still learn which resources run here.
            if (isReport && !(hasKey && peer.IsAlive)) return null;
            if (hasKey) recipients |= NodeTable.Bit(peer.Index);
        }

        return recipients;
    }

    private void Encrypt(Peer? to, ulong? recipients)
    {
        var length = Encoder.FinishedLength + MessageEncryption.Overhead + ControlFields + name.Length
            + (to?.NameUtf8.Length ?? 0) + (BitOperations.PopCount(recipients ?? 0) * SessionKeys.SlotLength);
        ReadOnlySpan<ulong> occasion =
            [(ulong)nodes.LocalIndex, options.Generation, LastSequence + 1, (ulong)step.Now.UnixMilliseconds];
        var encryptedType = Encryption.Encrypt(Encoder, type.AsSpan(0, typeLength), compress: length > path.MaxLength,
            MemoryMarshal.AsBytes(occasion), recipients);
        encryptedType.CopyTo(type, 0);
        typeLength = encryptedType.Length;
    }

    private void Transmit()
    {
        var datagram = Encoder.Finish();
        History.Record(++LastSequence, datagram);
        step.Effects.AddDatagram(allMedia, datagram);
    }

    private void SendInPieces(byte[] message, int frame, Peer? to, bool compress)
    {
        var packed = compress ? new byte[message.Length] : [];
        var length = 0;
        var isPacked = compress
            && BrotliEncoder.TryCompress(message, packed, out length, CompressionQuality, CompressionWindow);
        ReadOnlySpan<byte> rest = isPacked ? packed.AsSpan(0, length) : message;
        var room = Math.Max(MinPieceLength, path.MaxLength - frame - PieceFields - typeLength);
        var count = (rest.Length + room - 1) / room;
        for (var index = 0; index < count; index++)
        {
            var piece = rest[..Math.Min(room, rest.Length)];
            rest = rest[piece.Length..];
            Encoder.Begin();
            Encoder.Add(FieldNames.Type, type.AsSpan(0, typeLength));
            Encoder.AddHex(ClusterFields.PieceCount, (ulong)count);
            Encoder.AddHex(ClusterFields.PieceIndex, (ulong)index);
            if (isPacked) Encoder.AddHex(ClusterFields.PlainLength, (ulong)message.Length);
            Encoder.AddBinary(ClusterFields.Piece, piece);
            AddControlFields(to, LastSequence + 1);
            Transmit();
        }
    }

    private void AddControlFields(Peer? to, ulong sequence)
    {
        if (to is not null)
        {
            Encoder.Add(FieldNames.Destination, to.NameUtf8);
            if (to.Uuid != Guid.Empty) Encoder.AddUuid(FieldNames.DestinationUuid, to.Uuid);
        }

        Encoder.Add(FieldNames.Source, name);
        Encoder.AddUuid(FieldNames.SourceUuid, options.Uuid);
        if (sequence > 0) Encoder.AddHex(FieldNames.Sequence, sequence);
        Encoder.AddHex(FieldNames.Generation, options.Generation);
        Encoder.AddHex(FieldNames.Timestamp, (ulong)Math.Max(1, step.Now.UnixMilliseconds / 1000));
        if (sequence > 0) Encoder.Add(FieldNames.Load, load.AsSpan(0, loadLength));
        Encoder.AddDecimal(FieldNames.TimeToLive, options.Packets.HopFudge + nodes.Names.Length);
    }
}
