using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Tracks all descendants of an operation, so that a timeout also kills those that called setsid. Uses an <see
/// cref="OperationMark"/> and, if available, a cgroup.
/// </summary>
internal sealed class OperationScope : IDisposable
{
    /// <summary>The search repeats because a process may fork just before it is killed.</summary>
    private const int Rounds = 5;

    private readonly ControlGroup? groups;
    private readonly string? group;

    public OperationScope(ControlGroup? groups)
    {
        this.groups = groups;
        group = groups?.Create();
    }

    /// <summary>The NAME=value entry for the program's environment.</summary>
    public string Entry => Mark.Entry;

    /// <summary>Identifies the program and its descendants.</summary>
    public OperationMark Mark { get; } = OperationMark.Create();

    public void Enter(int process)
    {
        Mark.Apply(process);
        if (group is not null) ControlGroup.Enter(group, process);
    }

    public void Kill()
    {
        if (group is not null) ControlGroup.Kill(group);
        // The mark finds processes forked before the program entered its cgroup.
        for (var round = 0; round < Rounds && KillMarked(); round++)
        {
        }
    }

    public void Dispose()
    {
        if (group is not null) groups!.Remove(group);
    }

    private bool KillMarked()
    {
        var found = false;
        foreach (var process in Mark.Find()) found |= Libc.Kill(process.Id, Libc.SignalKill) == 0;
        return found;
    }
}
