using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Rest.Problems;
using Ha.Api.Rest.Requests;
using Microsoft.AspNetCore.Authorization;

namespace Ha.Api.Access.Security;

/// <summary>Per-client limits on request size and rate.</summary>
internal static class RequestLimits
{
    /// <summary>Commands are short; uploads have their own limit.</summary>
    public const long MaxBodyBytes = 64 * 1024;

    /// <summary>The routes for signing in, which have a request rate of their own.</summary>
    public const string SignInPath = "/auth/v1";

    // Headroom, so that ConnectionLimiter, which knows the trusted clients, rejects before Kestrel does.
    private const int MaxConnections = ApiOptions.MaxConnections + 200;

    public static void AddTo(WebApplicationBuilder builder, ApiOptions options)
    {
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            kestrel.Limits.MaxConcurrentConnections = MaxConnections;
            kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(10);
            // Headroom, so that most overlong URLs get a problem response instead of Kestrel's rejection.
            kestrel.Limits.MaxRequestLineSize = 2 * LargeRequests.MaxTargetLength;
            var places = kestrel.ApplicationServices.GetRequiredService<ConnectionLimiter>();
            var tls = TlsCertificate.AddTo(kestrel, options);
            kestrel.ConfigureEndpointDefaults(listen =>
            {
                listen.Use(next => connection => places.ServeAsync(connection, next));
                tls(listen);
            });
        });
        builder.Services.AddSingleton<ConnectionLimiter>();
    }

    // One rate per token, and per address for anonymous clients. Probes have their own, so that invalid tokens from the
    // same address cannot make the node look dead.
    public static void UseRequestRate(this IApplicationBuilder app, ApiOptions options)
    {
        var limit = new RateLimit(options.RequestBurst, TimeSpan.FromSeconds(1) / options.RequestsPerSecond);
        var detail = $"The rate limit of {options.RequestsPerSecond} requests per second is exceeded.";
        app.Use((context, next) => limit.Take(ClientOf(context)) is { } wait
            ? new ProblemResult(ProblemType.TooManyRequests, detail) { RetryAfter = wait }.ExecuteAsync(context)
            : next(context));
    }

    private static string ClientOf(HttpContext context) =>
        context.User.Identity is { IsAuthenticated: true, Name: { } name } ? $"actor {name}"
            : $"{KindOf(context)} {RefusedTokens.AddressOf(context)}";

    private static string KindOf(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is null ? "address"
        : context.Request.Path.StartsWithSegments(SignInPath, StringComparison.OrdinalIgnoreCase) ? "sign-in" : "probe";
}
