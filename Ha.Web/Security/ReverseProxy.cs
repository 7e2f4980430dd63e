using Microsoft.AspNetCore.HttpOverrides;

namespace Ha.Web.Security;

/// <summary>Supports a TLS-terminating reverse proxy, where the request's scheme differs from the browser's.</summary>
internal static class ReverseProxy
{
    public static void UseProxyInFront(this WebApplication app)
    {
        // A client that forges the scheme affects only its own cookie.
        var scheme = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedProto };
        scheme.KnownProxies.Clear();
        scheme.KnownIPNetworks.Clear();
        app.UseForwardedHeaders(scheme);
        // Sign-in attempts are limited per address, so only a local proxy is trusted to forward it.
        app.UseForwardedHeaders(new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedFor });
        app.Use(static (context, next) =>
        {
            context.Response.OnStarting(static state => StayOnTheHost((HttpContext)state), context);
            return next(context);
        });
    }

    // Internal redirects omit scheme and host, so they also work if a proxy sends no forwarded headers.
    private static Task StayOnTheHost(HttpContext context)
    {
        var location = context.Response.Headers.Location.ToString();
        if (Uri.TryCreate(location, UriKind.Absolute, out var target) && target.Scheme is "http" or "https"
            && string.Equals(target.Authority, context.Request.Host.Value, StringComparison.OrdinalIgnoreCase))
            context.Response.Headers.Location = target.PathAndQuery + target.Fragment;
        return Task.CompletedTask;
    }
}
