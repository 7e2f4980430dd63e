using Ha.Agent.Addresses.Vips;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Moves;

/// <summary>Verifies planned moves: the coordinator polls both sides until it has enough evidence.</summary>
internal sealed class MoveFeature : Feature
{
    private const int MaxInbox = 256;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100), Idle = TimeSpan.FromHours(1);

    private readonly NodeView view;
    private readonly MoveResponder responder;
    private readonly OnDemandThread thread;
    private readonly ReachedPorts reached = new();
    private readonly ConcurrentDictionary<string, Verification> moves = new();
    private readonly ConcurrentQueue<SideMessageReceived> inbox = new();
    private MonotonicTime pollAt;

    public MoveFeature(NodeView view, VirtualIpKeeper keeper) =>
        (this.view, responder, thread) = (view, new(view, keeper, reached), new("moves", Turn, view.Warn));

    public override void Register(FeatureRoutes routes) => routes.OnMessage(PeerTopics.MoveProbes, Receive);

    public override void Observe(ClusterSnapshot snapshot) => reached.Observe(snapshot, LoopClocks.Monotonic);

    public override void Dispose()
    {
        thread.Dispose();
        responder.Dispose();
    }

    public void Begin(VerifyMove move)
    {
        moves[$"{Guid.NewGuid():N}"] = new(move, LoopClocks.Monotonic);
        thread.Wake();
    }

    private void Receive(SideMessageReceived message)
    {
        if (inbox.Count < MaxInbox) inbox.Enqueue(message);
        thread.Wake();
    }

    private TimeSpan Turn()
    {
        var requests = ReadInbox();
        var now = LoopClocks.Monotonic;
        foreach (var (id, verification) in moves) Advance(id, verification, now);
        if (now >= pollAt) pollAt = now + Interval;
        // Requests accumulate while a connection times out.
        foreach (var (node, request) in requests.DistinctBy(static one => one.Request.Id))
        {
            if (responder.Respond(request) is { } response) Send(node, response);
        }

        responder.Expire(now);
        return moves.IsEmpty && responder.IsIdle ? Idle : Interval;
    }

    private void Advance(string id, Verification verification, MonotonicTime now)
    {
        var (move, evidence) = (verification.Move, verification.Evidence);
        if (evidence?.HasEnded(now) ?? now - verification.Began >= MoveEvidence.MaxSilence)
        {
            if (view.Post(new MoveVerified(move.Number, evidence?.Unreachable))) moves.TryRemove(id, out _);
            return;
        }

        if (now < pollAt) return;
        // In a failback, the coordinator may have just booted. The former owner knows which ports used to work.
        Send(move.From, new(id, move.To, evidence?.Ports ?? []) { Groups = evidence is null ? move.Groups : null });
        if (evidence is not null) Send(move.To, new(id, move.To, evidence.Ports));
    }

    private MoveEvidence BeginTest(ImmutableArray<MovedPort> ports)
    {
        pollAt = LoopClocks.Monotonic;
        var kinds = ports.Select(port => view.Configuration().Find(port.Resource)?.AddressKind ?? default);
        return new(ports, kinds.DefaultIfEmpty().MaxBy(MoveEvidence.ConvergenceOf), pollAt);
    }

    // Records the responses, and returns the requests.
    private List<(string Node, MoveProbe Request)> ReadInbox()
    {
        var requests = new List<(string, MoveProbe)>();
        for (var left = inbox.Count; left > 0 && inbox.TryDequeue(out var message); left--)
        {
            if (MoveProbe.Parse(message.Text) is not { } probe) continue;
            if (probe.Results is not { } results) requests.Add((message.Peer, probe));
            else if (!moves.TryGetValue(probe.Id, out var known)) continue;
            else if (probe.Groups is not null) known.Evidence ??= BeginTest(probe.Ports);
            else if (message.Peer == known.Move.To) known.Evidence?.NoteOwner(results, LoopClocks.Monotonic);
            else known.Evidence?.NoteFormerOwner(results, LoopClocks.Monotonic);
        }

        return requests;
    }

    private void Send(string node, MoveProbe probe)
    {
        var text = JsonSerializer.Serialize(probe, MoveJson.Default.MoveProbe);
        if (node == view.Node) Receive(new(node, PeerTopics.MoveProbes.Name, text));
        else view.Post(new SendSideMessage(node, PeerTopics.MoveProbes, text));
    }

    private sealed record Verification(VerifyMove Move, MonotonicTime Began)
    {
        /// <summary>Null until the former owner has named the ports.</summary>
        public MoveEvidence? Evidence { get; set; }
    }
}
