using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// This node's committed revision of one set. It only ever advances to a successor: one that a peer has committed, or
/// on the coordinator the result of a rollout or of a merge.
/// </summary>
internal sealed class SetReplica(string name, RolloutContext context, NoticeBoard board, BlobTransfer transfer)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxChoiceDelay = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ChoicePollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Dictionary<string, Revision> _peerHeads = [];

    // For each peer, the manifests of the history that it has been asked for.
    private readonly HashSet<(string Peer, string Manifest)> _backfilled = [];
    private MonotonicTime _retryAt = MonotonicTime.LongAgo;
    private MonotonicTime? _chooseAt;
    private List<string?> _failedHeads = [];

    public string Name => name;

    /// <summary>The committed revision; null before the first.</summary>
    public Revision? Head { get; private set; }

    public FileSetContent? Content { get; private set; }

    /// <summary>Whether it is known that no member has a version that <see cref="Head"/> lacks.</summary>
    public bool IsCurrent { get; private set; }

    /// <summary>Whether a member has installed a later version.</summary>
    public bool IsBehind => !IsCurrent
        && context.Peers.Any(peer => board.StatusOf(peer, name)?.Installed > (Head?.Version ?? 0));

    /// <summary>Whether a commit has retired a secret that has yet to be erased.</summary>
    public bool HasRetiredSecrets { get; set; }

    /// <summary>Why a peer's revision cannot be stored.</summary>
    public FileError? Problem { get; private set; }

    /// <summary>The peers that have committed the same revision.</summary>
    public IEnumerable<string> EqualPeers =>
        context.Peers.Where(peer => board.StatusOf(peer, name)?.Head == Head?.Hash);

    public void Load()
    {
        if (context.Store.ReadHead(name) is not { } head) return;
        (Content, Head) = (context.Store.ReadContent(head.Manifest), head);
    }

    /// <summary>Commits a successor whose blobs are stored.</summary>
    public void Commit(Revision revision)
    {
        var content = revision.Manifest == Head?.Manifest ? Content : context.Store.ReadContent(revision.Manifest);
        foreach (var retired in (Content?.Files ?? []).Where(RetiredSecrets.Includes).Except(content!.Files))
        {
            context.Store.Disk.ExpireBlob(retired.Hash);
            HasRetiredSecrets = true;
        }

        context.Store.WriteHead(name, revision);
        (Head, Content) = (revision, content);
        _backfilled.RemoveWhere(done => !revision.History.Any(entry => entry.Manifest == done.Manifest));
        _backfilled.AddRange(context.Peers.Select(peer => (peer, revision.Manifest)));
    }

    /// <summary>Fetches the committed files again, if the store has discarded one as damaged.</summary>
    public void Repair() => _backfilled.RemoveWhere(done => done.Manifest == Head?.Manifest);

    /// <summary>Fetches and commits what the peers have in addition.</summary>
    public void Step()
    {
        // An earlier failure must not reject the rollout that follows a new revision: the disk may have space again.
        if (Problem is not null && !PeerHeads().SequenceEqual(_failedHeads))
            (Problem, _retryAt) = (null, MonotonicTime.LongAgo);
        var mayFetch = context.IsDue(_retryAt);
        try
        {
            if (mayFetch && context.Peers.All(Follow))
            {
                Problem = null;
                Backfill();
            }
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            (Problem, _failedHeads) = (context.Error(error), [.. PeerHeads()]);
            context.StepBy(_retryAt = context.Now + RetryInterval);
        }

        IsCurrent = board.IsComplete && context.Peers.All(Includes);
    }

    private IEnumerable<string?> PeerHeads() => context.Peers.Select(peer => board.StatusOf(peer, name)?.Head);

    private bool Includes(string peer) => board.StatusOf(peer, name)?.Head is not { } hash || hash == Head?.Hash
        || (_peerHeads.TryGetValue(peer, out var theirs) && theirs.Hash == hash && Head?.DescendsFrom(theirs) == true);

    // False while a download is in progress.
    private bool Follow(string peer)
    {
        if (Includes(peer)) return true;
        var hash = board.StatusOf(peer, name)!.Head!;
        if (!_peerHeads.TryGetValue(peer, out var theirs) || theirs.Hash != hash || !context.Store.Disk.HasBlob(hash))
        {
            if (!transfer.Fetch(peer, hash, [[hash]])) return false;
            _peerHeads[peer] = theirs = context.Store.ReadRevision(hash);
        }

        var isSuccessor = Head is null || theirs.DescendsFrom(Head);
        if (Includes(peer) || !(isSuccessor || (context.IsCoordinator && board.IsComplete))) return true;
        if (!transfer.Fetch(peer, theirs.Manifest, context.Store.BlobsOf(theirs.Manifest))) return false;
        if (!transfer.Fetch(peer, $"unused {hash}", [theirs.UnusedBlobs], isOptional: true)) return false;
        if ((isSuccessor ? theirs : EndDivergence(Head!, theirs)) is not { } next) return false;
        Commit(next);
        return true;
    }

    // Null until it is known which side serves the clients.
    private Revision? EndDivergence(Revision own, Revision theirs)
    {
        var (other, now) = (context.Store.ReadContent(theirs.Manifest), context.Time.Wall);
        if (own.Values is null || theirs.Values is null || board.CanMerge != true
            || !HaveOneDefinition(Content!, other))
            return context.Store.Add(Revision.Supersede(own, theirs, context.Writer, now));
        // After a split-brain, two nodes hold the virtual IP and run their own configuration for a moment.
        if ((context.Cluster.Serving.Length > 1 || !board.AgreesOnConfiguration)
            && !context.IsDue(_chooseAt ??= context.Now + MaxChoiceDelay))
        {
            context.StepBy(context.Now + ChoicePollInterval);
            return null;
        }

        _chooseAt = null;
        var ownServes = context.Cluster.Serving.Any(node => node == context.Node || Includes(node));
        var theirsServes = context.Cluster.Serving.Any(node => board.StatusOf(node, name)?.Head == theirs.Hash);
        // A replaced node that has begun a set of its own may serve clients, but with the wrong files.
        var isOwnWinner = ownServes != theirsServes && own.CreatedAt == theirs.CreatedAt
            ? ownServes : own.Outranks(theirs);
        var ((winner, won), (loser, lost)) = isOwnWinner
            ? ((own, Content!), (theirs, other)) : ((theirs, other), (own, Content!));
        var values = FileValues.Merge(winner, won, loser, lost).Pack(won);
        return context.Store.Add(Revision.Join(winner, loser, values, context.Writer, now));
    }

    // The definition of an HAProxy's set follows its resource.
    private bool HaveOneDefinition(FileSetContent one, FileSetContent other) =>
        context.Cluster.ImplicitSets.Contains(name)
        || context.Store.Add(one with { Files = [] }) == context.Store.Add(other with { Files = [] });

    // Earlier versions are fetched last, so that a node that was away or replaced can roll back too.
    private void Backfill()
    {
        if (Head is null) return;
        foreach (var peer in EqualPeers)
        {
            var manifests = Head.History.Select(static entry => entry.Manifest)
                .Where(manifest => !_backfilled.Contains((peer, manifest))).ToList();
            if (manifests.Count == 0) continue;
            if (!transfer.Fetch(peer, $"history {Head.Hash}", HistoryBlobs(Head, manifests), isOptional: true)) return;
            _backfilled.AddRange(manifests.Select(manifest => (peer, manifest)));
        }
    }

    private IEnumerable<IEnumerable<string>> HistoryBlobs(Revision head, List<string> manifests)
    {
        yield return manifests;
        yield return manifests.SelectMany(context.Store.BlobsOf).SelectMany(static stage => stage)
            .Except(RetiredSecrets.Of(head, context.Store));
    }
}
