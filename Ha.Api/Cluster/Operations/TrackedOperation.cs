using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Operations;

/// <summary>An operation and the agent's generation in which it was last seen.</summary>
internal sealed record TrackedOperation(CommandSnapshot Operation, long Generation)
{
    public bool IsFinal => Operation.State switch
    {
        CommandState.Queued or CommandState.Running => false,
        CommandState.Succeeded or CommandState.Failed => true,
    };

    /// <summary>Ends an operation that a restarted agent does not know, so that clients stop waiting for it.</summary>
    public TrackedOperation Orphaned(ClusterSnapshot snapshot) => new(Operation with
    {
        State = CommandState.Failed,
        FinishedAt = snapshot.TakenAt,
        Detail =
            $"The agent on {snapshot.Node} restarted before it reported the result. Check the groups and events to " +
            "see which steps ran.",
    }, snapshot.Generation);
}
