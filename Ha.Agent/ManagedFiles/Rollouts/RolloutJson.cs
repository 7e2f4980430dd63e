using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The stored and transferred forms of managed files.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(Packet))]
[JsonSerializable(typeof(Revision))]
[JsonSerializable(typeof(Installation))]
[JsonSerializable(typeof(FileSetContent))]
[JsonSerializable(typeof(FileChange))]
[JsonSerializable(typeof(ImportResult))]
[JsonSerializable(typeof(ImmutableArray<PlanState>))]
internal sealed partial class RolloutJson : JsonSerializerContext;
