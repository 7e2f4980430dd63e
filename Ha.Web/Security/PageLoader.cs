using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Endpoints;

namespace Ha.Web.Security;

/// <summary>
/// A navigation carries the cookie, but not the <see cref="SessionKey"/>. It gets an empty document, whose script
/// requests the page with the key.
/// </summary>
internal sealed class PageLoader(RequestDelegate next)
{
    private const string Script = "assets/page-loader.js";

    /// <summary>Notes that a request has the cookie of a current session without its key.</summary>
    public static void NoteMissingKey(HttpContext context) => context.Items[typeof(PageLoader)] = true;

    public Task InvokeAsync(HttpContext context)
    {
        var metadata = context.GetEndpoint()?.Metadata;
        // The sign-in form belongs to no session, and a second request would replace an error's trace id.
        if (!context.Items.ContainsKey(typeof(PageLoader)) || !HttpMethods.IsGet(context.Request.Method)
            || context.Request.Headers.ContainsKey(SessionKey.Name)
            || metadata?.GetMetadata<ComponentTypeMetadata>() is null
            || context.Request.Path.StartsWithSegments("/sign-in") || context.Request.Path.StartsWithSegments("/error"))
            return next(context);

        var script = metadata.GetMetadata<ResourceAssetCollection>()?[Script] ?? Script;
        context.Response.ContentType = "text/html; charset=utf-8";
        // dotnet watch inserts its script before </body>.
        return context.Response.WriteAsync($"<!DOCTYPE html><script src=\"/{script}\"></script>"
            + "<noscript>The dashboard needs JavaScript.</noscript></body>", context.RequestAborted);
    }
}
