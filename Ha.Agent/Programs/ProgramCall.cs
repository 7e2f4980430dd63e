using System.Diagnostics;

namespace Ha.Agent.Programs;

/// <summary>What programs are run for: an operation on a resource, a look of a health check.</summary>
/// <param name="Kind">What it does to what it is about; <see cref="OperationKind.Probe"/> only looks.</param>
/// <param name="Limit">After this everything that was started is killed.</param>
/// <param name="Started">Called with the running program, so that it can be killed from elsewhere.</param>
internal record ProgramCall(OperationKind Kind, TimeSpan Limit, Action<ChildProcess> Started)
{
    private readonly long began = Stopwatch.GetTimestamp();

    /// <summary>How much of the limit is left, where several programs are run.</summary>
    public TimeSpan Left
    {
        get
        {
            var left = Limit - Stopwatch.GetElapsedTime(began);
            return left > TimeSpan.Zero ? left : TimeSpan.Zero;
        }
    }

    /// <summary>How the last program of it ended; null when it has run none.</summary>
    public ProgramEnd? Program { get; private set; }

    /// <summary>True when nothing is to be changed.</summary>
    public bool Asks => Kind is OperationKind.Probe or OperationKind.Monitor;

    /// <summary>A program of it has ended.</summary>
    public ProgramEnd Ran(ProgramEnd end)
    {
        Program = end;
        return end;
    }
}
