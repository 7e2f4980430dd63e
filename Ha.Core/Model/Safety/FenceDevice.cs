namespace Ha.Core.Model.Safety;

public sealed record FenceDevice
{
    /// <summary>Id, unique among devices.</summary>
    public required string Id { get; init; }

    /// <summary>Name of the fence agent, for example <c>fence_ipmilan</c>.</summary>
    public required string Agent { get; init; }

    /// <summary>Parameters by name, as the agent gets them on its standard input; may hold secrets.</summary>
    public ImmutableSortedDictionary<string, string> Parameters { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Nodes it can fence, each with the name or number of its plug at the device.</summary>
    public required ImmutableSortedDictionary<string, string> Plugs { get; init; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long to wait before the call, to avoid a fence race (docs/internals/partition-handling.md).
    /// </summary>
    public TimeSpan Delay { get; init; }
}
