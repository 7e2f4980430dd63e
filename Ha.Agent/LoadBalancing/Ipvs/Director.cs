using Ha.Agent.Checks;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Hooks;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Ipvs;

/// <summary>
/// Keeps this node's IPVS table equal to the healthy real servers (docs/concepts/ipvs.md). Every node does so all the
/// time, so a failover moves only the virtual IP. Services that the configuration never had are left alone.
/// </summary>
internal sealed class Director : Feature
{
    private const int MaxConcurrentProbes = 16;
    private const int MaxQueuedHooks = 1024;
    private const int MaxNamedServers = 5;

    private static readonly TimeSpan TableInterval = TimeSpan.FromSeconds(2);

    private readonly NodeView view;
    private readonly IpvsTable table;
    private readonly HookRunner runner;
    private readonly string recordFile;
    private readonly Action changed;
    private readonly Lazy<HealthChecks> probes;
    private readonly OnDemandThread thread;
    private readonly OnDemandThread hookThread;
    private readonly ConcurrentQueue<CheckCompleted> results = new();
    private readonly ConcurrentQueue<(string Subject, ServerHook Hook)> hooks = new();
    private readonly Dictionary<long, HealthCheck> probing = [];
    private Dictionary<string, ServerPool> pools = [];
    private ImmutableArray<VirtualServer> configured;
    private string[]? owned;
    private MonotonicTime nextTable;
    private long lastProbe;

    /// <param name="changed">Requests a snapshot.</param>
    public Director(NodeView view, IpvsTable table, Func<CheckKind, ICheckKind> kinds, HookRunner runner,
        string runtimeDirectory, Action changed)
    {
        (this.view, this.table, this.runner, this.changed) = (view, table, runner, changed);
        recordFile = Path.Combine(runtimeDirectory, "ipvs-services");
        thread = new("ipvs", Turn, view.Warn);
        hookThread = new("ipvs hooks", RunNextHook, view.Warn);
        probes =
            new(() => new(kinds, Complete, concurrency: MaxConcurrentProbes), LazyThreadSafetyMode.PublicationOnly);
        if (File.Exists(recordFile)) thread.Wake();
    }

    public ImmutableArray<VirtualServerStatus> Status { get; private set; } = [];

    public static Director Of(AgentContext agent, CheckKinds kinds) => new(agent.View, new(agent.Environment.Variables),
        kinds.Of, new(agent.View, agent.Programs, agent.Environment.Variables), agent.Paths.RuntimeDirectory,
        agent.Publication.Renew);

    public static IEnumerable<ServiceFinding> FindProblems(VirtualServerStatus service)
    {
        var (id, node, remedy) = (service.Id, service.Node, VirtualServerMessages.RemedyCheckRealServers().Text);
        var down = service.Servers.Where(static server => !server.IsUp).Select(static server => server.Address)
            .Take(MaxNamedServers).ToList();
        if (service.Problem is { } problem)
        {
            yield return new(
                node, id, ServiceFinding.IpvsFailed, VirtualServerMessages.IpvsTableFailed(node, problem).Text,
                VirtualServerMessages.RemedyInstallIpvs().Text);
        }

        if (service.IsActive && service.Servers.All(static server => server.Weight == 0))
            yield return new(node, id, ServiceFinding.VirtualServerDown,
                VirtualServerMessages.VirtualServerDown(id, node).Text, remedy);
        else if (down.Count > 0)
            yield return new(node, id, ServiceFinding.RealServersDown,
                VirtualServerMessages.RealServersDown(id, node, down).Text, remedy);
    }

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        Status is { IsEmpty: false } status ? snapshot with { VirtualServers = status } : snapshot;

    public override IEnumerable<ServiceFinding> FindProblems() => Status.SelectMany(FindProblems);

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (!view.Configuration().VirtualServers.IsEmpty) thread.Wake();
    }

    /// <summary>
    /// After a graceful shutdown: removes the services, unless maintenance mode has left the clients here.
    /// </summary>
    public override void Leave()
    {
        thread.Dispose();
        if (pools.Count == 0 || view.Cluster()?.Maintenance == true) return;
        pools = [];
        new DefectGuard("The IPVS services could not be removed", view.Warn).Run(Synchronize);
    }

    public override void Dispose()
    {
        thread.Dispose();
        hookThread.Dispose();
        if (probes.IsValueCreated) probes.Value.Dispose();
    }

    private void Complete(CheckCompleted result)
    {
        results.Enqueue(result);
        thread.Wake();
    }

    private TimeSpan Turn()
    {
        var now = LoopClocks.Monotonic;
        if (view.Configuration().VirtualServers is var wanted && wanted != configured) Configure(wanted, now);
        while (results.TryDequeue(out var result))
        {
            if (probing.Remove(result.Number, out var check)
                && check.Complete(result.IsGood, result.Output, now) is not null)
                nextTable = now;
        }

        if (now >= nextTable) Synchronize();
        var next = nextTable;
        foreach (var (definition, check) in pools.Values.SelectMany(static pool => pool.Checks))
        {
            if (check.IsDue(now))
            {
                probes.Value.Run(new() { Number = ++lastProbe, Check = definition });
                probing[lastProbe] = check;
                check.Begin(now);
            }

            next = MonotonicTime.Min(next, check.NextDeadline);
        }

        return next - LoopClocks.Monotonic;
    }

    // An unchanged service keeps the state of its checks.
    private void Configure(ImmutableArray<VirtualServer> wanted, MonotonicTime now)
    {
        var kernel = IpvsTable.Read();
        pools = wanted.Where(service => service.Nodes.IsEmpty || service.Nodes.Contains(view.Node))
            .Select(static service =>
                (Hash: ConfigurationText.Hash(new ConfigurationDocument { VirtualServers = [service] }), service))
            .ToDictionary(
                static one => one.Hash, one => pools.GetValueOrDefault(one.Hash) ?? new(one.service, kernel, now));
        (configured, nextTable) = (wanted, now);
    }

    private void Synchronize()
    {
        nextTable = LoopClocks.Monotonic + TableInterval;
        var kernel = IpvsTable.Read();
        var selectors = pools.Values.Select(static pool => pool.Selector).ToList();
        // The record lets a restarted agent remove the services that the configuration has lost in the meantime.
        var stale = (owned ?? (File.Exists(recordFile) ? File.ReadAllLines(recordFile) : [])).Except(selectors)
            .Where(selector => kernel.ContainsKey(selector.Split(" -6")[0])).ToList();
        List<string> rules = [.. stale.Select(static selector => $"-D {selector}"),
            .. pools.Values.SelectMany(pool => pool.Rules(kernel))];
        var error = rules.Count == 0 ? null : table.Apply(rules);
        if (rules.Count > 0) kernel = IpvsTable.Read();
        if (rules.Count > 0 && pools.Values.Any(static pool => pool.NeedsTemplateExpiry))
            FileErrors.Catch(static () => File.WriteAllText("/proc/sys/net/ipv4/vs/expire_quiescent_template", "1"));
        foreach (var pool in pools.Values)
        {
            if (error is null) pool.NoteApplied();
            pool.TakeHooks().ForEach(Enqueue);
        }

        Publish([.. pools.Values.Select(pool => pool.Describe(view.Node, kernel) with
        {
            IsActive = HoldsAddressOf(pool.Definition), Problem = pool.Rules(kernel).Any() ? error : null,
        })]);
        string[] next = [.. selectors, .. stale];
        if (!next.SequenceEqual(owned)) File.WriteAllLines(recordFile, owned = next);
    }

    // Any virtual IP may bring the clients of a firewall mark.
    private bool HoldsAddressOf(VirtualServer service) => view.Cluster()?.Groups.Any(group =>
        group.ActiveOn.Contains(view.Node)
        && group.Resources.Any(
            resource => resource.Vip is { } vip && vip.Address == (service.Address ?? vip.Address))) == true;

    private void Publish(ImmutableArray<VirtualServerStatus> next)
    {
        if (next.Length == Status.Length
            && next.Zip(Status).All(static pair => pair.First.Servers.SequenceEqual(pair.Second.Servers)
            && pair.First == pair.Second with { Servers = pair.First.Servers })) return;
        Status = next;
        changed();
    }

    private void Enqueue((string Subject, ServerHook Hook) due)
    {
        if (hooks.Count < MaxQueuedHooks) hooks.Enqueue(due);
        else view.Report(
            EventKind.HooksLeftOut, EventSeverity.Warning, due.Subject, HookMessages.HooksSkipped(1, MaxQueuedHooks));
        hookThread.Wake();
    }

    private TimeSpan RunNextHook()
    {
        if (!hooks.TryDequeue(out var due)) return TimeSpan.FromHours(1);
        var (subject, hook) = due;
        runner.Run(
            subject, ValueText.Of(hook.On), new(CommandSyntax.Split(hook.Command), hook.User), RoleHook.DefaultTimeout);
        return TimeSpan.Zero;
    }
}
