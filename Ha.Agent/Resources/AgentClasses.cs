using Ha.Agent.Programs;
using Ha.Agent.Systemd;

namespace Ha.Agent.Resources;

/// <summary>The agent classes of this node, by the word before the first colon of a type.</summary>
internal sealed class AgentClasses
{
    private readonly ImmutableSortedDictionary<string, IAgentClass> byName;

    /// <summary>All classes whose resources are controlled by programs.</summary>
    /// <param name="scripts">Where Heartbeat's scripts are, and the environment of programs.</param>
    /// <param name="programs">Runs the programs.</param>
    /// <param name="builtin">Controls what this agent knows itself, but for addresses; null: nothing.</param>
    /// <param name="heartbeat">Runs Heartbeat's scripts; null: each answer of theirs counts as it stands.</param>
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

    /// <summary>Carries out one operation.</summary>
    public OperationResult Run(AgentCall call)
    {
        if (call.Kind == OperationKind.Announce) return OperationResult.Succeeded();
        return byName.TryGetValue(call.Resource.Class, out var agentClass)
            ? agentClass.Run(call)
            : new(OperationOutcome.NotInstalled, UnknownResourceType.Diagnose(call.Resource).Text);
    }
}
