using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The probe results of one node.</summary>
/// <param name="SentAt">The time of sending, by the clock of the results.</param>
/// <param name="Probes">The array of <see cref="ServiceProbe"/>.</param>
internal sealed record ProbeMessage(DateTimeOffset SentAt, JsonElement Probes);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault)]
[JsonSerializable(typeof(ProbeMessage))]
[JsonSerializable(typeof(ImmutableArray<ServiceProbe>))]
[JsonSerializable(typeof(ImmutableArray<ServicePorts>))]
[JsonSerializable(typeof(ImmutableArray<DownServer>))]
[JsonSerializable(typeof(ImmutableArray<MirrorStatus>))]
[JsonSerializable(typeof(ListPage))]
internal sealed partial class ServiceJson : JsonSerializerContext;
