using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Ipvs;

/// <summary>
/// The health of one virtual server's real servers, and the IPVS rules that follow from it. It does no I/O.
/// </summary>
internal sealed class ServerPool
{
    private readonly List<Server> servers;
    private bool hadQuorum;
    private bool hasOptions;

    /// <param name="table">A server that an existing service does not use must pass its checks first.</param>
    public ServerPool(VirtualServer definition, Dictionary<string, IpvsService> table, MonotonicTime now)
    {
        Definition = definition;
        var known = table.GetValueOrDefault(Key);
        servers = [.. definition.Servers.Select(server =>
        {
            var address = new HostPort(server.Address, server.Port ?? definition.Port ?? 0).ToString();
            var start = known is null || server is { Backup: true } or { Weight: 0 }
                || known.Destinations.GetValueOrDefault(address).Weight > 0 ? CheckStart.Healthy : CheckStart.Unhealthy;
            return new Server(server, address, [.. RealServerChecks.Of(definition, server)
                .Select(check => (check, new HealthCheck(check with { StartAs = start }, now)))]);
        })];
        foreach (var server in servers) server.WasUp = server.IsUp;
        hadQuorum = HasQuorum;
    }

    public VirtualServer Definition { get; }

    /// <summary>The service in <see cref="IpvsTable.Parse"/>.</summary>
    public string Key => Definition.FirewallMark is { } mark ? $"-f {mark}"
        : $"{(Definition.Protocol == TransportProtocol.Udp ? "-u" : "-t")} "
            + new HostPort(Definition.Address!, Definition.Port!.Value);

    /// <summary>The service in a rule, where a firewall mark also needs its address family.</summary>
    public string Selector => Definition.FirewallMark is not null && servers[0].Address[0] == '[' ? $"{Key} -6" : Key;

    public IEnumerable<(CheckDefinition Definition, HealthCheck State)> Checks =>
        servers.SelectMany(static server => server.Checks);

    /// <summary>Whether persistence would keep sending new connections to a failed server of weight 0.</summary>
    public bool NeedsTemplateExpiry => Definition is { Quiesce: true, Persistence: not null };

    private string Scheduler => Definition.Scheduler ?? VirtualServer.DefaultScheduler;

    private bool HasQuorum => servers.Where(static server => server is { IsUp: true, IsBackup: false })
        .Sum(static server => server.Weight) >= (Definition.Quorum ?? 1);

    /// <summary>The rules that make the kernel's service match. Servers are added before others are removed.</summary>
    public IEnumerable<string> Rules(Dictionary<string, IpvsService> table)
    {
        var present = table.GetValueOrDefault(Key);
        if (!hasOptions || present?.Scheduler != Scheduler)
        {
            yield return $"{(present is null ? "-A" : "-E")} {Selector} -s {Scheduler}"
                + (Definition.Persistence is { } time ? $" -p {(long)time.TotalSeconds}" : "")
                // Otherwise the clients that hash to a server with weight 0 are refused.
                + (Scheduler is "sh" or "mh" ? $" -b {Scheduler}-fallback" : "")
                + (Definition.OnePacket == true ? " -o" : "");
        }

        var (destinations, wanted) = (present?.Destinations ?? [], Wanted());
        foreach (var (address, next) in wanted.OrderBy(static entry => entry.Value.Weight == 0))
        {
            var exists = destinations.TryGetValue(address, out var old);
            var method = next.Forwarding switch
            {
                ForwardingMethod.Nat => "-m", ForwardingMethod.Direct => "-g", ForwardingMethod.Tunnel => "-i",
            };
            if (!exists || next != old with { Active = 0, Inactive = 0 })
                yield return $"{(exists ? "-e" : "-a")} {Selector} -r {address} {method} -w {next.Weight}";
        }

        foreach (var address in destinations.Keys.Except(wanted.Keys)) yield return $"-d {Selector} -r {address}";
    }

    public void NoteApplied() => hasOptions = true;

    /// <summary>The hooks for the changes since the last call, each with its server, or the service's id.</summary>
    public List<(string Subject, ServerHook Hook)> TakeHooks()
    {
        List<(string, ServerHook)> due = [];
        void Add(string subject, IEnumerable<ServerHook> hooks, bool isUp) =>
            due.AddRange(hooks.Where(hook => hook.On == ServerTransition.Up == isUp).Select(hook => (subject, hook)));
        foreach (var server in servers.Where(static server => server.IsUp != server.WasUp))
            Add($"{Definition.Id}/{server.Address}", server.Definition.Hooks, server.WasUp = server.IsUp);
        if (hadQuorum != HasQuorum) Add(Definition.Id, Definition.Hooks, hadQuorum = HasQuorum);
        return due;
    }

    public VirtualServerStatus Describe(string node, Dictionary<string, IpvsService> table)
    {
        var destinations = table.GetValueOrDefault(Key)?.Destinations ?? [];
        return new()
        {
            Id = Definition.Id, Node = node, Protocol = Definition.Protocol ?? default, Scheduler = Scheduler,
            Address = Definition.FirewallMark is { } mark ? $"fwmark {mark}" : Key[3..],
            Servers =
            [
                .. from server in servers
                let entry = destinations.GetValueOrDefault(server.Address)
                select new RealServerStatus
                {
                    Address = server.Address, Forwarding = ForwardingOf(server), IsUp = server.IsUp,
                    IsBackup = server.IsBackup, Detail = server.Failed?.Detail, Weight = entry.Weight,
                    ActiveConnections = entry.Active, InactiveConnections = entry.Inactive,
                },
            ],
        };
    }

    private ForwardingMethod ForwardingOf(Server server) =>
        server.Definition.Forwarding ?? Definition.Forwarding ?? default;

    private Dictionary<string, IpvsDestination> Wanted()
    {
        var usesBackups = !HasQuorum && servers.Exists(static server => server is { IsBackup: true, IsUp: true });
        bool IsUsed(Server server) => server.IsUp && server.IsBackup == usesBackups;
        return servers.Where(server => IsUsed(server) || (Definition.Quiesce == true && !server.IsBackup)).ToDictionary(
            static server => server.Address, server =>
                new IpvsDestination(ForwardingOf(server), IsUsed(server) ? server.Weight : 0));
    }

    private sealed record Server(
        RealServer Definition, string Address, List<(CheckDefinition, HealthCheck State)> Checks)
    {
        public HealthCheck? Failed => Checks.Find(static check => check.State.Verdict == CheckVerdict.Unhealthy).State;

        public bool IsUp => Failed is null;

        public bool WasUp { get; set; }

        public bool IsBackup => Definition.Backup == true;

        public int Weight => Definition.Weight ?? 1;
    }
}
