using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.State;

/// <summary>
/// Withholds the success of a configuration change until this node has written it, because a version that is only in
/// memory would not survive a restart. Loop thread only.
/// </summary>
internal sealed class StoredOperations(ConfigurationStore store)
{
    // An outcome is final, also if the write succeeds later or a later write fails.
    private Dictionary<string, bool> outcomes = [];

    public ClusterSnapshot Complete(ClusterSnapshot snapshot)
    {
        if (!snapshot.Operations.Any(IsAppliedChange)) return snapshot;
        var (earlier, isStored) = (outcomes, store.IsStored);
        outcomes = [];
        return snapshot with { Operations = [.. snapshot.Operations.Select(Confirm)] };

        CommandSnapshot Confirm(CommandSnapshot operation)
        {
            if (!IsAppliedChange(operation)) return operation;
            if ((earlier.TryGetValue(operation.Id, out var known) ? known : isStored) is not { } outcome)
                return operation with { State = CommandState.Running, FinishedAt = null };
            outcomes[operation.Id] = outcome;
            return outcome ? operation : operation with
            {
                State = CommandState.Failed, Detail = StorageMessages.StorageVersionUnsaved(snapshot.Node).Text,
            };
        }
    }

    private static bool IsAppliedChange(CommandSnapshot operation) =>
        operation is { Kind: CommandKind.Configure or CommandKind.RollBack, State: CommandState.Succeeded };
}
