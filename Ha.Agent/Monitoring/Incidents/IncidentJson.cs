using Ha.Core.Monitoring.Incidents;

namespace Ha.Agent.Monitoring.Incidents;

/// <summary>The stored and replicated form of incidents. A record that lacks a required field is rejected.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StoredIncidents))]
internal sealed partial class IncidentJson : JsonSerializerContext;
