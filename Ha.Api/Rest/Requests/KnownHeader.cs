namespace Ha.Api.Rest.Requests;

/// <summary>Endpoint metadata: a request header that the endpoint evaluates. The OpenAPI document shows it.</summary>
internal sealed record KnownHeader(string Name, string Description, bool IsRequired = false);
