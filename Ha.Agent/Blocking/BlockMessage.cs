namespace Ha.Agent.Blocking;

/// <summary>A message about blocks between two agents. Its fields determine its kind.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
internal union BlockMessage(BlockStatus, BlockChange, PageRequest, PageResponse)
{
    public readonly BlockHeader Header => (BlockHeader)Value!;
}

/// <summary>What every message states.</summary>
/// <param name="Version">Changes with each command on the sender, and with the membership.</param>
/// <param name="Confirms">The receiver's version that the sender has stored and applied.</param>
/// <param name="Asks">Whether the sender awaits the confirmation of its version.</param>
internal abstract record BlockHeader(long Version, long Confirms, bool Asks);

internal sealed record BlockStatus(long Version, long Confirms, bool Asks) : BlockHeader(Version, Confirms, Asks);

/// <param name="Change">The entries that have changed since the version before.</param>
internal sealed record BlockChange(long Version, long Confirms, bool Asks, byte[] Change)
    : BlockHeader(Version, Confirms, Asks);

/// <summary>Asks for the next entries of the buckets whose digests differ.</summary>
internal sealed record PageRequest(
    long Version, long Confirms, bool Asks, BlockCursor Cursor, ImmutableArray<ulong> Digests)
    : BlockHeader(Version, Confirms, Asks);

/// <param name="Cursor">That of the request.</param>
internal sealed record PageResponse(
    long Version, long Confirms, bool Asks, BlockCursor Cursor, byte[] Page, bool HasMore)
    : BlockHeader(Version, Confirms, Asks);

/// <param name="Version">The version that the reader has when it has read all pages.</param>
/// <param name="After">The last network that it has read.</param>
internal sealed record BlockCursor(long Version, string? After = null);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(BlockMessage))]
internal sealed partial class BlockJson : JsonSerializerContext;
