using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Monitoring.Moves;

/// <summary>The coordinator's request to one side of a move, or the response.</summary>
/// <param name="Id">The same in all messages about one move.</param>
/// <param name="Owner">The new owner.</param>
/// <param name="Results">One for each port; null in a request.</param>
internal sealed record MoveProbe(
    string Id, string Owner, ImmutableArray<MovedPort> Ports, ImmutableArray<PortEvidence>? Results = null)
{
    /// <summary>Asks the former owner for the ports of these groups, instead of a test.</summary>
    public ImmutableArray<string>? Groups { get; init; }

    /// <summary>Null for the format of an unknown version.</summary>
    public static MoveProbe? Parse(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, MoveJson.Default.MoveProbe)
                is { Id: not null, Ports: { IsDefault: false, Length: <= MoveEvidence.MaxPorts } } probe
                && probe.Ports.All(static port => port is { Resource: not null, Port: > 0 and <= ushort.MaxValue })
                ? probe : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(MoveProbe))]
internal sealed partial class MoveJson : JsonSerializerContext;
