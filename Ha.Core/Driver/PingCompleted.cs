namespace Ha.Core.Driver;

/// <summary>The result of one ping. Immutable, so the driver reuses one instance per ping node and result.</summary>
/// <param name="node">Index of the ping node, as in <see cref="PingSettings.Nodes"/>.</param>
public sealed class PingCompleted(int node, PingOutcome sight) : FencingInput
{
    public int Node { get; } = node;

    public PingOutcome Sight { get; } = sight;
}

public enum PingOutcome
{
    /// <summary>At least one address replied.</summary>
    Answered = 0,

    /// <summary>No address replied in time.</summary>
    Missed = 1,

    /// <summary>The ping node is this node itself.</summary>
    Own = 2,
}
