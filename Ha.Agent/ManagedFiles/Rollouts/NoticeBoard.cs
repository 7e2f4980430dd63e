using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Replicates each member's latest notices to the others. Nodes exchange states instead of commands, so that lost,
/// duplicated and reordered packets need no handling elsewhere. It is silent once everything is acknowledged.
/// </summary>
internal sealed class NoticeBoard(RolloutContext context, RecentRollouts recent)
{
    private const int BatchBytes = 8 * 1024;
    private const int MaxRollouts = 64;
    private static readonly TimeSpan ResendInterval = TimeSpan.FromMilliseconds(300);

    private readonly List<Entry> _own = [];
    private readonly Dictionary<string, Member> _members = [];
    private string _view = "";
    private long _last;

    /// <summary>Whether all members have one configuration, or all have noticed a conflict.</summary>
    public bool AgreesOnConfiguration =>
        context.Peers.All(peer => StatusOf(peer)?.ConfigurationHash == context.Cluster.ConfigurationHash);

    /// <summary>True once every member can take part in a merge; null while that is unknown.</summary>
    public bool? CanMerge => context.Peers.All(peer => StatusOf(peer) is not null) ? true : null;

    /// <summary>Whether this node is a member and has the state of all others.</summary>
    public bool IsComplete => context.Cluster.View is not null && context.Peers.All(peer => Of(peer).IsKnown);

    /// <summary>Whether all members have received this node's notices.</summary>
    public bool IsDelivered => context.Peers.All(peer => Of(peer).Acknowledged >= _last);

    /// <summary>The sets that a peer has or is creating.</summary>
    public IEnumerable<string> SetsOfPeers => context.Peers.SelectMany(peer => Of(peer).Sets.Values)
        .Where(static set => set.Head is not null || set.Order is not null).Select(static set => set.Name);

    /// <summary>The unfinished changes of all members.</summary>
    public IEnumerable<(string Node, Submission Submission)> Submissions => context.Cluster.Members
        .SelectMany(node => (StatusOf(node)?.Queue ?? []).Select(submission => (node, submission)));

    public NodeStatus? StatusOf(string node) => Of(node).Status;

    public SetStatus? StatusOf(string node, string set) => Of(node).Sets.GetValueOrDefault(set);

    /// <summary>Forgets everything if the membership is a new one.</summary>
    public void Enter(string view)
    {
        if (view == _view) return;
        _view = view;
        _own.Clear();
        _members.Clear();
    }

    /// <summary>Publishes a notice unless it is unchanged. A change causes another step, as a peer's does.</summary>
    public void Publish(Notice notice)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(notice, RolloutJson.Default.Notice);
        var index = _own.FindIndex(entry => SubjectOf(entry.Notice) == SubjectOf(notice));
        if (index >= 0 && _own[index].Json.AsSpan().SequenceEqual(json)) return;
        if (index >= 0) _own.RemoveAt(index);
        _own.Add(new Entry(++_last, notice, json));
        Store(Of(context.Node), notice);
        context.StepBy(context.Now);
        if (_own.Count(static entry => entry.Notice is RolloutNotice) <= MaxRollouts) return;
        var awaited = Submissions.Select(static queued => queued.Submission.Id).ToHashSet();
        var oldest = _own.FindIndex(entry =>
            entry.Notice is RolloutNotice({ State: not RolloutState.Running } ended)
            && !awaited.Contains(ended.Id));
        if (oldest >= 0 && oldest < _own.Count - 1) _own.RemoveAt(oldest);
    }

    /// <summary>Takes a peer's notices, and acknowledges them.</summary>
    public void Receive(string peer, NoticeBatch batch)
    {
        if (batch.View != _view) return;
        var member = Of(peer);
        if (batch.After <= member.Received && member.Received < batch.Last)
        {
            // The peer has dropped what it received before it entered this view.
            if (member.Received == 0) member.ResendAt = MonotonicTime.LongAgo;
            foreach (var notice in batch.Items) Store(member, notice);
            member.Received = batch.Last;
            member.IsKnown |= batch.IsComplete;
        }

        context.Effects.Send(peer, new AckPacket(new(_view, member.Received)));
    }

    public void Receive(string peer, NoticeAck ack)
    {
        var member = Of(peer);
        if (ack.View != _view || ack.Last <= member.Acknowledged) return;
        (member.Acknowledged, member.ResendAt) = (ack.Last, MonotonicTime.LongAgo);
    }

    /// <summary>Sends each peer the next batch that it has not acknowledged.</summary>
    public void Send()
    {
        foreach (var peer in context.Peers)
        {
            var member = Of(peer);
            if (member.Acknowledged >= _last || !context.IsDue(member.ResendAt)) continue;
            var bytes = 0;
            var batch = _own.Where(entry => entry.Number > member.Acknowledged)
                .TakeWhile((entry, index) => (bytes += entry.Json.Length) <= BatchBytes || index == 0).ToList();
            context.Effects.Send(peer, new NoticesPacket(new(_view, member.Acknowledged, batch[^1].Number,
                IsComplete: batch[^1].Number == _last, [.. batch.Select(static entry => entry.Notice)])));
            context.StepBy(member.ResendAt = context.Now + ResendInterval);
        }
    }

    private Member Of(string node) => _members.TryGetValue(node, out var member) ? member : _members[node] = new();

    private static (string? Set, string? Rollout) SubjectOf(Notice notice) => notice switch
    {
        NodeNotice => default,
        SetNotice(var set) => (set.Name, null),
        RolloutNotice(var rollout) => (null, rollout.Id),
    };

    private void Store(Member member, Notice notice)
    {
        switch (notice)
        {
            case NodeNotice(var status):
                member.Status = status;
                foreach (var submission in status.Queue) recent.Note(submission, context.Now);
                break;
            case SetNotice(var set):
                member.Sets[set.Name] = set;
                break;
            case RolloutNotice(var rollout):
                recent.Update(rollout, context.Now);
                break;
        }
    }

    private sealed record Entry(long Number, Notice Notice, byte[] Json);

    private sealed class Member
    {
        public Dictionary<string, SetStatus> Sets { get; } = [];

        public NodeStatus? Status { get; set; }

        public bool IsKnown { get; set; }

        public long Received { get; set; }

        public long Acknowledged { get; set; }

        public MonotonicTime ResendAt { get; set; } = MonotonicTime.LongAgo;
    }
}
