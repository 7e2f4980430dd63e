using System.Net;
using Ha.Api.Access.Audit;
using Ha.Api.Access.Security;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Problems;

namespace Ha.Api.Access.SignIn;

/// <summary>An allowance of failed attempts: <paramref name="Burst"/> at once, then one per interval.</summary>
internal sealed record AttemptLimit(string Key, int Burst, int IntervalSeconds);

/// <summary>
/// Limits failed sign-ins. An attempt is charged before it runs and refunded if it succeeds, so parallel attempts gain
/// nothing. Password limits always include the source, so that no client can lock a user out for the other clients.
/// </summary>
internal sealed class AttemptLimits(TimeProvider clock)
{
    private const int PruneAbove = 1024;

    private readonly Lock gate = new();
    private readonly long start = clock.GetTimestamp();

    // When each allowance is complete again. Only attempts that ran add entries, and their rate is bounded.
    private readonly Dictionary<string, TimeSpan> restoredAt = [];

    /// <summary>Separate from the limits for passwords, which users need when the provider is down.</summary>
    public static AttemptLimit[] OfProvider(HttpContext context) => OfSource(context, "provider");

    /// <summary>Unknown names have the same limits. A new password starts new ones.</summary>
    public static AttemptLimit[] OfPassword(HttpContext context, string name, AccountRecord? account)
    {
        var user = Secrets.HashOf($"{name.Trim().ToUpperInvariant()} {account?.Password.ChangedAt}");
        return
        [
            .. OfSource(context, "password"), new($"client {ClientOf(context)} {user}", 10, 60),
            new($"address {RefusedTokens.AddressOf(context)} {user}", 30, 20),
        ];
    }

    /// <summary>One limit for all sources: only a client that knows the password can exhaust it.</summary>
    public static AttemptLimit[] OfCode(AccountRecord account) =>
        [new($"code {account.Id} {account.Password.ChangedAt}", 5, 300)];

    /// <summary>Charges one attempt; returns the rejection instead if a limit is reached.</summary>
    public ProblemResult? Charge(AttemptLimit[] limits)
    {
        lock (gate)
        {
            var now = clock.GetElapsedTime(start);
            var wait = limits.Max(limit => Debt(limit) - ((limit.Burst - 1) * Interval(limit)));
            if (wait > TimeSpan.Zero)
            {
                return new(ProblemType.TooManyRequests,
                    $"Too many failed attempts. Retry in {Math.Ceiling(wait.TotalSeconds)} s.") { RetryAfter = wait };
            }

            if (restoredAt.Count > PruneAbove)
                foreach (var entry in restoredAt.Where(entry => entry.Value <= now)) restoredAt.Remove(entry.Key);
            foreach (var limit in limits) restoredAt[limit.Key] = now + Debt(limit) + Interval(limit);
            return null;

            TimeSpan Debt(AttemptLimit limit) =>
                restoredAt.TryGetValue(limit.Key, out var at) && at > now ? at - now : TimeSpan.Zero;
        }
    }

    public void Refund(AttemptLimit[] limits)
    {
        lock (gate)
        {
            foreach (var limit in limits.Where(limit => restoredAt.ContainsKey(limit.Key)))
                restoredAt[limit.Key] -= Interval(limit);
        }
    }

    // A dashboard is one address for all its browsers, so each browser that it reports has a smaller allowance within
    // that of the address. A client that forges the report exhausts only the allowance of its own address.
    private static AttemptLimit[] OfSource(HttpContext context, string method) =>
    [
        new($"{method} client {ClientOf(context)}", 30, 10),
        new($"{method} address {RefusedTokens.AddressOf(context)}", 120, 1),
    ];

    private static TimeSpan Interval(AttemptLimit limit) => TimeSpan.FromSeconds(limit.IntervalSeconds);

    private static string ClientOf(HttpContext context) =>
        IPAddress.TryParse(context.Request.Headers[AuditLog.ForHeader].ToString(), out var browser)
            ? $"{RefusedTokens.AddressOf(context)} {RefusedTokens.NameOf(browser)}" : RefusedTokens.AddressOf(context);
}
