using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Keeps a planned move open until the driver has tested its virtual IPs, and undoes it if one is unreachable
/// (docs/internals/virtual-ip-takeover.md#verification-of-planned-moves).
/// </summary>
internal sealed class MoveTrials(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    IntentStore intents, KnownCluster cluster, Switchovers switchovers)
{
    /// <summary>Longer than any test. A move without a result stays.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly List<Trial> trials = [];
    private readonly HashSet<string> returning = new(StringComparer.Ordinal);
    private long lastNumber;

    public bool IsEnabled { get; set; }

    public bool IsPending(string command) => trials.Exists(trial => trial.Command == command);

    /// <summary>Whether a node's services must keep running: it has clients, or a group may return to it.</summary>
    public bool IsStillNeeded(string node) =>
        cluster.HasClientsLeft(node) || trials.Exists(trial => trial.From == node);

    /// <summary>
    /// A standby would block the return of a group, so it fails if an open move from its node does. A forced one makes
    /// that move final.
    /// </summary>
    public void NoteCommand(string id, Command command)
    {
        if (command is Command.Standby { Force: true } forced) trials.RemoveAll(trial => trial.From == forced.Node);
        foreach (var trial in trials)
        {
            if (command is Command.Standby standby && standby.Node == trial.From) trial.LaterStandby ??= id;
            if (command is Command.Online online && online.Node == trial.From) trial.LaterStandby = null;
        }
    }

    public void Clear()
    {
        trials.Clear();
        returning.Clear();
    }

    /// <summary>Records the planned moves of a transition that begins.</summary>
    /// <param name="commands">The newest first.</param>
    public void Begin(ImmutableArray<GroupPlacement> placements, TransitionCause cause, List<CommandSnapshot> commands)
    {
        if (!IsEnabled) return;
        trials.RemoveAll(trial => placements.Any(one => one.Node != trial.To && trial.Groups.Contains(one.Group)));
        foreach (var move in placements.Where(IsNewMove).GroupBy(
            one => (From: OwnerOf(one.Group), To: one.Node!), static one => one.Group).ToList())
        {
            if (move.Key is not ({ } from, var to) || !IsStaying(from)
                || !move.SelectMany(group => cluster.Resources(group)).Any(static resource => resource.IsVip)) continue;
            var command = commands.Find(one => one.State == CommandState.Running && Requests(one.Command, from, to));
            var isPlanned = command is not null ? !command.Command!.Force
                : MoveClassifier.KindOf(cause) != MoveKind.Failover && cause.Kind != CauseKind.EarlyTakeover;
            if (isPlanned) trials.Add(new(++lastNumber, [.. move], from, to, command?.Id));
        }
    }

    /// <summary>Tests the moves that have ended. The cluster is idle.</summary>
    /// <returns>True if a trial has ended without a result, so that deferred stops need a new plan.</returns>
    public bool Advance()
    {
        returning.Clear();
        var hasEnded = trials.RemoveAll(trial => step.At >= trial.Until || !HasArrived(trial)) > 0;
        if (hasEnded) step.RequestPlan();
        foreach (var trial in trials)
        {
            if (trial.Until == MonotonicTime.Never)
            {
                trial.Until = step.At + Timeout;
                step.Effects.Add(new VerifyMove(trial.Number, trial.Groups, trial.From, trial.To));
            }

            step.RequestPlanBy(trial.Until);
        }

        return hasEnded;
    }

    public void End(MoveVerified result)
    {
        if (trials.Find(trial => trial.Number == result.Number) is not { } ended) return;
        trials.Remove(ended);
        step.RequestPlan();
        if (result.Unreachable is { } port && running.Active.Find(port.Resource) is { IsVip: true } vip
            && HasArrived(ended) && !intents.HandsOff && IsStaying(ended.From))
            Undo(ended, vip, port.Port);
    }

    private static bool Requests(OperatorCommand? command, string from, string to) => command?.Kind switch
    {
        CommandKind.Standby => command.Node == from,
        CommandKind.Takeover or CommandKind.Online => command.Node == to,
        CommandKind.Move => command.To == to,
        _ => false,
    };

    private void Undo(Trial trial, ResourceDefinition vip, int port)
    {
        var failure = MoveMessages.MoveUnreachable(vip.Vip!.Address, port, trial.To, vip.AddressKind switch
        {
            AddressKind.Link => MoveMessages.MoveSuspectsLink(trial.To),
            AddressKind.Bgp => MoveMessages.MoveSuspectsRouter(trial.To),
            AddressKind.Cloud => MoveMessages.MoveSuspectsProvider(trial.To),
            AddressKind.External => MoveMessages.MoveSuspectsBalancer(trial.To),
        });
        var unreachable = running.Active.GroupOf(vip.Id)!.Id;
        if (trial.LaterStandby is { } standby) intents.Change(switchovers.Fail(standby, unreachable, failure));
        var wanted = trial.Command is { } id ? switchovers.Fail(id, unreachable, failure) : intents.Current;
        // Without a pin, stickiness would keep the groups where they are, and a failback would repeat.
        intents.Change(wanted with
        {
            Pins = wanted.Pins.SetItems(trial.Groups.Select(group => KeyValuePair.Create(group, trial.From))),
        });
        returning.AddRange(trial.Groups);
        step.NoteCause(MoveMessages.MoveUndoneCause(trial.To, failure));
        events.Emit(EventKind.TransitionAborted, EventSeverity.Error, "cluster",
            MoveMessages.MoveUndone(trial.Groups, trial.From, trial.To, failure));
    }

    private bool IsNewMove(GroupPlacement placement) => placement is { Blocked: false, Node: { } to }
        && running.Active.GroupNamed(placement.Group) is { IsClone: false } group && !returning.Contains(group.Id)
        && !cluster.IsActive(group.Id, to) && cluster.ReportOf(to, group.Resources[0].Id)?.Phase().IsClaim() == false
        && !trials.Exists(trial => trial.Groups.Contains(group.Id));

    private string? OwnerOf(string group) => nodes.Names.FirstOrDefault(
        node => nodes.AgreedView.Contains(nodes.IndexOf(node)) && cluster.IsComplete(group, node));

    private bool IsStaying(string node) => node == nodes.LocalName ? !nodes.IsLeaving
        : nodes.Find(nodes.IndexOf(node)) is { State: NodeState.Online, Report.Leaving: false };

    private bool HasArrived(Trial trial) => trial.Groups.All(
        group => running.Active.GroupNamed(group)?.Id == group && cluster.IsComplete(group, trial.To));

    private sealed record Trial(long Number, ImmutableArray<string> Groups, string From, string To, string? Command)
    {
        /// <summary>Never until the test has begun.</summary>
        public MonotonicTime Until { get; set; } = MonotonicTime.Never;

        public string? LaterStandby { get; set; }
    }
}
