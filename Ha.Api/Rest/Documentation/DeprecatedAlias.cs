namespace Ha.Api.Rest.Documentation;

/// <summary>Endpoint metadata: this route is the old name of another one and behaves the same.</summary>
/// <param name="Successor">The path that replaces it.</param>
internal sealed record DeprecatedAlias(string Successor);
