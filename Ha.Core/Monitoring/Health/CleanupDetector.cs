namespace Ha.Core.Monitoring.Health;

/// <summary>Detects <c>cleanup</c> commands, with which an operator confirms what probes cannot verify.</summary>
public sealed class CleanupDetector
{
    private string? last;

    /// <summary>Whether the snapshot has a cleanup that the previous call has not seen.</summary>
    public bool HasNew(ClusterSnapshot cluster)
    {
        var before = last;
        last = cluster.Operations.FirstOrDefault(static command => command.Kind == CommandKind.Cleanup)?.Id ?? before;
        return last != before;
    }
}
