using Ha.Agent.Interop;

namespace Ha.Agent.Programs;

/// <summary>
/// Everything that one operation starts, so that an operation that hangs can be ended whole: also what has left its
/// process group and session (setsid). Two marks: a control group where there is one, and an
/// <see cref="OperationMark"/>.
/// </summary>
internal sealed class OperationScope : IDisposable
{
    /// <summary>A killed process may have started another just before: so often is looked again.</summary>
    private const int Rounds = 5;

    private readonly ControlGroup? groups;
    private readonly string? group;

    /// <summary>A new one, still empty.</summary>
    /// <param name="groups">Null: no control groups here.</param>
    public OperationScope(ControlGroup? groups)
    {
        this.groups = groups;
        group = groups?.Create();
    }

    /// <summary>The NAME=value that belongs into the program's environment.</summary>
    public string Entry => Mark.Entry;

    /// <summary>Identifies the program and its descendants.</summary>
    public OperationMark Mark { get; } = OperationMark.Create();

    /// <summary>The program was started.</summary>
    public void Enter(int process)
    {
        Mark.Apply(process);
        if (group is not null) ControlGroup.Enter(group, process);
    }

    /// <summary>Kills all that is left of it, whatever it has become.</summary>
    public void Kill()
    {
        if (group is not null) ControlGroup.Kill(group);
        // What was started before the program was in its group is found by its mark.
        for (var round = 0; round < Rounds && KillMarked(); round++)
        {
        }
    }

    /// <inheritdoc/>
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
