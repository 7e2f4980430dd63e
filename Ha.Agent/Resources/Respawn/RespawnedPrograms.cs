using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Features;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;

namespace Ha.Agent.Resources.Respawn;

/// <summary>The agent's services for the programs of ha.cf.</summary>
/// <param name="Scripts">Records the running processes, so that the agent can replace them after a crash.</param>
/// <param name="Variables">NAME=value entries of their environment.</param>
/// <param name="Report">Reports an event: severity, executable, message.</param>
/// <param name="Leave">Hands over and leaves the cluster.</param>
internal sealed record RespawnContext(
    Func<bool> IsMember, RunningScripts Scripts, ImmutableArray<string> Variables,
    Action<EventSeverity, string, Message> Report, Action Leave)
{
    /// <summary>Resets the machine, or returns the error.</summary>
    public Func<string> Reset { get; init; } = MachineReset.Now;
}

/// <summary><c>respawn</c> and <c>failfast</c> of ha.cf.</summary>
internal sealed class RespawnedPrograms : Feature
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly ImmutableArray<RespawnedProgram> programs;

    public RespawnedPrograms(ImmutableArray<ChildProgram> programs, RespawnContext callbacks) =>
        this.programs = [.. programs.Select(program => new RespawnedProgram(program, callbacks))];

    /// <param name="leave">Makes this node leave the cluster.</param>
    public static RespawnedPrograms Of(AgentContext agent, Action leave) => new(agent.Settings.Programs, new(
        () => agent.Cluster?.View is not null, agent.Scripts, agent.Environment.Variables, agent.Reports.OfProgram,
        leave));

    /// <summary>Stops the programs one by one in reverse order, after the node has left the cluster.</summary>
    public override void Halt(bool isClean)
    {
        foreach (var one in programs.Reverse()) one.Stop(StopTimeout);
    }

    public override void Dispose()
    {
        foreach (var one in programs) one.Dispose();
    }
}
