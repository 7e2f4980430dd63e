using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Api.Rest.Requests;

/// <summary>The <c>nextLink</c> of a filtered list.</summary>
internal static class NextPage
{
    /// <summary>The request's own path and query, with another cursor.</summary>
    public static string Link(HttpRequest request, string cursor) => QueryHelpers.AddQueryString(
        request.Path, request.Query.Where(static pair => pair.Key != "cursor")
            .SelectMany(static pair => pair.Value, static (pair, value) => KeyValuePair.Create(pair.Key, value))
            .Append(KeyValuePair.Create("cursor", (string?)cursor)));
}
