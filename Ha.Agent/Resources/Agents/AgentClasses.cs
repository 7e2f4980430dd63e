using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Agents;

/// <summary>Dispatches operations by resource class: the part of a type before the first colon.</summary>
internal sealed class AgentClasses
{
    private readonly ImmutableSortedDictionary<string, IAgentClass> byName;

    /// <param name="builtin">Controls <c>builtin:haproxy</c>.</param>
    /// <param name="heartbeat">Runs Heartbeat scripts; null: their results are taken at face value.</param>
    /// <param name="warn">Receives the id of a degraded resource, and the warning.</param>
    /// <param name="systemd">Controls systemd units; null: units are checked by their monitors only.</param>
    public AgentClasses(ScriptEnvironment scripts, ProgramRun programs, IAgentClass? builtin = null,
        IAgentClass? heartbeat = null, Action<string, Message>? warn = null, IAgentClass? systemd = null)
        : this(builtin, new Dictionary<string, IAgentClass>
        {
            ["exec"] = new OrphanCleanup(new ExecProgram(scripts, programs), scripts),
            ["heartbeat"] = new OrphanCleanup(heartbeat ?? new HeartbeatScript(scripts, programs), scripts),
            ["lsb"] = new OrphanCleanup(new LsbScript(scripts, programs), scripts),
            ["ocf"] = new OrphanCleanup(new OcfAgent(scripts, programs, warn), scripts),
            ["systemd"] = systemd ?? new SystemdUnit(scripts, programs),
        })
    {
    }

    private AgentClasses(IAgentClass? builtin, Dictionary<string, IAgentClass> classes)
    {
        if (builtin is not null) classes.Add("builtin", builtin);
        byName = classes.ToImmutableSortedDictionary(StringComparer.Ordinal);
    }

    /// <summary>Controls <c>builtin:cloud-ip</c>.</summary>
    public IAgentClass? Cloud { get; init; }

    public OperationResult Run(AgentCall call)
    {
        if (call.Kind == OperationKind.Announce) return OperationResult.Succeeded();
        if (call.Resource.IsCloudAddress && Cloud is not null) return Cloud.Run(call);
        return byName.TryGetValue(call.Resource.Class, out var agentClass)
            ? agentClass.Run(call)
            : new(OperationOutcome.NotInstalled, UnknownResourceType.Diagnose(call.Resource).Text);
    }
}
