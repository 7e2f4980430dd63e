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
    private const int MinDropped = 2;

    /// <summary>By then, the default health check has taken a failed server out.</summary>
    private static readonly TimeSpan MinUnanswered = TimeSpan.FromSeconds(10);

    /// <summary>Without clients, nothing shows whether they would still fail.</summary>
    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(1);

    private Dictionary<string, History> histories = [];
    private string? passedChain;

    /// <param name="serving">The services whose clients arrive here.</param>
    /// <param name="droppingChain">Counts as harmless after a client has passed it.</param>
    public void Read(List<SelectedServers> serving, Dictionary<string, FlowCounts> growth, string? droppingChain,
        MonotonicTime now)
    {
        histories = serving.Where(static one => !one.Targets.IsEmpty).ToDictionary(static one => one.Service.Id,
            one => Advance(histories.GetValueOrDefault(one.Service.Id), one, growth[one.Service.Id], now));
        if (growth.Values.Any(static counts => counts.Passed > 0)) passedChain = droppingChain;
        if (histories.Values.Any(static history => history.Dropped >= MinDropped)) passedChain = null;
    }

    /// <param name="error">Why the rules cannot be installed.</param>
    /// <param name="open">The connections of each server id.</param>
    public IEnumerable<ServiceFinding> Find(
        List<SelectedServers> serving, string? error, string? droppingChain, Dictionary<uint, int> open)
    {
        if (error is not null)
            return [Finding(node, ForwardingRulesFailed(node, error), ForwardingRulesRemedy(), serving)];
        List<ServiceFinding> found = [.. serving.Select(one => Find(one, open)).OfType<ServiceFinding>()];
        return found.Count > 0 || droppingChain is null || droppingChain == passedChain ? found
            : [Finding(node, ForwardingMayBeDropped(node, droppingChain), ForwardingFirewallRemedy())];
    }

    private static History Advance(History history, SelectedServers selected, FlowCounts counts, MonotonicTime now)
    {
        if (history.Of?.IsSameAs(selected) != true || now - history.At >= Memory) history = default;
        return counts == default ? history
            : new(selected, counts.Passed > 0 ? 0 : history.Dropped + Math.Sign(counts.Connections),
                counts.BytesOut > 0 ? null : history.UnansweredSince ?? (counts.Passed > 0 ? now : null), now);
    }

    private ServiceFinding? Find(SelectedServers selected, Dictionary<uint, int> open)
    {
        var (service, history) = (selected.Service, histories.GetValueOrDefault(selected.Service.Id));
        if (history.Dropped >= MinDropped && ForwardingRisks.IsOnFilteringBridge(service.Listeners[0].Address))
            return Finding(service.Id, ForwardingDroppedByBridge(node, service.Id), ForwardingBridgeRemedy(), selected);
        if (history.Dropped >= MinDropped)
            return Finding(service.Id, ForwardingDropped(node, service.Id), ForwardingFirewallRemedy(), selected);

        // A UDP server need not reply.
        if (history.At - history.UnansweredSince >= MinUnanswered
            && service.Listeners[0] is { UsesUdp: false, Address.Host: var vip })
        {
            return Finding(
                service.Id, ForwardingUnanswered(node, service.Id), ForwardingUnansweredRemedy(vip), selected);
        }

        return service.Definition.PreserveClientAddress != true && service.Servers
            .FirstOrDefault(server => open.GetValueOrDefault(server.Id) > ForwardRules.SourcePorts * 0.9) is { } full
            ? Finding(service.Id, ForwardingPortsExhausted(node, $"{full.Address}"), ForwardingPortsRemedy()) : null;
    }

    private ServiceFinding Finding(
        string subject, Message problem, Message remedy, params List<SelectedServers> failing) =>
        new(node, subject, failing.Count > 0 ? ServiceFinding.NotForwarded : ServiceFinding.ForwardingAtRisk,
            problem.Text, remedy.Text) { Services = [.. failing.Select(static one => one.Service.Id)] };

    /// <param name="Dropped">The consecutive readings in which no new client has passed.</param>
    /// <param name="At">The time of the last traffic.</param>
    private readonly record struct History(
        SelectedServers? Of, int Dropped, MonotonicTime? UnansweredSince, MonotonicTime At);
}
