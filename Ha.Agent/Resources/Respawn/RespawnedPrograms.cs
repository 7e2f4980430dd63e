using Ha.Agent.Linux.Programs;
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
internal sealed class RespawnedPrograms : IDisposable
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);

    private readonly ImmutableArray<RespawnedProgram> programs;

    public RespawnedPrograms(ImmutableArray<ChildProgram> programs, RespawnContext callbacks) =>
        this.programs = [.. programs.Select(program => new RespawnedProgram(program, callbacks))];

    /// <summary>Stops the programs one by one in reverse order, after the node has left the cluster.</summary>
    public void Stop()
    {
        foreach (var one in programs.Reverse()) one.Stop(StopTimeout);
    }

    public void Dispose()
    {
        foreach (var one in programs) one.Dispose();
    }
}
