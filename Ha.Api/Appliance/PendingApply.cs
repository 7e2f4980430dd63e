using System.Text.Json.Serialization;
using Ha.Core.Contracts;

namespace Ha.Api.Appliance;

/// <summary>What ha-api must store once the agent has applied its sections of a document.</summary>
/// <param name="Document">The sections of ha-api, without passwords.</param>
/// <param name="PasswordHashes">The new passwords, by the names of their users.</param>
/// <param name="Basis">For each object that changes, the fingerprint of its state before.</param>
internal sealed record PendingApply(ApplianceDocument Document, bool Prune, ImmutableArray<Right> Rights,
    Dictionary<string, string> PasswordHashes, Dictionary<string, string> Basis);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true,
    GenerationMode = JsonSourceGenerationMode.Metadata, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PendingApply))]
internal sealed partial class PendingJson : JsonSerializerContext;
