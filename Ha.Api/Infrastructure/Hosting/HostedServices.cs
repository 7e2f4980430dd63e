namespace Ha.Api.Infrastructure.Hosting;

internal static class HostedServices
{
    /// <summary>Registers a hosted service that other services can depend on.</summary>
    public static IServiceCollection AddRunning<T>(this IServiceCollection parts) where T : class, IHostedService =>
        parts.AddSingleton<T>().AddHostedService(provider => provider.GetRequiredService<T>());
}
