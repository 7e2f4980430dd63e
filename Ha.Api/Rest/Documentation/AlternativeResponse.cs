namespace Ha.Api.Rest.Documentation;

/// <summary>Endpoint metadata: a second type that the response with status 200 can have.</summary>
internal sealed record AlternativeResponse(Type Type);
