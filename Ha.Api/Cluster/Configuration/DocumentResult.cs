using System.Reflection;
using Ha.Api.Access.Masking;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Masking;
using Microsoft.AspNetCore.Http.Metadata;

namespace Ha.Api.Cluster.Configuration;

/// <summary>200: one version of the cluster configuration, with its ETag.</summary>
internal sealed record DocumentResult(ConfigurationView Version, ClusterSnapshot? Cluster)
    : IResult, IEndpointMetadataProvider, IStatusCodeHttpResult
{
    public int? StatusCode => StatusCodes.Status200OK;

    public static void PopulateMetadata(MethodInfo method, EndpointBuilder builder) => builder.Metadata.Add(
        new ProducesResponseTypeMetadata(StatusCodes.Status200OK, typeof(ConfigurationDocument), ["application/json"]));

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.Headers.ETag = $"\"{ConfigurationTag.Of(Version.Version, Cluster)}\"";
        var text = Version.Document!.Value.Span;
        return httpContext.Response.WriteAsJsonAsync(
            MaskFilter.MaskOf(httpContext) is null ? HiddenSecrets.Hide(text) : HiddenSecrets.HideAll(text),
            ApiJson.Shared.JsonNode, contentType: null, httpContext.RequestAborted);
    }
}

/// <summary>Endpoint metadata that raises the limit of the request body size.</summary>
internal sealed record BodyLimit(long? MaxRequestBodySize) : IRequestSizeLimitMetadata;
