using System.Text.Json.Serialization;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Audit;

/// <summary>The audit log's own JSON. Unknown fields are ignored, so that a later version can add some.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ImmutableArray<AuditChange>))]
[JsonSerializable(typeof(AuditMessage))]
internal sealed partial class AuditJson : JsonSerializerContext;
