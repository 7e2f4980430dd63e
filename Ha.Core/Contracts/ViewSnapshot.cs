namespace Ha.Core.Contracts;

/// <summary>An agreed cluster membership.</summary>
/// <param name="Id">The view id, <c>epoch.proposer</c>; increases with every membership change.</param>
/// <param name="Coordinator">The member that runs the policy engine.</param>
/// <param name="Members">The members, in the order of ha.cf.</param>
public sealed record ViewSnapshot(string Id, string Coordinator, ImmutableArray<string> Members)
{
    /// <summary>Whether the members have quorum. Known only inside the agent.</summary>
    [JsonIgnore]
    public bool HasQuorum { get; init; }

    /// <summary>The reachable nodes whose software has no managed files. Known only inside the agent.</summary>
    [JsonIgnore]
    public ImmutableArray<string> WithoutManagedFiles { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>How split-brain protection restricts the members; null if it does not.</summary>
    public AuthoritySnapshot? Authority { get; init; }
}
