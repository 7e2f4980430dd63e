
namespace Ha.Core.Driver;

/// <summary>
/// What became of asking a ping node once. Instances hold nothing that changes: a driver makes one of each kind for
/// each ping node and gives them again and again.
/// </summary>
/// <param name="node">Index of the ping node, as in <see cref="PingSettings.Nodes"/>.</param>
/// <param name="sight">What became of it.</param>
public sealed class PingHeard(int node, PingSight sight) : ClusterInput
{
    /// <summary>Index of the ping node.</summary>
    public int Node { get; } = node;

    /// <summary>What became of it.</summary>
    public PingSight Sight { get; } = sight;
}

/// <summary>What became of asking a ping node once.</summary>
public enum PingSight
{
    /// <summary>An answer came from one of its addresses.</summary>
    Answered = 0,

    /// <summary>All addresses were asked, there was time to answer, and none did.</summary>
    Missed = 1,

    /// <summary>It is this node itself.</summary>
    Own = 2,
}
