using Ha.Agent.LoadBalancing.Services;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Core.Catalog.ForwardingMessages;

namespace Ha.Agent.Forwarding;

/// <summary>One reading of the kernel's counters, and what can be looked up if they show a fault.</summary>
/// <param name="Growth">That of each service, by its id.</param>
/// <param name="PassesProbes">Whether the probes of a service pass this node; null if that is unknown.</param>
/// <param name="HasKnownClient">Whether a client that has passed before has just tried a service.</param>
/// <param name="FirewallRevision">Changes with the rules of other programs.</param>
internal sealed record ForwardingReading(MonotonicTime At, DateTimeOffset Wall, Dictionary<string, FlowCounts> Growth,
    Func<string, bool?> PassesProbes, Func<ForwardedService, bool> HasKnownClient, Lazy<long> FirewallRevision);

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

    // No probe has a reply, so a node without clients remembers this until its firewall changes.
    private (string Service, long Firewall)? lostReplies;

    /// <param name="serving">The services whose clients arrive here.</param>
    public void Read(List<SelectedServers> serving, ForwardingReading reading)
    {
        histories = serving.Where(static one => !one.Targets.IsEmpty).ToDictionary(static one => one.Service.Id,
            one => Advance(histories.GetValueOrDefault(one.Service.Id), one, reading));
        readAt = reading.Wall;
        if (histories.FirstOrDefault(one => one.Value.LostReplies >= MinDropped && reading.Growth[one.Key].Replied > 0)
            .Key is { } failing) lostReplies = (failing, reading.FirewallRevision.Value);
        else if (lostReplies is var (service, firewall) && (!reading.Growth.TryGetValue(service, out var counts)
            || counts.Received > 0 || reading.FirewallRevision.Value != firewall)) ForgetLostReplies();
    }

    /// <summary>An operator has confirmed the repair.</summary>
    public void ForgetLostReplies() => lostReplies = null;

    /// <param name="error">Why the rules cannot be installed.</param>
    /// <param name="dropped">A probe that does not pass this node.</param>
    /// <param name="open">The connections of each server id.</param>
    public IEnumerable<ServiceFinding> Find(
        List<SelectedServers> serving, string? error, ForwardProbe? dropped, Dictionary<uint, int> open) =>
        error is not null ? [Finding(node, ForwardingRulesFailed(node, error), ForwardingRulesRemedy(), serving)]
        : serving.Select(one => Find(one, open)).Append(FindRisk(dropped)).OfType<ServiceFinding>();

    private History Advance(History history, SelectedServers selected, ForwardingReading reading)
    {
        var (counts, now) = (reading.Growth[selected.Service.Id], reading.At);
        var passesProbes = reading.PassesProbes(selected.Service.Id);
        long? firewall = passesProbes == false ? reading.FirewallRevision.Value : null;
        // In the reading that spans a change, the former rules may have admitted the client.
        var admitsSome = passesProbes == true
            || (firewall is not null && firewall == history.Firewall && (history.AdmitsSome || counts.Passed > 0));
        var isRepaired = admitsSome && !history.AdmitsSome;
        if (history.Of?.IsSameAs(selected) != true || now - history.At >= Memory || isRepaired) history = default;
        if (counts == default) return history with { AdmitsSome = admitsSome, Firewall = firewall };
        var dropped = counts.Passed > 0 ? 0 : history.Dropped + Math.Sign(counts.Remote);
        var isSameFault = dropped == 0 ? history.UnansweredSince is not null || history.LostReplies > 0
            : history.DropsKnownClient || history.Dropped is > 0 and < MinDropped;
        return new(selected, now)
        {
            Dropped = dropped, AdmitsSome = admitsSome, Firewall = firewall,
            Since = isSameFault ? history.Since : readAt,
            DropsKnownClient =
                dropped >= MinDropped && (history.DropsKnownClient || reading.HasKnownClient(selected.Service)),
            LostReplies = counts.Received > 0 ? 0 : history.LostReplies + Math.Sign(counts.Replied),
            UnansweredSince = counts.Received + counts.Returned > 0 ? null
                : history.UnansweredSince ?? (counts.Passed > 0 ? now : null),
        };
    }

    private ServiceFinding? FindRisk(ForwardProbe? dropped) => dropped is not null
        ? Finding(node, ForwardingProbesDropped(node, dropped.Service),
            ForwardingRisks.IsOnFilteringBridge(dropped.Server with { Host = dropped.Address })
                ? ForwardingBridgeRemedy() : ForwardingFirewallRemedy())
        : lostReplies is var (service, _)
            ? Finding(node, ForwardingRepliesWereDropped(node, service), ForwardingFirewallRemedy()) : null;

    private ServiceFinding? Find(SelectedServers selected, Dictionary<uint, int> open)
    {
        var (service, history) = (selected.Service, histories.GetValueOrDefault(selected.Service.Id));
        if (history is { DropsKnownClient: true, AdmitsSome: true })
            return Finding(service.Id, ForwardingDroppedSome(node, service.Id), ForwardingDroppedSomeRemedy());
        if (history.DropsKnownClient && ForwardingRisks.IsOnFilteringBridge(service.Listeners[0].Address))
            return Failure(ForwardingDroppedByBridge(node, service.Id), ForwardingBridgeRemedy());
        if (history.DropsKnownClient) return Failure(ForwardingDropped(node, service.Id), ForwardingFirewallRemedy());
        if (history.LostReplies >= MinDropped)
            return Failure(ForwardingRepliesDropped(node, service.Id), ForwardingFirewallRemedy());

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

    /// <param name="At">The time of the last traffic.</param>
    private readonly record struct History(SelectedServers? Of, MonotonicTime At)
    {
        /// <summary>The consecutive readings in which no new client has passed.</summary>
        public int Dropped { get; init; }

        /// <summary>The same for the servers' first replies.</summary>
        public int LostReplies { get; init; }

        /// <summary>A firewall that drops only strangers does its job.</summary>
        public bool DropsKnownClient { get; init; }

        /// <summary>Whether the present rules have let a probe or a new client pass.</summary>
        public bool AdmitsSome { get; init; }

        /// <summary>The revision of the firewall, while it drops the probes.</summary>
        public long? Firewall { get; init; }

        public MonotonicTime? UnansweredSince { get; init; }

        /// <summary>The last reading before the fault.</summary>
        public DateTimeOffset? Since { get; init; }
    }
}
