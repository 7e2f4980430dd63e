using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>Reports the progress of a drain, on both of its nodes.</summary>
internal sealed class DrainEvents(KeeperCallbacks callbacks, EventRateLimit rateLimit)
{
    public static Message? AsCause(string? filterError) =>
        filterError is null ? null : DrainMessages.DrainFilterFailed(filterError);

    public void ReportDrain(ManagedAddress vip, EventSeverity severity, Message message) =>
        callbacks.Report(EventKind.ClientsDrained, severity, vip.Resource, message);

    public void PostDrainProgress(ManagedAddress vip, DrainingClients left, MonotonicTime now)
    {
        left.Reported = (left.Count, now);
        callbacks.Post(new ClientsDraining(vip.Resource,
            new(left.Count, DateTimeOffset.UtcNow + (left.Until - now)) { IsUnlimited = left.IsUnlimited }));
    }

    public void ReportRestoredRules(ManagedAddress vip, bool wereReset)
    {
        if (rateLimit.Allows(EventKind.ClientsDrained, vip.Resource, out var repeats))
            ReportDrain(vip, EventSeverity.Warning, DrainMessages.DrainRulesRestored(vip.AddressText, repeats));
        // Incidents record every reset. The pause between repairs bounds the rate.
        if (wereReset) ReportDrain(vip, EventSeverity.Warning, DrainMessages.DrainInterrupted(vip.AddressText));
    }
}
