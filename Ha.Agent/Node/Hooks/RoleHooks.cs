using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Roles;

namespace Ha.Agent.Node.Hooks;

/// <summary>
/// Runs the role hooks of this node (docs/reference/hooks.md). A group's next role is determined only after its
/// previous hooks have ended, so they run in order, need no queue, and never begin for a role that the node has already
/// lost.
/// </summary>
internal sealed class RoleHooks : Feature
{
    private const int MaxConcurrentGroups = 4;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly NodeView view;
    private readonly HookRunner runner;
    private readonly RoleRecords records;
    private readonly OnDemandThread thread;
    private readonly Dictionary<string, RoleTracker> roles = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> busy = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<Action> jobs = new();
    private WorkerThreads? workers;

    public RoleHooks(AgentContext agent)
    {
        (view, records) = (agent.View, new(agent.Paths.RuntimeDirectory));
        runner = new(view, agent.Programs, agent.Environment.Variables);
        thread = new("role hooks", Turn, view.Warn);
    }

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (!view.Configuration().RoleHooks.IsEmpty) thread.Wake();
    }

    /// <summary>Waits for the running hooks, and runs those of <c>stop</c>.</summary>
    public override void Leave()
    {
        thread.Dispose();
        SpinWait.SpinUntil(() => busy.IsEmpty, RoleHook.DefaultTimeout);
        // In maintenance mode the groups keep running.
        if (view.Cluster() is not { Maintenance: false } cluster) return;
        foreach (var (group, role) in roles.Where(static entry => entry.Value.Stop())) Run(group, role, cluster);
    }

    public override void Dispose()
    {
        thread.Dispose();
        workers?.Dispose();
    }

    private TimeSpan Turn()
    {
        var configuration = view.Configuration();
        workers ??= new("role hook", MaxConcurrentGroups, () =>
        {
            if (jobs.TryDequeue(out var job)) job();
        });
        var groups = configuration.RoleHooks.Select(hook => configuration.GroupNamed(hook.Group)?.Id).OfType<string>()
            .ToHashSet();
        foreach (var gone in roles.Keys.Except(groups).ToList()) roles.Remove(gone);
        foreach (var group in groups.Where(group => busy.Count < MaxConcurrentGroups && !busy.ContainsKey(group)))
        {
            if (!roles.TryGetValue(group, out var role)) roles[group] = role = records.Read(group);
            if (view.Cluster() is not { } cluster || !role.Advance(configuration, cluster, LoopClocks.Monotonic))
                continue;
            busy[group] = true;
            jobs.Enqueue(() => Run(group, role, cluster));
            workers.Offer();
        }

        return PollInterval;
    }

    private void Run(string group, RoleTracker role, ClusterSnapshot cluster)
    {
        var name = ValueText.Of(role.Role!.Value);
        records.Write(group, null);
        foreach (var (hook, command) in role.Hooks(view.Configuration(), cluster))
        {
            runner.Run(hook.Id, name, new(command, hook.User), hook.Timeout ?? RoleHook.DefaultTimeout,
                $"HA_GROUP={group}", $"HA_ROLE={name}");
        }

        records.Write(group, role.Role);
        busy.TryRemove(group, out _);
        thread.Wake();
    }
}
