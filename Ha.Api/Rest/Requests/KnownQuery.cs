using Ha.Api.Rest.Problems;
using Ha.Core.Contracts;

namespace Ha.Api.Rest.Requests;

/// <summary>Endpoint metadata: the query parameters that an endpoint knows.</summary>
internal sealed record KnownQuery(ImmutableArray<KnownParameter> Parameters)
{
    private static readonly KnownQuery None = new([]);

    /// <summary>Rejects unknown parameters, so that a mistyped filter does not return a plausible result.</summary>
    public static async ValueTask<object?> Filter(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        var request = context.HttpContext.Request;
        var known = (context.HttpContext.GetEndpoint()?.Metadata.GetMetadata<KnownQuery>() ?? None).Parameters
            .Select(parameter => parameter.Name).ToArray();
        var accepted = known.Length == 0 ? "This endpoint accepts none."
            : $"Valid parameters: {string.Join(", ", known)}.";
        ImmutableArray<ProblemError> errors =
        [
            .. request.Query.Keys.Where(key => !known.Contains(key))
                .Select(key => new ProblemError("?" + key, $"Unknown parameter. {accepted}")),
        ];
        return errors.IsEmpty ? await next(context) : ProblemResult.Malformed(errors);
    }
}

/// <summary>One query parameter, as the OpenAPI document shows it.</summary>
/// <param name="Choices">The allowed values. Default: any text.</param>
/// <param name="Limits">The numeric range and default, if any.</param>
internal sealed record KnownParameter(
    string Name, string Description, ImmutableArray<string> Choices = default,
    (int Min, int Max, int Usual)? Limits = null)
{
    public static readonly KnownParameter Cursor = new("cursor",
        "The position to continue from, taken from the previous page's 'nextLink'.");

    public bool IsRequired { get; init; }

    /// <summary>Whether it is a non-negative integer without further limits.</summary>
    public bool IsNumber { get; init; }

    /// <summary>Whether the endpoint takes it as an argument. Otherwise shared code reads it.</summary>
    public bool IsBound { get; init; } = true;

    public static KnownParameter Limit(int usual, int max) =>
        new("limit", "The maximum number of items per page.", Limits: (1, max, usual));
}
