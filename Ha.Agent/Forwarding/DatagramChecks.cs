using Ha.Agent.Checks;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>Runs the UDP and DNS checks of forwarded services, and adds their results to HAProxy's states.</summary>
/// <param name="completed">Called on another thread when <see cref="Advance"/> has a result to take.</param>
internal sealed class DatagramChecks(Func<CheckKind, ICheckKind> kinds, Action completed) : IDisposable
{
    private const int MaxConcurrentProbes = 16;

    private static readonly TimeSpan DefaultInterval = TimeSpan.FromSeconds(2);

    /// <summary>A healthy UDP port is silent, so its probe lasts almost this long.</summary>
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromMilliseconds(250);

    /// <summary>Linux sends each address one ICMP error a second, after a burst of six.</summary>
    private static readonly TimeSpan ErrorInterval = TimeSpan.FromMilliseconds(1100);

    /// <summary>Other senders can use up a host's errors, so a port that is down needs this long without one.</summary>
    private static readonly TimeSpan SilenceOfReturn = 9 * ErrorInterval;

    private readonly Dictionary<string, MonotonicTime> nextProbeOfHost = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<CheckCompleted> results = new();
    private readonly Dictionary<long, Probe> probing = [];
    private volatile Dictionary<(uint Id, ServerCheck Check), List<Probe>> servers = [];
    private ImmutableArray<ForwardedService> configured;
    private HealthChecks? probes;
    private long lastProbe;

    public bool IsProbing => probing.Count > 0;

    /// <returns>When the next probe is due.</returns>
    public MonotonicTime Advance(ImmutableArray<ForwardedService> services, MonotonicTime now)
    {
        if (services != configured)
        {
            Configure(configured = services, now);
            nextProbeOfHost.Clear();
        }

        while (results.TryDequeue(out var result))
        {
            if (!probing.Remove(result.Number, out var probe)) continue;
            var silence = probe.State.Verdict == CheckVerdict.Unhealthy ? SilenceOfReturn : TimeSpan.Zero;
            if (probe.IsUdp && !result.IsGood) probe.RejectedAt = now;
            probe.IsRejected = !result.IsGood || now < probe.RejectsClientsUntil || now < probe.RejectedAt + silence;
            probe.State.Complete(!probe.IsRejected,
                result.IsGood && probe.IsRejected ? ForwardingMessages.ForwardingRejected().Text : result.Output, now);
        }

        var all = servers.Values.SelectMany(static ofServer => ofServer).ToList();
        // The closed ports of one host would compete for its errors, and the losers would pass.
        var rationed = all.Where(static probe => probe is { IsUdp: true, IsRejected: true })
            .Select(static probe => probe.Server.Address.Host).ToHashSet(StringComparer.Ordinal);
        var next = MonotonicTime.Never;
        foreach (var probe in all.OrderBy(static probe => probe.State.NextDeadline))
        {
            var host = probe.Server.Address.Host;
            var turn = probe.IsUdp && rationed.Contains(host) ? nextProbeOfHost.GetValueOrDefault(host, now) : now;
            if (probe.State.IsDue(now) && now >= turn)
            {
                probes ??= new(kinds, Complete, concurrency: MaxConcurrentProbes);
                probes.Run(new() { Number = ++lastProbe, Check = probe.Definition });
                probing[lastProbe] = probe;
                probe.State.Begin(now);
                if (probe.IsUdp) nextProbeOfHost[host] = now + ErrorInterval;
            }

            next = MonotonicTime.Min(next, MonotonicTime.Max(turn, probe.State.NextDeadline));
        }

        return next;
    }

    /// <summary>Fails the probes of servers that reject clients. These can get all errors, and a probe none.</summary>
    public void ReadRejections(Dictionary<string, (long Packets, long Bytes)> counters, MonotonicTime now)
    {
        foreach (var probe in servers.Values.SelectMany(static all => all).Where(static probe => probe.IsUdp))
        {
            var count = counters.GetValueOrDefault(ForwardRules.CounterName(FlowCounter.Rejected, probe.Server.Id));
            if (count.Packets > probe.Rejections)
                (probe.RejectedAt, probe.RejectsClientsUntil) = (now, now + (2 * ErrorInterval));
            probe.Rejections = count.Packets;
        }
    }

    /// <summary>Any thread.</summary>
    public HaproxyBackend AddTo(HaproxyBackend backend, ForwardedService service)
    {
        if (ForwardedService.AgentCheckOf(service.Definition) is not { } check) return backend;
        var ids = service.Servers.ToDictionary(static server => server.Name, static server => server.Id);
        ImmutableArray<HaproxyServer> states = [.. backend.Servers.Select(server =>
            server.Admin != HaproxyServerAdmin.Maintenance
            && servers.TryGetValue((ids.GetValueOrDefault(server.Name), check), out var all)
                ? AddTo(server, all.Select(static probe => probe.State).MaxBy(Severity)!) : server)];
        var up = states.Where(static server => server.State is HaproxyServerState.Up or HaproxyServerState.Unchecked)
            .ToLookup(static server => server.IsBackup);
        return backend with
        {
            Servers = states, IsUp = backend.IsUp && up.Count > 0,
            ActiveServers = up[false].Count(), BackupServers = up[true].Count(),
        };
    }

    public void Dispose() => probes?.Dispose();

    private static (bool, bool) Severity(HealthCheck check) =>
        (check.Verdict == CheckVerdict.Unhealthy, check.State is not (CheckState.Healthy or CheckState.Recovering));

    // As in HAProxy, a first check that fails takes a server out.
    private static HaproxyServer AddTo(HaproxyServer server, HealthCheck check)
    {
        var isPending = check is { State: CheckState.Unknown, Detail: "" };
        var isDown = check.Verdict != CheckVerdict.Healthy && !isPending;
        var isChanging = check.State is CheckState.Unknown or CheckState.Failing or CheckState.Recovering;
        server = server with
        {
            Check = new(isPending ? "INI" : HaproxyServerCheck.ByAgent, check.Detail, "", null, null, 0, 0),
        };
        return server.Admin == HaproxyServerAdmin.Drain && !isDown
            ? server with { State = HaproxyServerState.Drain, Status = "DRAIN" }
            : server with
            {
                State = isDown ? HaproxyServerState.Down : HaproxyServerState.Up,
                Status = (isDown ? "DOWN" : "UP") + (isChanging ? " 1/2" : ""),
            };
    }

    // A host that is off does not reject a datagram, so only the ping notices it.
    private static IEnumerable<CheckDefinition> DefinitionsOf(ForwardedServer server, ServerCheck check)
    {
        var interval = DurationText.TryParse(check.Interval ?? "") ?? DefaultInterval;
        var ping = new CheckDefinition
        {
            Id = server.Name, Kind = CheckKind.Ping, Interval = interval, Timeout = interval,
            Rise = check.Rise ?? 2, Fall = check.Fall ?? 3, HoldDown = TimeSpan.Zero, StartAs = CheckStart.Unknown,
        };
        ping = ping with
        {
            Parameters = ping.Parameters.Add(CheckParameters.Address, server.Address.Host)
                .Add(CheckParameters.Port, $"{check.Port ?? server.Address.Port}").Add(CheckParameters.Payload, "")
                .Add(CheckParameters.Server, server.Address.Host).Add(CheckParameters.Name, check.Host ?? ""),
        };
        return check.Type == ServerCheckType.Dns ? [ping with { Kind = CheckKind.Dns }]
            : [ping with { Kind = CheckKind.Udp, Timeout = SilenceTimeout }, ping];
    }

    private void Complete(CheckCompleted result)
    {
        results.Enqueue(result);
        completed();
    }

    private void Configure(ImmutableArray<ForwardedService> services, MonotonicTime now) => servers = (
        from service in services
        let check = ForwardedService.AgentCheckOf(service.Definition)
        where check is not null
        from server in service.Servers
        select KeyValuePair.Create((server.Id, check), servers.GetValueOrDefault((server.Id, check))
            ?? [.. DefinitionsOf(server, check).Select(one => new Probe(server, one, new(one, now)))])).ToDictionary();

    private sealed record Probe(ForwardedServer Server, CheckDefinition Definition, HealthCheck State)
    {
        public bool IsUdp => Definition.Kind == CheckKind.Udp;

        /// <summary>Whether the last probe has failed.</summary>
        public bool IsRejected { get; set; }

        /// <summary>The kernel's count, which outlasts the agent; null before the first reading.</summary>
        public long? Rejections { get; set; }

        public MonotonicTime? RejectsClientsUntil { get; set; }

        /// <summary>When the port has last rejected a probe or a client.</summary>
        public MonotonicTime? RejectedAt { get; set; }
    }
}
