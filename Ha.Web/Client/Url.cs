using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Web.Client;

public static class Url
{
    /// <summary>Appends escaped query parameters, except those that are null.</summary>
    public static string Of(string path, params (string Name, object? Value)[] query) => QueryHelpers.AddQueryString(
        path, query.Select(static parameter => KeyValuePair.Create(parameter.Name, parameter.Value?.ToString())));

    /// <summary>Confirms the risks that the user has seen, and no others.</summary>
    public static string Confirming(string path, RiskReview? shown) => shown?.Permits(null) != false ? path
        : Of(path, ("confirm", "true"), ("baseVersion", shown.BaseVersion));
}
