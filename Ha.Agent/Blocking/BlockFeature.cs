using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Blocking;

/// <summary>
/// The blocked clients (docs/internals/blocking.md). One thread owns all state, and starts with the first use.
/// </summary>
internal sealed class BlockFeature : Feature
{
    private const int MaxQueued = 256;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1), IdleInterval = TimeSpan.FromHours(1);

    /// <summary>How long a command waits for the members, and a failure lasts before it is a problem.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);

    private readonly AgentContext agent;
    private readonly HaproxyInstances haproxies;
    private readonly BlockFile file;
    private readonly OnDemandThread thread;
    private readonly ConcurrentQueue<SideMessageReceived> messages = new();
    private readonly ConcurrentQueue<Request> requests = new();
    private readonly List<(Request Request, BlockOutcome Outcome, long Version, MonotonicTime Until)> changes = [];
    private Parts? parts;
    private string? viewId;
    private MonotonicTime? failingSince;
    private volatile ServiceFinding? finding;

    public BlockFeature(AgentContext agent, HaproxyInstances haproxies)
    {
        (this.agent, this.haproxies, file) = (agent, haproxies, new(agent.Paths.StateDirectory));
        thread = new("blocks", Turn, agent.Reports.Warn);
    }

    private static long Now => BlockTerms.TimeOf(DateTimeOffset.UtcNow);

    public override void Register(FeatureRoutes routes)
    {
        routes.OnMessage(PeerTopics.Blocks, message =>
        {
            if (messages.Count < MaxQueued) messages.Enqueue(message);
            thread.Wake();
        });
        routes.OnRequestAsync(ControlMethod.Blocks, call =>
        {
            if (requests.Count >= MaxQueued)
                return Task.FromResult(call.Fail("too many requests are queued; retry later"));
            var request = new Request(call);
            requests.Enqueue(request);
            thread.Wake();
            return request.Reply.Task.WaitAsync(call.Cancellation);
        });
    }

    public override void Start()
    {
        if (file.Exists) thread.Wake();
    }

    public override void Observe(ClusterSnapshot snapshot)
    {
        if (snapshot.View?.Id != viewId && thread.IsStarted) thread.Wake();
        viewId = snapshot.View?.Id;
    }

    public override IEnumerable<ServiceFinding> FindProblems() => finding is { } found ? [found] : [];

    // In maintenance mode, HAProxy keeps serving without the agent.
    public override void Leave()
    {
        thread.Dispose();
        if (parts is not null && !haproxies.AnyRuns) KernelBlocks.Remove();
    }

    public override void Dispose()
    {
        thread.Dispose();
        parts?.Enforcement.Dispose();
    }

    private Parts Load()
    {
        var (table, damaged) = (new BlockTable(), 0);
        var error = FileErrors.Catch(() => damaged = file.Load(table));
        if (error is not null || damaged > 0)
        {
            agent.Reports.Warn($"The stored blocks are incomplete ({error?.Message ?? $"damaged lines: {damaged}"}). "
                + "The other nodes supply the missing ones.");
        }

        return new(table, new(table, Now, Send), new(agent, haproxies), new(table, file, haproxies));
    }

    private void Send(string peer, BlockMessage message) => agent.Inputs.TryPost(new SendSideMessage(
        peer, PeerTopics.Blocks, JsonSerializer.Serialize(message, BlockJson.Default.BlockMessage)));

    private TimeSpan Turn()
    {
        var (table, exchange, reader, enforcement) = parts ??= Load();
        var view = agent.Cluster?.View;
        List<NodeSnapshot> others = [.. (agent.Cluster?.Nodes ?? []).Where(node =>
            node is { IsLocal: false, Product: not (NodeProduct.Heartbeat or NodeProduct.Keepalived) }
            && view?.Members.Contains(node.Name) == true)];
        exchange.SetMembers(
            $"{view?.Id} {string.Join(' ', others.Select(static node => (node.Name, node.Generation)))}",
            others.Select(static node => node.Name));
        for (var left = MaxQueued; left > 0 && messages.TryDequeue(out var received); left--)
        {
            if (BlockJson.Default.BlockMessage.ParseOrDefault(received.Text) is { Value: not null } message)
                exchange.Receive(received.Peer, message, LoopClocks.Monotonic);
        }

        exchange.Send(LoopClocks.Monotonic);
        if (!exchange.IsCatchingUp || !requests.IsEmpty || changes.Count > 0)
        {
            var scope = reader.Read();
            for (var left = MaxQueued; left > 0 && requests.TryDequeue(out var request); left--)
                Take(request, parts, scope.Spared);
            var error = enforcement.Apply(scope, Now);
            if (error is null) exchange.Confirm();
            Report(error);
            changes.RemoveAll(change => TryFinish(change.Request, change.Outcome,
                [.. exchange.Lacking(change.Version), .. error is null ? [] : (string[])[agent.Node]], change.Until));
        }

        var time = LoopClocks.Monotonic;
        var poll = table.Count == 0 && failingSince is null ? IdleInterval : LoopClocks.UntilPoll(PollInterval);
        return MonotonicTime.Max(time, MonotonicTime.Min(exchange.Next, time + poll)) - time;
    }

    private void Take(Request request, Parts own, SparedNetworks spared)
    {
        var (call, commands) = (request.Call, new BlockCommands(own.Table, spared, Now));
        var reply = call.Request.Blocks switch
        {
            ListBlocks(var query) => call.Reply with { Blocks = commands.List(query) },
            AddBlocks(var add) => Begin(commands.Add(add, call.Actor)),
            LiftBlocks(var lift) => Begin(commands.Lift(lift, call.Actor)),
            null => call.Fail("method blocks needs the field blocks, with list, add or lift"),
        };
        if (reply is not null) request.Reply.SetResult(reply);

        // Null for a change, whose reply waits for the other members.
        ControlReply? Begin(BlockDecision decision)
        {
            if (decision is AcceptedBlocks accepted) Change(request, own, accepted);
            return decision is ChangeRejection rejection ? call.Reply with { Rejection = rejection } : null;
        }
    }

    private void Change(Request request, Parts own, AcceptedBlocks accepted)
    {
        var (entries, outcome) = accepted;
        own.Exchange.Change(entries, LoopClocks.Monotonic);
        changes.Add((request, outcome, own.Exchange.Version, LoopClocks.Monotonic + Patience));
        // No event: fail2ban may make thousands of changes a day.
        if (entries is not [var first, ..]) return;
        agent.Reports.Log(LogLevel.Info, $"{request.Call.Actor} {(first.Terms.Until == 0 ? "unblocked" : "blocked")} "
            + $"{first.Network}{(outcome.Changed > 1 ? $" and {outcome.Changed - 1} more" : "")}");
    }

    private static bool TryFinish(
        Request request, BlockOutcome outcome, ImmutableArray<string> lacking, MonotonicTime until)
    {
        if (!lacking.IsEmpty && LoopClocks.Monotonic < until) return false;
        request.Reply.SetResult(request.Call.Reply with { BlockOutcome = outcome with { Unconfirmed = lacking } });
        return true;
    }

    private void Report(string? error)
    {
        failingSince = error is null ? null : failingSince ?? LoopClocks.Monotonic;
        finding = error is not null && LoopClocks.Monotonic - failingSince >= Patience
            ? new(agent.Node, agent.Node, ServiceFinding.BlocksNotApplied,
                BlockMessages.BlocksNotApplied(agent.Node, error).Text, BlockMessages.BlocksNotAppliedRemedy().Text)
            : null;
    }

    private sealed record Parts(
        BlockTable Table, BlockExchange Exchange, BlockScopeReader Scope, BlockEnforcement Enforcement);

    private sealed record Request(ControlCall Call)
    {
        public TaskCompletionSource<ControlReply> Reply { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
