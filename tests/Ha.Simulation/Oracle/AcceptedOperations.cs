using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Simulation.Oracle;

/// <summary>
/// An agent shows each operation that it has accepted until it shows its end, because a client waits for that.
/// <see cref="LivenessChecker"/> requires the end.
/// </summary>
public sealed class AcceptedOperations
{
    private readonly List<string> open = [];

    /// <summary>Whether a client still waits.</summary>
    public bool AreOpen => open.Count > 0;

    /// <summary>Notes what a step has accepted.</summary>
    public void Note(EffectList effects)
    {
        foreach (var effect in effects.Items)
        {
            if (effect is RespondToCommand { Answer.OperationId: { } id } && !open.Contains(id)) open.Add(id);
        }
    }

    /// <summary>Checks the agent's snapshot after a step.</summary>
    public void Check(long now, ClusterSnapshot snapshot)
    {
        if (open.Find(id => !snapshot.Operations.Any(operation => operation.Id == id)) is { } lost)
        {
            throw new ViolationException(new Violation(
                "L10 operations end", now, $"{snapshot.Node} has dropped operation {lost} before it ended"));
        }

        open.RemoveAll(id => snapshot.Operations.Any(operation =>
            operation.Id == id && operation.State is CommandState.Succeeded or CommandState.Failed));
    }

    /// <summary>The clients of an agent lose their connections when it ends.</summary>
    public void Clear() => open.Clear();
}
