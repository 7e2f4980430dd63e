using Ha.Agent.Hosting;
using Ha.Agent.Logging;
using Ha.Agent.Loop;
using Ha.Agent.Netlink;
using Ha.Agent.Programs;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Composition;

/// <summary>
/// What the parts of one life of the agent have in common. <see cref="Daemon.AgentDaemon"/> makes it and ends it.
/// </summary>
internal sealed record AgentSurroundings
{
    /// <summary>Where this node's files are.</summary>
    public required AgentPaths Paths { get; init; }

    /// <summary>This node.</summary>
    public required string Node { get; init; }

    /// <summary>ha.cf.</summary>
    public required HaCf Settings { get; init; }

    /// <summary>The way to the engine.</summary>
    public required InputQueue Inputs { get; init; }

    /// <summary>What the engine has published last.</summary>
    public required Publication Publication { get; init; }

    /// <summary>Log and events.</summary>
    public required AgentReports Reports { get; init; }

    /// <summary>Told when this machine has no thread, process or descriptor left.</summary>
    public required Shortages Shortages { get; init; }

    /// <summary>Links and addresses of this machine.</summary>
    public required RouteSocket Routes { get; init; }

    /// <summary>What programs of resources find in their environment.</summary>
    public required ScriptEnvironment Environment { get; init; }

    /// <summary>Programs that run for the agent, which must not outlive it unnoticed.</summary>
    public required RunningScripts Scripts { get; init; }

    /// <summary>The control group that ends a program with all its children; null: this machine has none.</summary>
    public required ControlGroup? Groups { get; init; }

    /// <summary>Whether this node may go on claiming what it holds.</summary>
    public required LoopAuthority Authority { get; init; }
}
