namespace Ha.Api.Rest.Problems;

/// <summary>Endpoint metadata: the problems that an endpoint can return, for the OpenAPI document.</summary>
internal sealed record PossibleProblems(ImmutableArray<ProblemType> Types);

internal static class ProblemDocumentation
{
    /// <summary>Documents the problems of an endpoint, or of every endpoint in a group.</summary>
    public static T WithProblems<T>(this T builder, params ImmutableArray<ProblemType> types)
        where T : IEndpointConventionBuilder
    {
        builder.Add(endpoint => endpoint.Metadata.Add(new PossibleProblems(types)));
        return builder;
    }
}
