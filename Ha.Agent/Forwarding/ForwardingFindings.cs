using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Core.Catalog.ForwardingMessages;

namespace Ha.Agent.Forwarding;

/// <summary>Finds out from counters why forwarded clients fail although the health checks pass.</summary>
internal sealed class ForwardingFindings(string node)
{
    /// <summary>A packet can be between two counters in one reading.</summary>
    public const int MinDropped = 2;

    /// <summary>Without packets, nothing shows whether they would still fail.</summary>
    public static readonly TimeSpan Memory = TimeSpan.FromMinutes(1);

    /// <summary>By then, the default health check has taken a failed server out.</summary>
    private static readonly TimeSpan MinUnanswered = TimeSpan.FromSeconds(10);

    private Dictionary<string, History> histories = [];
    private DateTimeOffset? readAt;

    /// <param name="serving">The services whose clients arrive here.</param>
    public void Read(List<SelectedServers> serving, Dictionary<string, FlowCounts> growth, MonotonicTime now,
        DateTimeOffset wall)
    {
        histories = serving.Where(static one => !one.Targets.IsEmpty).ToDictionary(static one => one.Service.Id,
            one => Advance(histories.GetValueOrDefault(one.Service.Id), one, growth[one.Service.Id], now));
        readAt = wall;
    }

    /// <param name="error">Why the rules cannot be installed.</param>
    /// <param name="dropped">A probe that does not pass this node.</param>
    /// <param name="open">The connections of each server id.</param>
    public IEnumerable<ServiceFinding> Find(
        List<SelectedServers> serving, string? error, ForwardProbe? dropped, Dictionary<uint, int> open)
    {
        if (error is not null)
            return [Finding(node, ForwardingRulesFailed(node, error), ForwardingRulesRemedy(), serving)];
        var found = serving.Select(one => Find(one, open)).OfType<ServiceFinding>();
        return dropped is null ? found : found.Append(Finding(node, ForwardingProbesDropped(node, dropped.Service),
            ForwardingRisks.IsOnFilteringBridge(dropped.Server with { Host = dropped.Address })
                ? ForwardingBridgeRemedy() : ForwardingFirewallRemedy()));
    }

    private History Advance(History history, SelectedServers selected, FlowCounts counts, MonotonicTime now)
    {
        if (history.Of?.IsSameAs(selected) != true || now - history.At >= Memory) history = default;
        if (counts == default) return history;
        var dropped = counts.Passed > 0 ? 0 : history.Dropped + Math.Sign(counts.Connections);
        var isSameFault = dropped > 0 ? history.Dropped > 0 : history.UnansweredSince is not null;
        return new(selected, dropped,
            counts.BytesOut > 0 ? null : history.UnansweredSince ?? (counts.Passed > 0 ? now : null), now,
            isSameFault ? history.Since : readAt);
    }

    private ServiceFinding? Find(SelectedServers selected, Dictionary<uint, int> open)
    {
        var (service, history) = (selected.Service, histories.GetValueOrDefault(selected.Service.Id));
        if (history.Dropped >= MinDropped && ForwardingRisks.IsOnFilteringBridge(service.Listeners[0].Address))
            return Failure(ForwardingDroppedByBridge(node, service.Id), ForwardingBridgeRemedy());
        if (history.Dropped >= MinDropped)
            return Failure(ForwardingDropped(node, service.Id), ForwardingFirewallRemedy());

        // A UDP server need not reply.
        if (history.At - history.UnansweredSince >= MinUnanswered
            && service.Listeners[0] is { UsesUdp: false, Address.Host: var vip })
            return Failure(ForwardingUnanswered(node, service.Id), ForwardingUnansweredRemedy(vip));

        return service.Definition.PreserveClientAddress != true && service.Servers
            .FirstOrDefault(server => open.GetValueOrDefault(server.Id) > ForwardRules.SourcePorts * 0.9) is { } full
            ? Finding(service.Id, ForwardingPortsExhausted(node, $"{full.Address}"), ForwardingPortsRemedy()) : null;

        ServiceFinding Failure(Message problem, Message remedy) =>
            Finding(service.Id, problem, remedy, selected) with { Since = history.Since };
    }

    private ServiceFinding Finding(
        string subject, Message problem, Message remedy, params List<SelectedServers> failing) =>
        new(node, subject, failing.Count > 0 ? ServiceFinding.NotForwarded : ServiceFinding.ForwardingAtRisk,
            problem.Text, remedy.Text) { Services = [.. failing.Select(static one => one.Service.Id)] };

    /// <param name="Dropped">The consecutive readings in which no new client has passed.</param>
    /// <param name="At">The time of the last traffic.</param>
    /// <param name="Since">The last reading before the fault.</param>
    private readonly record struct History(
        SelectedServers? Of, int Dropped, MonotonicTime? UnansweredSince, MonotonicTime At, DateTimeOffset? Since);
}
