using System.Text.Json.Serialization;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>A request for a node's own frames, or the response.</summary>
[JsonUnion(TypeClassifier = typeof(JsonUnionTypeStructuralClassifier))]
internal union FrameMessage(FramesRequested, FramesSent);

internal sealed record FramesRequested(FrameRequest Request);

internal sealed record FramesSent(FrameResponse Response);

/// <summary>Requests the next blocks of the first listed tier that has any.</summary>
/// <param name="From">The first missing block of each tier.</param>
/// <param name="To">The requester's time. Later frames are not sent.</param>
internal sealed record FrameRequest(IReadOnlyList<FramePosition> From, long To);

/// <summary>Consecutive blocks of one tier. A node that has none does not respond.</summary>
/// <param name="From">The requested position, which identifies a late or repeated response.</param>
internal sealed record FrameResponse(FramePosition From, IReadOnlyList<FramePart> Parts);

/// <summary>Identifies a block by its tier, the time of its frame and its index.</summary>
internal readonly record struct FramePosition(int Step, long Time, int Part);

/// <summary>One of the <paramref name="Count"/> blocks of a frame.</summary>
internal sealed record FramePart(FramePosition Position, int Count, byte[] Coverage, byte[] Data)
{
    /// <summary>The approximate size of the fields other than the data.</summary>
    public const int OverheadBytes = 128;
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(FrameMessage))]
internal sealed partial class FrameJson : JsonSerializerContext;
