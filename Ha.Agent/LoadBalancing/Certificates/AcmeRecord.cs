using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// The settings of an ACME certificate and the outcome of its last order. It is a secret file of the set, so every
/// node shows the same state, and the next leader continues the schedule.
/// </summary>
/// <param name="Revision">Changes with the settings and with each outcome. An order belongs to one revision.</param>
/// <param name="Settings">The settings, with the credentials.</param>
internal sealed record AcmeRecord(Guid Revision, ImmutableArray<string> Names, AcmeSettings Settings)
{
    /// <summary>Whether a user waits for an order.</summary>
    public bool IsRequested { get; init; }

    /// <summary>Whether the next issued certificate is installed even if clients reject it.</summary>
    public bool? IsForced { get; init; }

    public DateTimeOffset? LastOrder { get; init; }

    /// <summary>The number of failed orders since the last success.</summary>
    public int Failures { get; init; }

    public string? Problem { get; init; }

    public bool IsRateLimited { get; init; }

    public static AcmeRecord Parse(byte[] file) =>
        JsonSerializer.Deserialize(file, AcmeJson.Default.AcmeRecord) ?? throw new JsonException("the file is empty");

    public string ToJson() => JsonSerializer.Serialize(this, AcmeJson.Default.AcmeRecord) + "\n";

    public AcmeRecord After(OrderResult result, DateTimeOffset now) => new(Guid.NewGuid(), Names, Settings)
    {
        LastOrder = now, Failures = result.Pem is null ? Failures + 1 : 0, Problem = result.Problem?.Text,
        IsRateLimited = result.IsRateLimited, IsForced = result.Pem is null ? IsForced : null,
    };
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(AcmeRecord))]
internal sealed partial class AcmeJson : JsonSerializerContext;
