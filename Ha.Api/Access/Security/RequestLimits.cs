using System.Threading.RateLimiting;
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
    private const int PeriodsPerSecond = 10;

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
            kestrel.ConfigureEndpointDefaults(listen =>
                listen.Use(next => connection => places.ServeAsync(connection, next)));
        });
        builder.Services.AddSingleton<ConnectionLimiter>();
        AddRate(builder.Services, options);
    }

    private static string KindOf(HttpContext context) =>
        context.GetEndpoint()?.Metadata.GetMetadata<IAllowAnonymous>() is null ? "address"
        : context.Request.Path.StartsWithSegments(SignInPath, StringComparison.OrdinalIgnoreCase) ? "sign-in" : "probe";

    // One rate per token, and per address for anonymous clients. Probes have their own, so that invalid tokens from the
    // same address cannot make the node look dead.
    private static void AddRate(IServiceCollection parts, ApiOptions options) => parts.AddRateLimiter(limiter =>
    {
        limiter.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(context =>
            RateLimitPartition.GetTokenBucketLimiter(
                context.User.Identity is { IsAuthenticated: true, Name: { } name }
                    ? $"actor {name}"
                    : $"{KindOf(context)} {RefusedTokens.AddressOf(context)}",
                _ => new TokenBucketRateLimiterOptions
                {
                    TokenLimit = options.RequestBurst,
                    TokensPerPeriod = Math.Max(1, options.RequestsPerSecond / PeriodsPerSecond),
                    ReplenishmentPeriod = TimeSpan.FromSeconds(
                        Math.Max(1, options.RequestsPerSecond / PeriodsPerSecond) / (double)options.RequestsPerSecond),
                    QueueLimit = 0,
                }));
        limiter.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
        limiter.OnRejected = async (rejected, _) => await new ProblemResult(ProblemType.TooManyRequests,
            $"The rate limit of {options.RequestsPerSecond} requests per second is exceeded.")
        {
            RetryAfter = rejected.Lease.TryGetMetadata(MetadataName.RetryAfter, out var wait)
                ? wait : TimeSpan.FromSeconds(1),
        }.ExecuteAsync(rejected.HttpContext);
    });
}
