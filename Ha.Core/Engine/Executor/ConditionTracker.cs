namespace Ha.Core.Engine.Executor;

/// <summary>
/// Tracks the conditions that this node waits for. Each is reported once when the wait begins and once when it ends,
/// regardless of how many resources need it and how often their starts are retried.
/// </summary>
internal sealed class ConditionTracker
{
    /// <summary>The driver can report any number of different conditions.</summary>
    private const int MaxReported = 100;

    // Each condition with the first resource that needs it.
    private readonly List<(WaitCondition Condition, string Resource)> reported = [];

    public IReadOnlyList<(EventKind Kind, string Resource, WaitCondition Condition)> Compare(
        IReadOnlyList<LocalResource> resources)
    {
        if (reported.Count == 0 && !AnyWaits(resources)) return [];
        var changes = new List<(EventKind, string, WaitCondition)>();
        foreach (var wait in reported.ToList())
        {
            if (resources.Any(resource => resource.Condition.ForEvents == wait.Condition)) continue;
            reported.Remove(wait);
            changes.Add((EventKind.ConditionMet, wait.Resource, wait.Condition));
        }

        foreach (var resource in resources)
        {
            var condition = resource.Condition.ForEvents;
            if (condition.IsNone || reported.Count >= MaxReported
                || reported.Exists(wait => wait.Condition == condition)) continue;
            reported.Add((condition, resource.Definition.Id));
            changes.Add((EventKind.ConditionAwaited, resource.Definition.Id, condition));
        }

        return changes;
    }

    private static bool AnyWaits(IReadOnlyList<LocalResource> resources)
    {
        foreach (var resource in resources)
        {
            if (!resource.Condition.ForEvents.IsNone) return true;
        }

        return false;
    }
}
