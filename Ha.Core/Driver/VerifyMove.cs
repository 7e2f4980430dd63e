namespace Ha.Core.Driver;

/// <summary>
/// Test whether virtual IPs are reachable after a planned move, and reply with <see cref="MoveVerified"/>.
/// </summary>
public sealed class VerifyMove(long number, ImmutableArray<string> groups, string from, string to) : ClusterEffect
{
    public long Number { get; } = number;

    public ImmutableArray<string> Groups { get; } = groups;

    public string From { get; } = from;

    public string To { get; } = to;
}

/// <param name="unreachable">A port that the move has cut off; null if none is known.</param>
public sealed class MoveVerified(long number, MovedPort? unreachable) : ClusterInput
{
    public long Number { get; } = number;

    public MovedPort? Unreachable { get; } = unreachable;
}

/// <param name="Resource">The id of the virtual IP.</param>
public sealed record MovedPort(string Resource, int Port);
