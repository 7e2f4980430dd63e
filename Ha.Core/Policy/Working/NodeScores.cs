namespace Ha.Core.Policy.Working;

/// <summary>The score of one resource on each node, with the reasons.</summary>
internal sealed class NodeScores
{
    private readonly int[] scores;
    private readonly bool[] enabled;
    private readonly List<(int Node, ScorePart Part)> reasons = [];

    public NodeScores(int nodes, bool enabled)
    {
        scores = new int[nodes];
        this.enabled = new bool[nodes];
        Array.Fill(this.enabled, enabled);
    }

    private NodeScores(NodeScores other)
    {
        scores = [.. other.scores];
        enabled = [.. other.enabled];
        reasons = [.. other.reasons];
    }

    public int Count => scores.Length;

    public NodeScores Copy() => new(this);

    /// <summary>The score; minus infinity for a node that nothing has enabled.</summary>
    public int this[int node] => enabled[node] ? scores[node] : -Score.Infinity;

    public bool IsEnabled(int node) => enabled[node];

    public ImmutableArray<ScorePart> Parts(int node)
    {
        ImmutableArray<ScorePart>.Builder? parts = null;
        foreach (var reason in reasons)
        {
            if (reason.Node == node) (parts ??= ImmutableArray.CreateBuilder<ScorePart>(2)).Add(reason.Part);
        }

        return parts?.DrainToImmutable() ?? [];
    }

    public IEnumerable<NodeReason> Against(int node) => reasons
        .Where(entry => entry.Node == node && entry.Part.Score < 0).Select(entry => entry.Part.Reason).Distinct();

    /// <summary>Adds a preference; it enables the node in an asymmetric cluster.</summary>
    public void Prefer(int node, int score, NodeReason? reason, bool showsScore = true)
    {
        if (!enabled[node])
        {
            enabled[node] = true;
            scores[node] = 0;
        }

        Add(node, score, reason, showsScore);
    }

    /// <summary>Adds to a node that is enabled.</summary>
    /// <param name="reason">The reason; null if it is not worth reporting.</param>
    public void Add(int node, int score, NodeReason? reason, bool showsScore = true)
    {
        if (!enabled[node] || score == 0) return;
        scores[node] = Score.Add(scores[node], score);
        if (reason is not null)
            reasons.Add((node, new ScorePart(reason, score, showsScore && Math.Abs(score) < Score.Infinity)));
    }

    /// <summary>Records a reason without changing the score.</summary>
    public void Note(int node, NodeReason reason, bool isAgainst = false) =>
        reasons.Add((node, new ScorePart(reason, isAgainst ? -Score.Infinity : 0, ShowsScore: false)));

    public void BanEverywhere(NodeReason? reason)
    {
        for (var node = 0; node < scores.Length; node++) Add(node, -Score.Infinity, reason);
    }

    /// <summary>Disables the nodes that have no score yet.</summary>
    public void RequireEnabling()
    {
        for (var node = 0; node < scores.Length; node++) enabled[node] = scores[node] != 0;
    }
}
