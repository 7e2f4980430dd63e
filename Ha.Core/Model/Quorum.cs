namespace Ha.Core.Model;

/// <summary>
/// Decides whether a view may act for the cluster: it needs strictly more than half of all configured votes. In a
/// two-node cluster one node may be enough, and <c>Fencing.AuthorityTable</c> decides which.
/// </summary>
/// <remarks>
/// Call <see cref="Update"/> after every step; it allocates only when the view has changed. Then use <see
/// cref="HaveQuorum"/> for the policy engine and <see cref="SeenFullView"/> for the authority table. To survive agent
/// restarts, store <see cref="SeenFullView"/> where a reboot clears it and pass it to the constructor.
/// </remarks>
public sealed class Quorum
{
    private readonly ImmutableArray<string> nodes;
    private readonly ImmutableArray<int> votes;
    private MembershipView? view;
    private Tally tally;

    /// <param name="nodes">Names of all nodes, in the order of ha.cf.</param>
    /// <param name="votes">Votes per node, 0 or more; empty: one each.</param>
    /// <param name="waitForAll">Whether quorum requires a view of all nodes once since boot.</param>
    /// <param name="seenFullView">The value saved by an earlier agent process since the same boot.</param>
    public Quorum(ImmutableArray<string> nodes, ImmutableArray<int> votes, bool waitForAll, bool seenFullView)
    {
        if (votes.IsDefaultOrEmpty) votes = [.. nodes.Select(_ => 1)];
        if (votes.Length != nodes.Length || votes.Any(vote => vote is < 0 or > MaxVotes) || votes.Sum() == 0)
            throw new ArgumentException(
                $"{votes.Length} votes ({string.Join(' ', votes)}) for {nodes.Length} nodes; "
                    + $"each must be 0 to {MaxVotes}, and at least one must be positive", nameof(votes));
        this.nodes = nodes;
        this.votes = votes;
        Expected = votes.Sum();
        SeenFullView = seenFullView || !waitForAll || nodes.Length == 1;
        Evaluate();
    }

    public const int MaxVotes = 100;

    /// <summary>Votes of all configured nodes.</summary>
    public int Expected { get; }

    /// <summary>Votes of the members of the view.</summary>
    public int Present { get; private set; }

    public int Needed => IsPair ? 1 : (Expected / 2) + 1;

    /// <summary>Whether this node has been in a view of all nodes since boot, or need not wait for one.</summary>
    public bool SeenFullView { get; private set; }

    public bool HaveQuorum { get; private set; }

    /// <summary>Whether the view acts with too few votes.</summary>
    public bool IsOverridden { get; private set; }

    /// <summary><c>Never</c> while there is quorum, and before it is first gained.</summary>
    public MonotonicTime LostAt { get; private set; } = MonotonicTime.Never;

    /// <summary>The votes and the missing nodes, as a clause for operators.</summary>
    public Message Why { get; private set; } = Message.None;

    // With two equal votes, a survivor can never have more than half.
    private bool IsPair => nodes.Length == 2 && votes[0] == votes[1];

    /// <returns>True when <see cref="HaveQuorum"/> or <see cref="Why"/> changed.</returns>
    public bool Update(MembershipView? current, MonotonicTime now)
    {
        if (ReferenceEquals(current, view)) return false;
        view = current;
        if (current is not null && current.Members.Length == nodes.Length) SeenFullView = true;
        return Reevaluate(now);
    }

    /// <summary>
    /// Ends the wait for the missing nodes ("start alone"). The caller validates the command and records the operator.
    /// </summary>
    /// <returns>True when <see cref="HaveQuorum"/> or <see cref="Why"/> changed.</returns>
    public bool StartAlone(MonotonicTime now)
    {
        SeenFullView = true;
        return Reevaluate(now);
    }

    public int VotesOf(int node) => votes[node];

    /// <returns>True when <see cref="HaveQuorum"/> or <see cref="Why"/> changed.</returns>
    public bool Override(bool isOverridden, MonotonicTime now)
    {
        if (isOverridden == IsOverridden) return false;
        IsOverridden = isOverridden;
        return Reevaluate(now);
    }

    private bool Reevaluate(MonotonicTime now)
    {
        var had = (HaveQuorum, tally);
        Evaluate();
        if (HaveQuorum) LostAt = MonotonicTime.Never;
        else if (had.HaveQuorum) LostAt = now;
        return had != (HaveQuorum, tally);
    }

    private void Evaluate()
    {
        Present = 0;
        var members = 0UL;
        foreach (var member in view?.Members ?? [])
        {
            Present += votes[member.Node];
            members |= 1UL << member.Node;
        }

        HaveQuorum = view is not null && (Present >= Needed || IsOverridden) && SeenFullView;
        var isMajority = HaveQuorum && !(IsPair && Present < Expected);
        tally = view is null ? default : new(SeenFullView, Present, isMajority ? 0 : members);
        Why = view is null ? QuorumMessages.QuorumNoMembership()
            : !SeenFullView ? QuorumMessages.QuorumWaitsForAll(Missing())
            : HaveQuorum && Present < Needed ? QuorumMessages.QuorumOverridden(Present, Expected)
            : isMajority ? QuorumMessages.QuorumMajority(Present, Expected)
            : HaveQuorum ? QuorumMessages.QuorumOneOfTwo(Missing())
            : 2 * Present == Expected ? QuorumMessages.QuorumTie(Present, Expected, Needed, Missing())
            : QuorumMessages.QuorumMinority(Present, Expected, Needed, Missing());
    }

    private string[] Missing() => [.. nodes.Where((_, node) => view?.Contains(node) != true)];

    // Operators are notified when this changes. For a majority only the number of votes matters.
    private readonly record struct Tally(bool SeenFullView, int Votes, ulong Members);
}
