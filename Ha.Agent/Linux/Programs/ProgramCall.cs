using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Programs;

/// <summary>The context in which programs run: a resource operation or a health check.</summary>
/// <param name="Kind"><see cref="OperationKind.Probe"/> is read-only.</param>
/// <param name="Limit">After this everything that was started is killed.</param>
/// <param name="Started">Called with the running program, so that it can be killed from elsewhere.</param>
internal record ProgramCall(OperationKind Kind, TimeSpan Limit, Action<ChildProcess> Started)
{
    private readonly long began = Stopwatch.GetTimestamp();

    /// <summary>The remaining time, for calls that run several programs.</summary>
    public TimeSpan Left
    {
        get
        {
            var left = Limit - Stopwatch.GetElapsedTime(began);
            return left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    /// <summary>The result of the last program; null if none has run.</summary>
    public ProgramEnd? Program { get; private set; }

    public bool IsReadOnly => Kind is OperationKind.Probe or OperationKind.Monitor;

    public ProgramEnd Ran(ProgramEnd end)
    {
        Program = end;
        return end;
    }
}
