using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// The rollout protocol of one node (docs/internals/architecture.md): a deterministic state machine without a clock or
/// a thread. The agent and the simulation both drive it through <c>Step</c>.
/// </summary>
internal sealed class RolloutNode
{
    private static readonly TimeSpan PruneInterval = TimeSpan.FromMinutes(20);

    private readonly RolloutContext _context;
    private readonly NoticeBoard _board;
    private readonly BlobTransfer _transfer;
    private readonly SortedDictionary<string, Roles> _sets = new(StringComparer.Ordinal);
    private readonly Action<string> _warn;
    private volatile StoreOverview _overview;
    private ImmutableArray<InstalledFileSet> _installed = [];
    private MonotonicTime? _pruneAt;
    private bool _hasCaughtUp;

    public RolloutNode(RolloutContext context, Action<string> warn)
    {
        (_context, _warn) = (context, warn);
        _board = new NoticeBoard(context, Recent);
        _transfer = new BlobTransfer(context);
        Queries = new DiskQueries(context, _transfer);
        Trials = new ConfigurationTrials(context, _board);
        Plans = new SharedPlans(context, _board, _transfer);
        _overview = Summarize();
    }

    /// <summary>The rollouts. Thread-safe.</summary>
    public RecentRollouts Recent { get; } = new();

    /// <summary>Reads the disks of peers.</summary>
    public DiskQueries Queries { get; }

    public ConfigurationTrials Trials { get; }

    public SharedPlans Plans { get; }

    /// <summary>The state after the last step. Thread-safe.</summary>
    public StoreOverview Overview => _overview;

    /// <summary>Reads the store. A damaged set counts as absent, so that it is fetched from a peer.</summary>
    public void Load()
    {
        foreach (var name in _context.Store.Names())
        {
            try
            {
                var set = Open(name);
                set.Replica.Load();
                set.Participant.Load();
            }
            catch (Exception error) when (RevisionStore.IsFailure(error))
            {
                _warn($"The stored state of file set {name} cannot be read: {error.Message}. The files stay as they "
                    + "are until a peer or a restored backup supplies the set.");
            }
        }

        Plans.Load();
        Publish();
    }

    /// <summary>Handles the packets, finished tasks and timeouts, and returns when the next step is due.</summary>
    public MonotonicTime Step(
        ClusterTime now, ClusterConditions cluster, IEnumerable<(string Peer, Packet Packet)> packets)
    {
        var isNewView = cluster.View != _context.Cluster.View;
        _context.Begin(now, cluster);
        Trials.TakeRequests();
        if (isNewView) EnterView();
        foreach (var (peer, packet) in packets) Receive(peer, packet);
        Recent.Expire(_context);
        _board.Publish(new NodeNotice(
            new(cluster.Configuration?.Version, Recent.Queue, cluster.ConfigurationHash, Plans.Step())));
        var running = Recent.Where(static rollout => rollout.State == RolloutState.Running);
        foreach (var name in _board.SetsOfPeers.Concat(cluster.ImplicitSets).Concat(Trials.Open?.Sets ?? []))
            Open(name);
        foreach (var rollout in running) Open(rollout.Set);
        foreach (var set in _sets.Values) Step(set);
        if (_context.IsCoordinator) RepeatOutcomes();
        Trials.Respond();
        Queries.Step();
        _hasCaughtUp |= _board.IsComplete && _sets.Values.All(static set => set.Replica.IsCurrent);
        Publish();
        _transfer.Send();
        _board.Send();
        if (running.Count == 0) Prune();
        return _context.NextStep;
    }

    private void EnterView()
    {
        if (_context.Cluster.View is { } view) _board.Enter(view);
        Recent.DropUnfinishedConfigurations(_context);
        Trials.Open?.Results.Clear();
        _hasCaughtUp = false;
        foreach (var set in _sets.Values) set.Coordinator = null;
    }

    private void Receive(string peer, Packet packet)
    {
        if (!_context.Peers.Contains(peer)) return;
        Action receive = packet switch
        {
            NoticesPacket(var notices) => () => _board.Receive(peer, notices),
            AckPacket(var ack) => () => _board.Receive(peer, ack),
            FetchPacket(var request) => () => _transfer.Receive(peer, request),
            PartsPacket(var parts) => () => _transfer.Receive(peer, parts),
            QueryPacket(var query) => () => Queries.Receive(peer, query),
            AnswerPacket(var response) => () => Queries.Receive(response),
        };
        receive();
    }

    private Roles Open(string name)
    {
        if (_sets.TryGetValue(name, out var set)) return set;
        var replica = new SetReplica(name, _context, _board, _transfer);
        return _sets[name] = new Roles(replica, new SetParticipant(replica, _context, _board, _transfer));
    }

    private void Step(Roles set)
    {
        set.Replica.Step();
        if (_context.IsCoordinator)
            (set.Coordinator ??= new(set.Replica, _context, _board, _transfer, Recent)).Step(Trials.Open);
        set.Participant.Step();
        // In one notice, so that no member sees the end of an order without the commit.
        _board.Publish(new SetNotice(set.Participant.Status with { Order = set.Coordinator?.Order }));
    }

    // A submitter keeps its change queued until it learns the outcome, which may date from an earlier membership.
    private void RepeatOutcomes()
    {
        foreach (var (_, submission) in _board.Submissions)
        {
            if (Recent.Find(submission.Id) is { State: not RolloutState.Running } ended)
                _board.Publish(new RolloutNotice(ended));
        }
    }

    private void Publish()
    {
        _overview = Summarize();
        ImmutableArray<InstalledFileSet> installed =
            [.. _sets.Values.Select(static set => set.Participant.Installed).OfType<InstalledFileSet>()];
        if (!installed.SequenceEqual(_installed)) _context.Effects.Post(new FileSetsInstalled(_installed = installed));
    }

    private StoreOverview Summarize() => new(_context.Cluster,
        _sets.ToImmutableDictionary(static set => set.Key, set => Summarize(set.Value)),
        IsLeader: _context.IsCoordinator && _hasCaughtUp && _context.Cluster.Obstacle is null,
        IsCatchingUp: !_hasCaughtUp && _sets.Values.Any(static set => set.Replica.IsBehind),
        CanMerge: _context.Cluster.Members.Length == _context.Cluster.ViewSize ? _board.CanMerge : false);

    private SetOverview Summarize(Roles set) => new(set.Replica.Head, set.Replica.Content,
        _context.Cluster.Members.Where(node => _board.StatusOf(node, set.Replica.Name) is not null)
            .ToImmutableDictionary(static node => node, node => _board.StatusOf(node, set.Replica.Name)!),
        set.Coordinator is { HasFailedConfiguration: true }, set.Coordinator is { HasTriedMerge: true });

    // Only while nothing is in progress, which may rely on blobs that no record refers to yet.
    private void Prune()
    {
        var isUrgent = _sets.Values.Any(static set => set.Replica.HasRetiredSecrets) && MayEraseSecrets();
        if (!(isUrgent || _context.IsDue(_pruneAt ??= _context.Now + PruneInterval)) || !_transfer.IsIdle
            || _sets.Values.Any(static set => !set.Participant.IsIdle || set.Coordinator is { IsIdle: false })) return;
        _pruneAt = _context.Now + PruneInterval;
        _context.StepBy(_pruneAt.Value);
        var erasesSecrets = MayEraseSecrets();
        foreach (var set in _sets.Values) set.Replica.HasRetiredSecrets &= !erasesSecrets;
        try
        {
            _context.Store.Prune(erasesSecrets, Plans.Blobs);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            _warn($"Old versions of managed files cannot be deleted: {error.Message}");
        }
    }

    // A removal is undone if its configuration fails, or if an absent node has put the certificate to use.
    private bool MayEraseSecrets() => _context.Cluster is { IsReconfiguring: false } cluster
        && cluster.Members.Length == cluster.Nodes.Length && _board.IsComplete && _board.AgreesOnConfiguration
        && _sets.Values.All(static set => set.Replica.IsCurrent && set.Participant.Status.IsSettled)
        && (cluster.Configuration is not { } active || !RetiredSecrets.MissingCertificates(
            active.Services.Concat(OpenConflicts.Services(active)),
            _sets.Values.Select(static set => set.Replica.Content).OfType<FileSetContent>()).Any());

    private sealed record Roles(SetReplica Replica, SetParticipant Participant)
    {
        public SetCoordinator? Coordinator { get; set; }
    }
}
