using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>Follows each command until its goal is reached or has become unreachable.</summary>
internal sealed class CommandTracker(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    IntentStore intents, HeartbeatSharing sharing, KnownCluster cluster, ManualFencing manual)
{
    private const int MaxSteps = 32;
    private const int MaxReportedOperations = 8;

    private readonly Switchovers switchovers = new(nodes, running, intents, cluster);

    // The intents before each operation in progress.
    private readonly Dictionary<string, ClusterIntents> wantedBefore = [];

    // On a member: the unfinished operations that the coordinator's report lacks.
    private List<string> unlisted = [];

    /// <summary>
    /// On the coordinator: a command whose document is being fetched from another member; null when there is none.
    /// </summary>
    public AwaitedDocument? Awaited { get; set; }

    /// <summary>On the coordinator: the command whose services are being rolled out; null if there is none.</summary>
    public string? Tried { get; set; }

    /// <summary>Whether the driver ends the commands for servers (<see cref="ServerCommands"/>).</summary>
    public bool AwaitsServers { get; set; }

    public ChangeWatch Watch => field ??= new(running, switchovers);

    /// <summary>Commands that were handed to the coordinator and not answered yet.</summary>
    public List<ForwardedCommand> Forwarded { get; } = [];

    /// <summary>The newest first.</summary>
    public List<CommandSnapshot> All { get; } = [];

    public MoveTrials Trials => field ??= new(step, nodes, events, running, intents, cluster, switchovers);

    /// <summary>A command is about to change the intents.</summary>
    public void NoteStart(string id, Command command)
    {
        if (command is Command.Online online) CancelStandby(online.Node);
        Trials.NoteCommand(id, command);
        ForgetEnded();
        wantedBefore[id] = intents.Current;
        switchovers.Begin(id, command);
    }

    /// <summary>Rolls back the commands that would stop a group in this plan; true if that voids the plan.</summary>
    public bool RollBack(ImmutableArray<GroupPlacement> plan)
    {
        ForgetEnded();
        return switchovers.RollBackBefore(plan);
    }

    /// <summary>Ends the running commands while the cluster is idle: each has reached its goal, or cannot.</summary>
    public void Evaluate(ImmutableArray<GroupPlacement> placements)
    {
        // A command that is rolled back ends when its groups run again.
        if (switchovers.RollBackAfter(placements) || Trials.Advance() || Watch.FindHarm(Running())) return;
        foreach (var operation in Running())
        {
            if (CommandOf(operation) is { } command && (switchovers.FindFailure(operation.Id, command, placements)
                ?? Watch.FindFailure(operation.Id) ?? Shortfall(command, placements)) is { } shortfall)
                End(operation.Id, CommandState.Failed, shortfall);
            else
                End(operation.Id, CommandState.Succeeded, CommandResultMessages.CommandResultDone(operation.Title));
        }
    }

    /// <summary>Fails the commands that cannot proceed while a node's state is unknown.</summary>
    public void EndWhatCannotBeDone(ImmutableArray<GroupPlacement> placements)
    {
        foreach (var operation in Running())
        {
            if (CommandOf(operation) is { } command and not Command.Reconfigure
                && Shortfall(command, placements) is { } shortfall) End(operation.Id, CommandState.Failed, shortfall);
        }
    }

    /// <summary>
    /// On the coordinator: continues the operations that only members know, and fails those that were still queued
    /// on the old coordinator, or lost with it.
    /// </summary>
    public void TakeOver()
    {
        foreach (var operation in OfMembers().Reverse())
        {
            step.RequestReport();
            if (All.Exists(known => known.Id == operation.Id)) continue;
            Remember(operation);
            step.RequestPlan();
        }

        foreach (var operation in All.Where(other =>
            (other.State == CommandState.Queued || IsLost(other) || Watch.IsUnverified(other))
            && other.Id != Awaited?.Message.OperationId && other.Id != Tried
            && Forwarded.All(command => command.OperationId != other.Id)).ToList())
        {
            Update(operation.Id, static lost => lost with { Changed = null });
            End(operation.Id, CommandState.Failed, CommandOf(operation) is Command.Reconfigure
                ? ChangeMessages.ChangeOutcomeUnknown() : CommandResultMessages.CommandResultCoordinatorChanged());
        }
    }

    public void Note(MoveVerified verified) => Trials.End(verified);

    public void NoteSteps(ImmutableArray<TransitionAction> actions) => UpdateSteps(actions, (steps, action) =>
        steps.Any(step => step.Title == action.Title && step.State == StepState.Running)
            ? steps : steps.Add(new CommandStep(action.Title, StepState.Running, step.Now.Wall, null, "")));

    public void NoteStepEnd(TransitionAction action, bool succeeded, string detail) =>
        UpdateSteps([action], (steps, other) =>
        {
            var index = steps.ToList()
                .FindLastIndex(step => step.Title == other.Title && step.State == StepState.Running);
            return index < 0 ? steps : steps.SetItem(index, steps[index] with
            {
                State = succeeded ? StepState.Succeeded : StepState.Failed,
                FinishedAt = step.Now.Wall,
                Detail = succeeded ? "" : OperationText.Shorten(detail),
            });
        });

    public static bool IsFinal(CommandSnapshot operation) =>
        operation.State is CommandState.Succeeded or CommandState.Failed;

    public static CommandSnapshot Describe(CommandMessage message, CommandState state) => new()
    {
        Id = message.OperationId,
        Kind = message.Command.Kind,
        Command = message.Command,
        Title = CommandText.Title(message.Command),
        State = state,
        Actor = message.Command.Actor,
        Reason = message.Command.Reason,
        RequestedAt = message.RequestedAt,
        Detail = "",
        Steps = [],
    };

    public void Remember(CommandSnapshot operation)
    {
        All.RemoveAll(command => command.Id == operation.Id);
        All.Insert(0, operation);
        if (All.Count > ClusterSnapshot.MaxOperations)
            All.RemoveAt(All.FindLastIndex(IsFinal) is var last and >= 0 ? last : All.Count - 1);
        step.RequestSnapshot();
    }

    public void Update(string id, Func<CommandSnapshot, CommandSnapshot> change)
    {
        if (All.FindIndex(operation => operation.Id == id) is >= 0 and var index) All[index] = change(All[index]);
        step.RequestReport();
        step.RequestSnapshot();
    }

    /// <summary>Ends a command with a result that exists only as text, such as a rejection.</summary>
    public void End(string id, CommandState state, string detail) =>
        End(id, state, CommandResultMessages.CommandResultText(detail));

    /// <summary>Ends a command. A failed command leaves no intent behind.</summary>
    public void End(string id, CommandState state, Message result)
    {
        var index = All.FindIndex(operation => operation.Id == id);
        if (index < 0) return;
        var ended = All[index] with
        {
            State = state, Detail = result.Text, FinishedAt = step.Now.Wall, ClosingPorts = null,
        };
        All[index] = ended;
        step.RequestReport();
        step.RequestSnapshot();
        events.Emit(state == CommandState.Succeeded ? EventKind.CommandSucceeded : EventKind.CommandFailed,
            state == CommandState.Succeeded ? EventSeverity.Info : EventSeverity.Error,
            ended.Command?.Group ?? ended.Command?.Node ?? "cluster",
            state == CommandState.Succeeded ? CommandResultMessages.CommandSucceeded(ended.Title)
                : CommandResultMessages.CommandFailed(ended.Title, result),
            data: ImmutableSortedDictionary<string, string>.Empty
                .Add("command", Message.CodeOf(ended.Kind.ToString())));
        wantedBefore.Remove(id, out var before);
        if (state == CommandState.Failed && nodes.IsCoordinator && CommandOf(ended) is { } command)
            Withdraw(command, before ?? ClusterIntents.None);
    }

    /// <summary>Merges the coordinator's list. No operation leaves this node's list before it has ended.</summary>
    public void Follow(ImmutableArray<CommandSnapshot> known)
    {
        foreach (var operation in known.Reverse())
        {
            if (All.FindIndex(own => own.Id == operation.Id) is >= 0 and var index) All[index] = operation;
            else Remember(operation);
        }

        Forwarded.RemoveAll(command => known.Any(operation => operation.Id == command.OperationId));
        var before = unlisted;
        unlisted = [.. All.Where(own => !IsFinal(own) && IsShared(own)).Select(static own => own.Id)
            .Except(known.Select(static operation => operation.Id))
            .Except(Forwarded.Select(static command => command.OperationId))];
        if (!unlisted.SequenceEqual(before)) step.RequestReport();
    }

    /// <summary>The operations for this node's report. A member lists those that the coordinator must end.</summary>
    public ImmutableArray<CommandSnapshot>? Report()
    {
        if (!nodes.IsCoordinator)
            return unlisted.Count == 0 ? null : [.. All.Where(own => !IsFinal(own) && unlisted.Contains(own.Id))];
        return [.. All.Where((own, index) => IsShared(own) && (!IsFinal(own) || index < MaxReportedOperations
            || OfMembers().Any(awaited => awaited.Id == own.Id)))];
    }

    // Fence and start-alone commands are listed only by the node that runs them.
    private static bool IsShared(CommandSnapshot operation) =>
        operation.Kind is not (CommandKind.Fence or CommandKind.StartAlone);

    private IEnumerable<CommandSnapshot> OfMembers() => nodes.Peers
        .Where(peer => nodes.IsMember(peer) && peer.Report?.View == nodes.ViewId.ToString())
        .SelectMany(static peer => peer.Report!.Operations ?? []);

    // Only the old coordinator may have had the new configuration.
    private bool IsLost(CommandSnapshot operation) =>
        operation is { State: CommandState.Running, Command.ExpectedVersion: { } basis }
        && ConfigurationVersion.TryParse(basis, out var version) && running.Active.Version <= version;

    private static Command? CommandOf(CommandSnapshot operation) =>
        operation.Command is { } wire ? Command.Of(wire) : null;

    // A configuration change has failed if a member cannot run the new version.
    private Message? FindRejections()
    {
        Message[] rejections = [.. nodes.Peers.Where(peer => nodes.IsMember(peer) && cluster.Refuses(peer.Index))
            .Select(peer => CommandResultMessages.CommandResultRejectedByNode(peer.Name, peer.Report!.Refused!.Why))];
        return rejections.Length == 0 ? null
            : CommandResultMessages.CommandResultPartlyApplied($"{running.Active.Version}", rejections);
    }

    // Omits commands that await something else: fence devices, a test, a Heartbeat peer, or the end of a drain.
    private List<CommandSnapshot> Running() => [.. All.Where(command =>
        command.State == CommandState.Running && !manual.IsInProgress(command.Id) && !Trials.IsPending(command.Id)
        && sharing.Agreement?.IsInProgress(command.Id) != true
        && !(AwaitsServers && command.Kind == CommandKind.SetServer)
        && !(command.Command is { Kind: CommandKind.Standby, Node: { } node } && Trials.IsStillNeeded(node)
            && !switchovers.IsRolledBack(command.Id))
        && !(command.Kind is CommandKind.Configure or CommandKind.RollBack
            && RestartTurns.AwaitDrain(running.Active, cluster.State(step.Now))))];

    private void CancelStandby(string node)
    {
        if (!cluster.HasClientsLeft(node)) return;
        foreach (var standby in All.FindAll(other =>
            other is { State: CommandState.Running, Kind: CommandKind.Standby } && other.Command?.Node == node))
            End(standby.Id, CommandState.Failed, CommandResultMessages.CommandResultBroughtOnline(node));
    }

    private void ForgetEnded() => switchovers.Forget(
        id => !All.Exists(operation => operation.Id == id && operation.State == CommandState.Running));

    // The part of the goal that is not reached; null if there is none.
    private Message? Shortfall(Command command, ImmutableArray<GroupPlacement> placements)
    {
        if (command is Command.Reconfigure) return FindRejections();
        foreach (var group in CommandRules.GroupsConcerned(command, running.Active.Groups))
        {
            var reason = placements.FirstOrDefault(placement => placement.Group == group.Id)?.Reason
                ?? PlacementMessages.PlacementPending().Text;
            var missing = command switch
            {
                Command.Standby { Node: var node } when cluster.IsActive(group.Id, node) =>
                    CommandResultMessages.CommandResultStillRunning(group.Id, node, reason),
                Command.Takeover { Node: var node } when !cluster.IsComplete(group.Id, node) =>
                    CommandResultMessages.CommandResultNotRunning(group.Id, node, reason),
                Command.Move { To: var node } when !cluster.IsComplete(group.Id, node) =>
                    CommandResultMessages.CommandResultNotRunning(group.Id, node, reason),
                Command.Cleanup when placements.Any(
                    placement => placement.Group == group.Id && (placement.Node is null || placement.Blocked))
                    => CommandResultMessages.CommandResultStillFailed(group.Id, reason),
                _ => null,
            };
            if (missing is not null) return missing;
        }

        return null;
    }

    private void UpdateSteps(
        ImmutableArray<TransitionAction> actions,
        Func<ImmutableArray<CommandStep>, TransitionAction, ImmutableArray<CommandStep>> change)
    {
        for (var i = 0; i < All.Count; i++)
        {
            if (All[i] is not { State: CommandState.Running } operation || CommandOf(operation) is not { } command)
                continue;
            var concerned = CommandRules.GroupsConcerned(command, running.Active.Groups);
            var steps = operation.Steps;
            // What is no longer configured is in no group: it stops because the configuration was changed.
            var isChange = command is Command.Reconfigure;
            foreach (var action in actions.Where(action => action.Group.Length == 0 ? isChange
                : concerned.Any(group => group.Id == action.Group)))
            {
                steps = change(steps, action);
                // The events keep the older steps.
                if (steps.Length > MaxSteps) steps = steps.RemoveAt(0);
            }

            All[i] = operation with { Steps = steps };
        }
    }

    private void Withdraw(Command failed, ClusterIntents before)
    {
        var handsOff = intents.Current.Maintenance || running.Active.Model.Options.MaintenanceMode;
        var wanted = FailedIntents.Withdraw(failed, handsOff, intents.Current, before, running.Active.Groups,
            cluster.IsComplete);
        if (!wanted.SameAs(intents.Current)) intents.Change(wanted);
    }
}

internal sealed record AwaitedDocument(CommandMessage Message, ConfigurationFetch Fetch);

internal sealed record ForwardedCommand(string OperationId, CommandMessage Message, MonotonicTime GiveUpAt);
