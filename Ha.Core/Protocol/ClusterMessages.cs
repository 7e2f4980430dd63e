using Ha.Core.Configuration.Versions;

namespace Ha.Core.Protocol;

/// <summary>HaAppliance's message types within Heartbeat's frame format; Heartbeat ignores them.</summary>
internal static class ClusterMessageTypes
{
    public static ReadOnlySpan<byte> Prefix => "ha_"u8;

    public static ReadOnlySpan<byte> View => "ha_view"u8;

    public static ReadOnlySpan<byte> ViewAck => "ha_viewack"u8;

    public static ReadOnlySpan<byte> Report => "ha_report"u8;

    public static ReadOnlySpan<byte> EncryptedReport => "ha_enc_report"u8;

    public static ReadOnlySpan<byte> SessionReport => "ha_ses_report"u8;

    /// <summary>The delta from the previous report.</summary>
    public static ReadOnlySpan<byte> ReportChanges => "ha_changes"u8;

    /// <summary>Request for a report that was lost.</summary>
    public static ReadOnlySpan<byte> ReportRequest => "ha_ask"u8;

    /// <summary>Actions from the coordinator for one node.</summary>
    public static ReadOnlySpan<byte> Order => "ha_order"u8;

    /// <summary>An operator's command on its way to the coordinator.</summary>
    public static ReadOnlySpan<byte> Command => "ha_command"u8;

    public static ReadOnlySpan<byte> ConfigurationRequest => "ha_confask"u8;

    public static ReadOnlySpan<byte> ConfigurationChunk => "ha_config"u8;

    /// <summary>An event for the peers' journals.</summary>
    public static ReadOnlySpan<byte> Event => "ha_event"u8;

    /// <summary>Messages between components outside the engine.</summary>
    public static ReadOnlySpan<byte> Side => "ha_side"u8;

    /// <summary>
    /// Whether a type is encrypted. The exceptions hold only node names and numbers, as a status does, and must stay
    /// short enough for every path that a status passes.
    /// </summary>
    public static bool MayCarrySecret(ReadOnlySpan<byte> type) => type.StartsWith(Prefix)
        && !type.SequenceEqual(View) && !type.SequenceEqual(ViewAck) && !type.SequenceEqual(ReportRequest);
}

/// <summary>Protocol versions, announced in each status as <see cref="ClusterFields.Product"/>.</summary>
internal static class ClusterProtocol
{
    /// <summary>The version of the previous release. A node with a lower one does not become a member.</summary>
    public const int Previous = 7;

    public const int Present = 8;
}

/// <summary>HaAppliance's fields within Heartbeat's frame format.</summary>
internal static class ClusterFields
{
    /// <summary>The <see cref="ClusterProtocol"/> version. Only HaAppliance sends this field.</summary>
    public static ReadOnlySpan<byte> Product => "hap"u8;

    public static ReadOnlySpan<byte> View => "vw"u8;

    /// <summary>Greatest view epoch the sender has seen, hex.</summary>
    public static ReadOnlySpan<byte> Epoch => "ep"u8;

    /// <summary>Version of the sender's last report, hex.</summary>
    public static ReadOnlySpan<byte> ReportVersion => "rv"u8;

    /// <summary>Present if the sender accepts <see cref="ClusterMessageTypes.ReportChanges"/>.</summary>
    public static ReadOnlySpan<byte> ReadsChanges => "rc"u8;

    /// <summary>The silence, in ms and hex, after which the peer may take the sender's virtual IPs early.</summary>
    public static ReadOnlySpan<byte> EarlyTakeover => "et"u8;

    /// <summary>A <see cref="LeaseMessage"/>.</summary>
    public static ReadOnlySpan<byte> Lease => "ls"u8;

    /// <summary>In a leave message: the sender will not serve before it has rejoined its peer.</summary>
    public static ReadOnlySpan<byte> CedesGrant => "cg"u8;

    /// <summary>Comma-separated <c>name:generation:sequence</c> (hex) of the last status from each peer.</summary>
    public static ReadOnlySpan<byte> Echo => "ec"u8;

    /// <summary>A fragment of a configuration or message.</summary>
    public static ReadOnlySpan<byte> Piece => "pc"u8;

    /// <summary>Number of fragments, hex; only in fragments of messages.</summary>
    public static ReadOnlySpan<byte> PieceCount => "pn"u8;

    /// <summary>Zero-based fragment index, hex.</summary>
    public static ReadOnlySpan<byte> PieceIndex => "pi"u8;

    /// <summary>Length of the message before it was compressed (Brotli), hex; none when it was not.</summary>
    public static ReadOnlySpan<byte> PlainLength => "pl"u8;

    public static ReadOnlySpan<byte> Ciphertext => "ct"u8;

    /// <summary>In a heartbeat: the public part of the sender's <see cref="Packets.EphemeralKey"/>.</summary>
    public static ReadOnlySpan<byte> PublicKey => "ek"u8;

    /// <summary>In a heartbeat: the sender lacks the public key of a reachable node.</summary>
    public static ReadOnlySpan<byte> LacksKey => "nk"u8;

    /// <summary>The key of the ciphertext, encrypted for each recipient.</summary>
    public static ReadOnlySpan<byte> KeySlots => "ks"u8;

    /// <summary>JSON body.</summary>
    public static ReadOnlySpan<byte> Body => "j"u8;

    /// <summary>A large JSON body, compressed (Brotli, RFC 7932) and base64-encoded.</summary>
    public static ReadOnlySpan<byte> PackedBody => "jz"u8;
}

internal enum ViewPhase
{
    /// <summary>Members are asked to acknowledge.</summary>
    Propose = 0,

    /// <summary>All members have acknowledged, and the view takes effect.</summary>
    Commit = 1,
}

/// <summary>A view proposal or commit.</summary>
/// <param name="Nodes">The list that member indexes refer to.</param>
internal sealed record ViewMessage(
    string View, ViewPhase Phase, ImmutableArray<Member> Members, ImmutableArray<string> Nodes);

/// <summary>The actions of one transition for one node. Resent until the node reports the outcome.</summary>
/// <param name="Actions">Empty cancels earlier actions that have not started.</param>
/// <param name="Releases">The receiver's <see cref="NodeReport.Releases"/> when the actions were issued.</param>
/// <param name="Setbacks">Likewise for <see cref="NodeReport.Setbacks"/>.</param>
internal sealed record OrderMessage(
    string View, long Transition, ImmutableArray<OrderedAction> Actions, long Releases = 0, long Setbacks = 0);

internal sealed record OrderedAction(
    int Number, string Resource, OperationKind Kind, bool Urgent, long IntervalMs = 0)
{
    /// <summary>See <see cref="Driver.RunOperation.Counterpart"/>.</summary>
    public string? Counterpart { get; init; }

    /// <summary>See <see cref="Driver.RunOperation.IsUnplanned"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnplanned { get; init; }
}

/// <summary>An operator's command on its way to the coordinator.</summary>
/// <param name="Command">The command, without a document.</param>
/// <param name="DocumentHash">SHA-256 of the document, which the coordinator fetches from the sender; null:
/// none.</param>
internal sealed record CommandMessage(
    string OperationId, OperatorCommand Command, DateTimeOffset RequestedAt, string? DocumentHash = null);

/// <summary>The content of a <c>SendSideMessage</c>.</summary>
internal sealed record SideMessage(string Topic, string Text);

/// <summary>Identifies the chunk of a configuration that the message carries.</summary>
internal sealed record ChunkMessage(ConfigurationVersion Version, string Hash, int Index, int Count);

/// <summary>The fencing token of an action. A node rejects tokens older than the newest it has seen (S7).</summary>
internal readonly record struct ActionToken(ViewId View, long Transition, int Action)
{
    public override string ToString() => $"{View}/{Transition}/{Action}";
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(NodeReport))]
[JsonSerializable(typeof(ReportChanges))]
[JsonSerializable(typeof(ViewMessage))]
[JsonSerializable(typeof(OrderMessage))]
[JsonSerializable(typeof(CommandMessage))]
[JsonSerializable(typeof(ConfigurationRequest))]
[JsonSerializable(typeof(ChunkMessage))]
[JsonSerializable(typeof(SideMessage))]
[JsonSerializable(typeof(ClusterEvent))]
internal sealed partial class EngineJson : JsonSerializerContext;
