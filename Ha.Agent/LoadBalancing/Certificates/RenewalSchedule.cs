namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>When certificates are ordered, and when their expiry needs attention.</summary>
internal static class RenewalSchedule
{
    private static readonly TimeSpan ShortLifetime = TimeSpan.FromDays(10), ExpiryWarning = TimeSpan.FromDays(14);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMinutes(2), AfterRateLimit = TimeSpan.FromHours(3);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1), Day = TimeSpan.FromDays(1);

    /// <summary>When the next order is due; in the past if it is overdue.</summary>
    public static DateTimeOffset NextOrder(CertificateFacts facts, AcmeRecord record, DateTimeOffset now)
    {
        if (record.IsRequested || record.LastOrder is not { } last) return now;
        // A node with a wrong clock must not postpone the renewal.
        if (last > now + Day) last = DateTimeOffset.UnixEpoch;
        if (record.Failures > 0) return last + Backoff(facts, record);
        var due = facts.NotAfter - (facts.Lifetime / (facts.Lifetime < ShortLifetime ? 2 : 3));
        // A backdated certificate can be due on arrival, which must not cause a loop of orders.
        var earliest = last + Min(facts.Lifetime / 4, Day);
        return due > earliest ? due : earliest;
    }

    /// <summary>Whether the expiry is near. This begins well after an ACME renewal is due.</summary>
    public static bool IsExpiring(CertificateFacts facts, DateTimeOffset now) =>
        facts.NotAfter - now <= Min(ExpiryWarning, facts.Lifetime / 4);

    // At most four attempts in any hour: Let's Encrypt allows five failed validations for a name.
    private static TimeSpan Backoff(CertificateFacts facts, AcmeRecord record)
    {
        var limit = TimeSpan.FromTicks(Math.Clamp(facts.Lifetime.Ticks / 90, Hour.Ticks, Day.Ticks));
        var delay = Min(FirstRetry * Math.Pow(4, Math.Min(record.Failures - 1, 5)), limit);
        return record.IsRateLimited && delay < AfterRateLimit ? AfterRateLimit : delay;
    }

    private static TimeSpan Min(TimeSpan first, TimeSpan second) => first < second ? first : second;
}
