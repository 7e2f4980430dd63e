namespace Ha.Api.Rest.Requests;

/// <summary>Endpoint metadata: the Idempotency-Key header is supported, and shown in OpenAPI.</summary>
internal sealed class TakesIdempotencyKey
{
    public const string Header = "Idempotency-Key";

    public static readonly TakesIdempotencyKey Yes = new();
}
