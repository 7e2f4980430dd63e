namespace Ha.Web.Security;

/// <summary>Forbids content from other hosts, inline code, framing and caching.</summary>
internal static class SecurityHeaders
{
    /// <summary>
    /// Blazor Server with its script from a file needs neither 'unsafe-inline' nor 'unsafe-eval'; its WebSocket goes to
    /// the page's own host, which 'self' covers. A page whose node has failed also probes the other dashboards.
    /// </summary>
    private const string ContentSecurityPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
        + "form-action 'self'; base-uri 'self'; frame-ancestors 'none'; connect-src 'self'";

    public static void UseSecurityHeaders(this WebApplication app) => app.Use((context, next) =>
    {
        var headers = context.Response.Headers;
        var others = context.RequestServices.GetRequiredService<OtherDashboards>().Of(context.Request);
        headers.ContentSecurityPolicy = string.Join(' ', [ContentSecurityPolicy, .. others, .. RefreshSockets(app)]);
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=(), usb=()";
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        var path = context.Request.Path;
        if (!path.StartsWithSegments("/assets") && !path.StartsWithSegments("/_framework"))
        {
            // With any other value, the antiforgery system logs a warning for each page.
            headers.CacheControl = "no-cache, no-store";
        }

        return next(context);
    });

    // dotnet watch refreshes the page through these.
    private static string[] RefreshSockets(WebApplication app) => app.Environment.IsDevelopment()
        ? app.Configuration["AUTO_RELOAD_WS_ENDPOINT"]?.Split(',') ?? [] : [];
}
