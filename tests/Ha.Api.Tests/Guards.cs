using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Tests;

internal static class Guards
{
    /// <summary>The guard of a cluster without a mail server of its own.</summary>
    public static TargetGuard Of(WebhookOptions options, Func<IEnumerable<string>> virtualAddresses) =>
        new(options, virtualAddresses) { HasClusterMailServer = static () => false };
}
