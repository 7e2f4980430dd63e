using Ha.Agent.LoadBalancing;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Drills;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Drills;

/// <summary>
/// This node's part in drills. Any node accepts a request. The node that would take over leads the drill (<see
/// cref="DrillRun"/>), one at a time, and the active node injects the fault (<see cref="DrillActions"/>). They
/// coordinate by cluster messages.
/// </summary>
internal sealed class NodeDrills : Feature
{
    private const int HttpPort = 80;
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(5);

    private readonly AgentContext agent;
    private readonly PendingCommands commands;
    private readonly ClientRequests entrances;
    private readonly DrillActions actions;
    private readonly CancellationTokenSource end = new();
    private readonly Lock gate = new();
    private DrillRun? leading;
    private string? accepted;

    public NodeDrills(AgentContext agent, HaproxyFeature haproxy)
    {
        (this.agent, commands) = (agent, agent.Commands);
        entrances = haproxy.NewClientRequests();
        actions = new DrillActions(agent, haproxy.Instances, agent.Facts.HasWatchdog);
        actions.CleanUp();
    }

    public override void Register(FeatureRoutes routes)
    {
        routes.OnRequest(ControlMethod.Drill, Respond);
        routes.OnMessage(PeerTopics.Drill,
            received => ThreadPool.UnsafeQueueUserWorkItem(Take, received, preferLocal: false));
    }

    public override void Dispose() => end.Cancel();

    // The drill starts on the node that would take over.
    private ControlReply Respond(ControlCall call) =>
        call.Request.Drill is not { } request ? call.Fail("method drill needs the field drill")
        : Begin(request, call.Actor, $"{agent.Node}-{Guid.NewGuid():N}", out var refusal) is { } begun
            ? call.Reply with { Drill = begun } : call.Refuse(refusal!);

    private DrillReport? Begin(DrillRequest request, string actor, string id, out CommandRejection? refusal)
    {
        if (agent.Publication.Current?.Snapshot is not { } cluster)
        {
            refusal = new(RejectionCode.NotReady, $"{agent.Node} has not joined the cluster yet");
            return null;
        }

        if (DrillRules.Find(cluster, request, out refusal) is not { } parts) return null;
        var address = IPAddress.Parse(parts.Address);
        var port = request.Port ?? entrances.PortOf(parts.Group, address) ?? entrances.BindsOf(parts.Group, address)
            .Select(static bind => bind.Port.Number).FirstOrDefault(HttpPort);
        var begun = new DrillReport
        {
            Id = id, Kind = request.Kind, Group = parts.Group, On = parts.On, From = parts.From, Actor = actor,
            Address = new IPEndPoint(address, port).ToString(),
            StartedAt = DateTimeOffset.UtcNow,
        };
        if (parts.From != agent.Node)
        {
            Send(parts.From, new DrillMessage(id, DrillStep.Begin, request, actor, null));
            return begun;
        }

        lock (gate)
        {
            if (leading is not null)
            {
                refusal = new(RejectionCode.Busy, $"drill {leading.Id} is in progress: wait for it to finish");
                return null;
            }

            leading = new DrillRun(request, parts, begun, new DrillCallbacks(
                () => agent.Publication.Current!.Snapshot, command => commands.SubmitAsync(command, null, end.Token),
                step => Send(parts.On, new DrillMessage(id, step, request, actor, null))));
        }

        agent.Reports.OfDrill(EventKind.DrillBegan, begun, DrillMessages.DrillStarted(
            begun.Kind, begun.Group, actor, request.Reason, parts.On, parts.From, begun.Address));
        _ = LeadAsync(leading, begun);
        return begun;
    }

    private async Task LeadAsync(DrillRun run, DrillReport begun)
    {
        var min = MinDuration
            + (begun.Kind == DrillKind.Cut ? DrillActions.CutTime(agent.Settings.Deadtime) : TimeSpan.Zero);
        var report = await run.RunAsync(min, end.Token);
        // A client may request the next drill as soon as it sees the end.
        lock (gate) leading = null;
        ReportEnd(report, run.HasActed);
    }

    private void Take(SideMessageReceived received)
    {
        var message = HaJson.Default.DrillMessage.ParseOrDefault(received.Text);
        if (message?.Request is null) return;
        switch (message.Step)
        {
            case DrillStep.Begin:
                if (Begin(message.Request, message.Actor, message.Id, out var refusal) is null)
                    ReportEnd(Refused(message, refusal!.Detail), hasActed: false);
                break;
            case DrillStep.Ask:
                var against = actions.Refusal(message.Request);
                accepted = against is null ? message.Id : null;
                Send(received.Peer, message with { Step = DrillStep.Answer, Refusal = against?.Text });
                break;
            case DrillStep.Answer:
                lock (gate)
                {
                    if (leading?.Id == message.Id) leading.RecordResponse(message.Refusal);
                }

                break;
            case DrillStep.Do when Interlocked.Exchange(ref accepted, null) == message.Id:
                actions.Do(message.Request.Kind);
                break;
        }
    }

    private DrillReport Refused(DrillMessage message, string why) => new()
    {
        Id = message.Id, Kind = message.Request.Kind, Group = message.Request.Group ?? agent.Node, Address = "",
        On = "", From = agent.Node, Actor = message.Actor, StartedAt = DateTimeOffset.UtcNow, Problem = why,
    };

    private void Send(string node, DrillMessage message) => agent.Reports.Warn(agent.Inputs.SendToPeers(
        PeerTopics.Drill.Message(JsonSerializer.Serialize(message, HaJson.Default.DrillMessage), node)));

    private void ReportEnd(DrillReport drill, bool hasActed)
    {
        var measurement = DrillMessages.DrillMeasurement(drill.Address, drill.Tried, drill.Failed, drill.LongestMs);
        agent.Reports.OfDrill(EventKind.DrillEnded, drill, hasActed
            ? DrillMessages.DrillFinished(drill.Kind, drill.Group, measurement, drill.ServedBy, drill.Problem)
            : DrillMessages.DrillNotRun(drill.Kind, drill.Group, drill.Problem ?? ""));
    }
}
