using Ha.Agent.Linux.Programs;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The resource class of all configured HAProxies of this node, running or not.</summary>
internal sealed class HaproxyInstances(HaproxyContext context) : IAgentClass, IDisposable
{
    private readonly Lock gate = new();
    private readonly SortedDictionary<string, HaproxyInstance> byId = new(StringComparer.Ordinal);
    private ImmutableSortedDictionary<string, ImmutableArray<ServerIntent>> intents =
        ImmutableSortedDictionary.Create<string, ImmutableArray<ServerIntent>>(StringComparer.Ordinal);

    private bool closed;

    public CounterTap Counters { get; } = new();

    /// <summary>Adds what HAProxy cannot know about forwarded services to each status.</summary>
    public Func<HaproxyStatus, HaproxyStatus> Complete { private get; set; } = static status => status;

    public List<HaproxyInstance> All
    {
        get
        {
            lock (gate) return [.. byId.Values];
        }
    }

    public OperationResult Run(AgentCall call)
    {
        if (!HaproxySettings.Knows(call.Resource))
            return new(OperationOutcome.NotInstalled, UnknownResourceType.Diagnose(call.Resource).Text);
        if (Read(call.Resource, out var problem) is not { } settings)
            return new(OperationOutcome.NotConfigured, $"{problem}.");
        return Instance(call.Resource.Id, settings) is { } instance ? instance.Operations.Run(call, settings)
            : new(OperationOutcome.Cancelled, "The agent is shutting down.");
    }

    /// <summary>A running HAProxy that is no longer configured is monitored until it has stopped.</summary>
    public void Configure(IEnumerable<ResourceDefinition> definitions)
    {
        var configured = new HashSet<string>(StringComparer.Ordinal);
        foreach (var definition in definitions.Where(HaproxySettings.Knows))
        {
            configured.Add(definition.Id);
            if (Read(definition, out _) is { } settings)
                Instance(definition.Id, settings)?.State.Configure(settings);
        }

        List<HaproxyInstance> gone = [];
        lock (gate)
        {
            foreach (var (id, instance) in byId.Where(pair => !configured.Contains(pair.Key) && !pair.Value.IsRunning)
                .ToList())
            {
                byId.Remove(id);
                gone.Add(instance);
            }
        }

        foreach (var instance in gone) instance.Retire();
    }

    public void Apply(ApplyServerIntents effect)
    {
        HaproxyInstance? instance;
        lock (gate)
        {
            intents = intents.SetItem(effect.Resource, effect.Intents);
            instance = byId.GetValueOrDefault(effect.Resource);
        }

        instance?.Want(effect.Intents);
    }

    public ImmutableArray<HaproxyStatus> Status() => [.. All.Select(instance => Complete(instance.Status()))];

    /// <summary>The status for the agent's own monitoring and for the statistics. For one thread.</summary>
    public ImmutableArray<HaproxyStatus> PeriodicStatus(MonotonicTime now)
    {
        ImmutableArray<HaproxyStatus> statuses = [.. All.Select(instance => Complete(instance.PeriodicStatus(now)))];
        Counters.Offer(statuses);
        return statuses;
    }

    /// <summary>The files and directories of an HAProxy, separated by spaces; null if there is none.</summary>
    public string? ConfigOf(string resource) => SettingsOf(resource)?.Config;

    public HaproxySettings? SettingsOf(string resource) => Find(resource)?.Settings;

    public SocketResponse? Query(string resource, string command) => Find(resource)?.Query(command);

    public HaproxyInstance? Find(string resource)
    {
        lock (gate) return byId.GetValueOrDefault(resource);
    }

    public string? FindBusy() =>
        All.Select(static instance => instance.FindBusy()).FirstOrDefault(static busy => busy is not null);

    /// <summary>The failed attempts of all local HAProxies to connect to a backend server. It queries them.</summary>
    /// <returns>Null if one of them does not respond.</returns>
    public long? CountConnectFailures()
    {
        var all = Status();
        return all.Any(static haproxy => haproxy is { IsRunning: true, Problem: not null }) ? null
            : all.SelectMany(static haproxy => haproxy.Backends)
                .Sum(static backend => backend.Traffic.Retries + backend.Traffic.ConnectionErrors);
    }

    public bool AnyRuns
    {
        get
        {
            lock (gate) return byId.Values.Any(static instance => instance.IsRunning);
        }
    }

    public bool Serves(string resource)
    {
        lock (gate) return byId.GetValueOrDefault(resource) is { Serves: true };
    }

    public void KillProcesses()
    {
        List<HaproxyInstance> all;
        lock (gate) all = [.. byId.Values.Where(static other => other.IsRunning)];
        foreach (var instance in all) instance.KillProcesses();
    }

    /// <returns>The error; null on success.</returns>
    public string? Reload(string resource)
    {
        HaproxyInstance? instance;
        lock (gate) instance = byId.GetValueOrDefault(resource);
        return instance is null ? $"this node has no HAProxy resource {resource}" : instance.Operations.Reload();
    }

    public void Dispose()
    {
        List<HaproxyInstance> all;
        lock (gate)
        {
            closed = true;
            all = [.. byId.Values];
        }

        foreach (var instance in all) instance.Dispose();
    }

    // On a host without systemd the agent starts the program itself.
    private HaproxySettings? Read(ResourceDefinition definition, out string problem)
    {
        var settings = HaproxySettings.Read(definition, context.SocketDirectory, out problem);
        return settings is not null && context.Systemd is null ? settings with { Unit = null } : settings;
    }

    private HaproxyInstance? Instance(string id, HaproxySettings settings)
    {
        lock (gate)
        {
            if (closed) return null;
            if (byId.TryGetValue(id, out var known)) return known;
            var instance = new HaproxyInstance(id, settings, context);
            byId.Add(id, instance);
            if (intents.TryGetValue(id, out var wanted)) instance.Want(wanted);
            return instance;
        }
    }
}
