using static Ha.Core.Catalog.PlacementMessages;

namespace Ha.Core.Policy.Plan;

/// <summary>Where a resource belongs, with the reasons for and against each node.</summary>
/// <param name="Group">Id of the resource.</param>
/// <param name="Node">
/// The chosen node; null when no node may run it. For a blocked resource: the one node where it may keep running.
/// </param>
/// <param name="Kind">The rule that has decided.</param>
/// <param name="Candidates">Every node, in the order of ha.cf.</param>
public sealed record Placement(string Group, string? Node, PlacementKind Kind, ImmutableArray<Candidate> Candidates)
{
    /// <summary>True when it may be started nowhere until an operator cleans up.</summary>
    public bool Blocked => Kind == PlacementKind.Blocked;

    /// <summary>The failure that blocks or stops it; none for the other kinds.</summary>
    public Message Failure { get; init; } = Message.None;

    /// <summary>The nodes that run it if it is not managed; otherwise empty.</summary>
    public ImmutableArray<string> UnmanagedOn { get; init; } = [];

    /// <summary>The nodes that may not run it.</summary>
    public IEnumerable<Candidate> Excluded =>
        Candidates.Where(candidate => candidate.Node != Node && candidate.Score < 0);

    public string Reason => Describe().Text;

    /// <summary>The decision as a clause.</summary>
    public Message Describe() => Kind switch
    {
        PlacementKind.HighestScore => PlacementHighestScore(
            PlacementFavored(Node!, Describe(Candidates.First(candidate => candidate.Node == Node).Favoring)),
            Exclusions()),
        PlacementKind.OnlyEligibleNode => PlacementOnlyEligibleNode(Node!, Exclusions()),
        PlacementKind.Tie => PlacementTie(Node!,
            [.. from other in Candidates where other.Node != Node && other.Score >= 0 select other.Node], Exclusions()),
        PlacementKind.NoEligibleNode => PlacementNoEligibleNode(Group, Exclusions()),
        PlacementKind.Blocked => PlacementBlocked(Failure),
        PlacementKind.InMaintenance => PlacementInMaintenance(UnmanagedOn),
        PlacementKind.NodeInMaintenance => PlacementNodeInMaintenance(UnmanagedOn),
        PlacementKind.NoFenceDevice => PlacementNoFenceDevice(UnmanagedOn),
        PlacementKind.Unmanaged => PlacementUnmanaged(UnmanagedOn),
        PlacementKind.Orphaned => PlacementOrphaned(Group),
        PlacementKind.SurplusInstance => PlacementSurplusInstance(Group),
        PlacementKind.StoppedOnFailure => PlacementStoppedOnFailure(Group, Failure),
        PlacementKind.Disabled => PlacementDisabled(Group),
        PlacementKind.AllDisabled => PlacementAllDisabled(Group),
        PlacementKind.NoPartnerInstance => PlacementNoPartnerInstance(Group),
    };

    private static Message[] Describe(IEnumerable<NodeReason> reasons) =>
        [.. reasons.Select(static reason => reason.Describe())];

    private Message[] Exclusions() => [.. Excluded.Select(static candidate => candidate.Favoring.Any()
        ? PlacementFavoredButExcluded(candidate.Node, Describe(candidate.Favoring), Describe(candidate.Against))
        : PlacementExcluded(candidate.Node, Describe(candidate.Against)))];
}

/// <summary>One node, evaluated for one resource.</summary>
/// <param name="Score">Score; -1,000,000 means never.</param>
/// <param name="Obstacle">The reason that excludes the node regardless of its score; null if there is none.</param>
public sealed record Candidate(string Node, int Score, ImmutableArray<ScorePart> Parts, NodeReason? Obstacle)
{
    /// <summary>The reasons that favor the node, or are only informative.</summary>
    public IEnumerable<NodeReason> Favoring =>
        Parts.Where(static part => part.Score >= 0).Select(static part => part.Reason).Distinct();

    public IEnumerable<NodeReason> Against => Obstacle is not null ? [Obstacle]
        : Parts.Where(static part => part.Score < 0).Select(static part => part.Reason).Distinct();

    /// <summary>All reasons as text, with their scores, for output.</summary>
    public ImmutableArray<string> Reasons => Obstacle switch
    {
        null => [.. Parts.Select(Text)],
        { Kind: NodeReasonKind.NotEnabled } => [Obstacle.Describe().Text],
        _ => [Obstacle.Describe().Text, .. Parts.Select(Text)],
    };

    private static string Text(ScorePart part) =>
        part.ShowsScore ? $"{part.Reason.Describe().Text} ({part.Score})" : part.Reason.Describe().Text;
}
