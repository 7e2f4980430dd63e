using Ha.Agent.Administration.Backups;
using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Administration.Settings;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Core.Protocol.Packets;

namespace Ha.Agent.Administration;

/// <summary>Reports and changes the name, timers, key and nodes, which each node has in its own files.</summary>
internal sealed class SettingsFeature : Feature
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2), RequestTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan InspectionTimeout = TimeSpan.FromSeconds(4);

    /// <summary>For this time after a step, the nodes' files differ on purpose.</summary>
    private static readonly TimeSpan DifferenceGrace = TimeSpan.FromMinutes(1);

    private readonly AgentContext agent;
    private readonly BackupSchedule backups;
    private readonly HaproxyInstances haproxies;
    private readonly StepUnit unit;
    private readonly SettingsChannel channel;
    private readonly ChangeCoordinator coordinator;
    private readonly Lazy<ECDiffieHellman> sealingKey = new(SealedText.NewKey);

    // A coordinator's progress stays visible while its agent restarts.
    private readonly ConcurrentDictionary<string, SettingsChange?> lastChanges = new(StringComparer.Ordinal);

    private readonly Timer graceEnd;
    private volatile bool isChanging;

    public SettingsFeature(AgentContext agent, BackupSchedule backups, HaproxyInstances haproxies)
    {
        (this.agent, this.backups, this.haproxies, unit) = (agent, backups, haproxies, new(agent.Paths));
        channel = new(agent.Node, agent.Inputs.TryPost, call => Task.Run(() => RespondAsync(call)));
        coordinator = new(agent.Paths, channel, agent.View.Cluster, agent.Reports.Warn);
        graceEnd = new(_ =>
        {
            isChanging = false;
            agent.Publication.Renew();
        });
    }

    private ClusterSnapshot Cluster =>
        agent.Cluster ?? throw new RejectedException(ChangeRejectionKind.Unavailable, "The agent is starting. Retry.");

    public override void Register(FeatureRoutes routes)
    {
        routes.OnMessage(PeerTopics.Settings, channel.Receive);
        routes.OnRequestAsync(ControlMethod.Settings, RespondAsync);
    }

    public override void Start()
    {
        if (unit.OrderAge < DifferenceGrace) ExtendGrace();
        coordinator.Resume();
    }

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) =>
        isChanging && snapshot.HasDifferingFiles ? snapshot with { HasDifferingFiles = false } : snapshot;

    public override void Dispose()
    {
        coordinator.Dispose();
        graceEnd.Dispose();
    }

    private void ExtendGrace() => isChanging = graceEnd.Change(DifferenceGrace, Timeout.InfiniteTimeSpan);

    private async Task<ControlReply> RespondAsync(ControlCall call)
    {
        try
        {
            var request = call.Request.Settings ?? new();
            var settings = await ReadAllAsync(request.Inspect);
            if (request is { Change: null, Cancel: null }) return call.Reply with { Settings = settings };
            if (request is { Preview: true, Change: { } change })
            {
                var plan = Plan(change, settings);
                var steps = from step in plan.Steps() where step.Action != StepAction.Check select step.Title;
                return call.Reply with { SettingsPreview = new(plan.Title, [.. steps], [.. plan.Warnings()]) };
            }

            var node = CoordinatorOf(request, settings);
            var forwarded = new SettingsCall(Request: request, Actor: ActorText.UserOf(call.Actor));
            var response = await channel.AskAsync(node, forwarded, RequestTimeout)
                ?? throw new RejectedException(ChangeRejectionKind.Unavailable,
                    $"Node {node} has not responded. Check whether the request took effect, and retry if not.");
            RejectedException.ThrowIf(response.Rejection);
            return call.Reply with { SettingsChange = response.Change };
        }
        catch (RejectedException rejected)
        {
            return call.Reply with { Rejection = rejected.Rejection };
        }
    }

    // A node cannot coordinate its own removal.
    private string CoordinatorOf(SettingsRequest request, ClusterSettings settings) => request.Change is { } change
        ? settings.Nodes.Select(static node => node.Node).Prepend(agent.Node)
            .FirstOrDefault(node => !node.Equals(change.Node, StringComparison.OrdinalIgnoreCase), agent.Node)
        : settings.Changes.FirstOrDefault(known => known.Id == request.Cancel)?.Node
            ?? throw new RejectedException(ChangeRejectionKind.NotFound, "No reachable node knows this change.");

    private async Task<ClusterSettings> ReadAllAsync(bool? inspect = null)
    {
        var all = Cluster.Nodes;
        var reachable = all.Where(static node => node.IsLocal
            || node.State is NodeState.Online or NodeState.Joining or NodeState.Leaving).ToList();
        var call = new SettingsCall { Inspect = inspect };
        var timeout = inspect == true ? InspectionTimeout : ReadTimeout;
        var responses = (await Task.WhenAll(reachable.Select(node => channel.AskAsync(node.Name, call, timeout))))
            .OfType<SettingsResponse>().ToList();
        foreach (var response in responses) lastChanges[response.Settings.Node] = response.Change;
        return new([.. responses.Select(static response => response.Settings)],
            [.. all.Select(static node => node.Name).Except(responses.Select(static one => one.Settings.Node))],
            [
                .. reachable.Select(node => lastChanges.GetValueOrDefault(node.Name)).OfType<SettingsChange>()
                    .OrderByDescending(static change => (change.State == CommandState.Running, change.RequestedAt)),
            ]);
    }

    private SettingsPlanner Plan(SettingsChangeRequest change, ClusterSettings settings)
    {
        if (SettingsRules.FindErrors(change).ToImmutableArray() is [var first, ..] errors)
        {
            throw new RejectedException(new ChangeRejection
                { Kind = ChangeRejectionKind.Invalid, Detail = $"{first.Pointer}: {first.Detail}", Errors = errors });
        }

        return new(Cluster, settings, change with { Node = change.Node?.ToLowerInvariant() }, RenewKey)
        {
            UsesCrc = agent.Bootstrap.Keys.Active.Method == AuthenticationMethod.Crc,
        };
    }

    private AuthKeysText? RenewKey() =>
        BootstrapFiles.Read(agent.Paths.ConfigDirectory, agent.Node).Configuration is not null
            ? AuthKeysText.Renew(File.ReadAllText(Path.Join(agent.Paths.ConfigDirectory, "authkeys"), Encoding.Latin1))
            : throw new RejectedException(ChangeRejectionKind.Conflict,
                $"The files of {agent.Node} have errors. Run 'ha-agent check-config' there.");

    private async Task<SettingsResponse> RespondAsync(SettingsCall call)
    {
        try
        {
            if (call.Request?.Change is { } change) Begin(Plan(change, await ReadAllAsync()), call.Actor ?? "");
            else if (call.Request?.Cancel is { } id) Cancel(id, call.Actor ?? "");
            return call.Order is { } order ? Run(order, call.Keys) : Describe(call.Inspect != true ? null
                : await NodeInspector.RunAsync(Cluster, agent.Store.Current.Current?.Document ?? new(), haproxies));
        }
        catch (Exception e) when (e is RejectedException or SetupException or StateException or IOException)
        {
            return Describe() with
            {
                Rejection = (e as RejectedException)?.Rejection
                    ?? new() { Kind = ChangeRejectionKind.Unavailable, Detail = e.Message },
            };
        }
    }

    private void Begin(SettingsPlanner plan, string actor) => coordinator.Begin(RollingChange.Begin(new()
    {
        Id = Guid.NewGuid().ToString("N"), Node = agent.Node, Title = plan.Title, Actor = actor,
        RequestedAt = DateTimeOffset.UtcNow, State = CommandState.Running, Warnings = [.. plan.Warnings()],
    }, plan.Steps()));

    private void Cancel(string id, string actor)
    {
        if (coordinator.Progress is { JoinCommand: not null } waiting && waiting.Id == id) unit.CancelInvitation(actor);
        else throw new RejectedException(ChangeRejectionKind.Conflict, "The change is not waiting for a new host.");
    }

    private SettingsResponse Run(StepOrder order, SealedText? keys)
    {
        ExtendGrace();
        // Of two changes that begin at once, at least one meets the other in its checks.
        if (order.Step.Action == StepAction.Check
            && coordinator.Progress is { State: CommandState.Running } own && own.Id != order.Change)
            return Describe() with { Result = StepResult.Failed($"Node {agent.Node} has begun another change") };
        if (order.Step is not { Action: StepAction.Apply, Request.Kind: SettingsChangeKind.RenewKey })
            return Describe() with { Result = unit.Run(order) };
        return keys?.Open(sealingKey.Value) is { } text
            ? Describe() with { Result = unit.Run(order with { Step = order.Step with { AuthKeys = text } }) }
            : Describe() with { PublicKey = sealingKey.Value.ExportSubjectPublicKeyInfo() };
    }

    private SettingsResponse Describe(NodeInspection? inspection = null)
    {
        var own = agent.Settings;
        var timers = new HeartbeatTimers((int)own.Keepalive.TotalMilliseconds, (int)own.Deadtime.TotalMilliseconds,
            (int)own.Initdead.TotalMilliseconds);
        return new(new(agent.Node, own.ClusterName, timers, own.Nodes, backups.Describe()) { Inspection = inspection },
            coordinator.Progress);
    }
}
