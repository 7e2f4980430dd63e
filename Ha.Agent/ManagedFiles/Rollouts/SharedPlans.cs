namespace Ha.Agent.ManagedFiles.Rollouts;

internal enum PlanStage
{
    /// <summary>Only the other members store it, so that its node cannot return with an unknown plan.</summary>
    Offered = 0,
    Running = 1,

    /// <summary>The agent's steps are done, and that of ha-api is not.</summary>
    Applied = 2,
    Ended = 3,
}

/// <summary>How far a change of several steps has come.</summary>
/// <param name="Id">The blob that lists the plan's blobs. The first of them has the steps.</param>
/// <param name="Number">Above that of each plan that its node knew.</param>
/// <param name="Node">The node that carries it out.</param>
/// <param name="Turn">How often a node has taken it up.</param>
internal sealed record PlanState(string Id, long Number, string Node, int Turn, PlanStage Stage)
{
    public bool Succeeds(PlanState other) =>
        (Stage, Turn) == (other.Stage, other.Turn) ? string.CompareOrdinal(Node, other.Node) > 0
            : (Stage, Turn).CompareTo((other.Stage, other.Turn)) > 0;
}

/// <summary>
/// Stores the latest plans on all members, with the content of those that have not ended, so that any member can end
/// them. Thread-safe.
/// </summary>
internal sealed class SharedPlans(RolloutContext context, NoticeBoard board, BlobTransfer transfer)
{
    // By number, ended or not: a node that was away for long then cannot bring an ended plan back.
    private const int MaxPlans = 16;
    private const string Folder = "local", Record = "plans";

    private readonly Lock _lock = new();
    private ImmutableArray<PlanState> _all = [], _stored = [];
    private volatile bool _isShared;

    /// <summary>Whether all members have the same plans, and have stored them if they can.</summary>
    public bool IsShared => _isShared;

    /// <summary>Newest first.</summary>
    public ImmutableArray<PlanState> All
    {
        get
        {
            lock (_lock) return _all;
        }
    }

    public IEnumerable<PlanState> Open => All.Where(static plan => plan.Stage != PlanStage.Ended);

    /// <summary>The blobs of the open plans.</summary>
    public IEnumerable<string> Blobs => Open.Where(plan => context.Store.Disk.HasBlob(plan.Id))
        .SelectMany(plan => BlobsOf(plan).SelectMany(static stage => stage));

    /// <summary>The members supply the plans again if the record is damaged.</summary>
    public void Load() => Tolerate(() =>
    {
        if (context.Store.Disk.ReadRecord(Folder, Record) is { } record)
            _stored = _all = JsonSerializer.Deserialize(record, RolloutJson.Default.ImmutableArrayPlanState);
    });

    /// <summary>Adds a plan or advances it. It never goes back.</summary>
    public void Put(PlanState plan)
    {
        lock (_lock)
        {
            if (!IsNews(plan)) return;
            _isShared = false;
            _all = [.. _all.Where(known => known.Id != plan.Id).Append(plan)
                .OrderByDescending(static one => one.Number).ThenBy(static one => one.Id, StringComparer.Ordinal)
                .Take(MaxPlans)];
        }
    }

    /// <summary>Takes the members' plans, and returns those to publish.</summary>
    public ImmutableArray<PlanState> Step()
    {
        lock (_lock)
        {
            foreach (var peer in context.Peers)
            {
                foreach (var plan in (board.StatusOf(peer)?.Plans ?? []).Where(IsNews).Where(one => Fetch(peer, one)))
                    Put(plan);
            }

            ImmutableArray<PlanState> due = [.. _all.Where(plan => plan.Turn > 0 || plan.Node != context.Node)];
            if (!due.SequenceEqual(_stored)) Store(_stored = due);
            _isShared = context.Peers.All(peer => board.StatusOf(peer)?.Plans.SequenceEqual(_all) == true);
            return _all;
        }
    }

    private bool IsNews(PlanState plan) => _all.All(known => known.Id != plan.Id || plan.Succeeds(known));

    private IEnumerable<IEnumerable<string>> BlobsOf(PlanState plan)
    {
        yield return [plan.Id];
        yield return context.Store.Read(plan.Id, RolloutJson.Default.ImmutableArrayString);
    }

    // A node with a failing disk must not hold the change up: its rollout reports that disk.
    private bool Fetch(string peer, PlanState plan)
    {
        var isDone = true;
        if (plan.Stage != PlanStage.Ended) Tolerate(() => isDone = transfer.Fetch(peer, plan.Id, BlobsOf(plan)));
        return isDone;
    }

    private void Store(ImmutableArray<PlanState> plans) => Tolerate(() => context.Store.Disk.WriteRecord(
        Folder, Record, JsonSerializer.SerializeToUtf8Bytes(plans, RolloutJson.Default.ImmutableArrayPlanState)));

    private static void Tolerate(Action access)
    {
        try
        {
            access();
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            // The plans stay in memory.
        }
    }
}
