using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Daemon.Composition;

/// <summary>The dependencies that the agent's components share. <see cref="Daemon.AgentDaemon"/> owns them.</summary>
internal sealed record AgentContext
{
    public required AgentPaths Paths { get; init; }

    public required string Node { get; init; }

    public required HaCf Settings { get; init; }

    public required InputQueue Inputs { get; init; }

    public required Publication Publication { get; init; }

    public required AgentReports Reports { get; init; }

    /// <summary>Notified when the host runs out of threads, processes or descriptors.</summary>
    public required Shortages Shortages { get; init; }

    public required RouteSocket Routes { get; init; }

    public required ScriptEnvironment Environment { get; init; }

    /// <summary>Child processes, which must not outlive the agent unnoticed.</summary>
    public required RunningScripts Scripts { get; init; }

    /// <summary>The cgroup for killing a process with its children; null if the host has none.</summary>
    public required ControlGroup? Groups { get; init; }

    /// <summary>Whether this node may keep claiming its resources.</summary>
    public required LoopAuthority Authority { get; init; }
}
