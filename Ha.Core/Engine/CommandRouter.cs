using Ha.Core.Configuration.Reading;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Transport;
using static Ha.Core.Primitives.TimeText;

namespace Ha.Core.Engine;

/// <summary>
/// Accepts operators' commands. Any member validates a command immediately and forwards it to the coordinator, which
/// changes the intents.
/// </summary>
internal sealed class CommandRouter(EngineOptions options, EngineStep step, NodeTable nodes, ClusterTransport transport,
    ClusterFencing fencing, ClusterController controller, ConfigurationStore configuration)
{
    private const int MaxForwarded = 8;
    private static readonly TimeSpan ForwardTimeout = TimeSpan.FromSeconds(10);

    private readonly CommandTracker commands = controller.Commands;
    private readonly RefusedCommands refusals = new(options, step, transport.Events);
    private long lastOperation;

    /// <summary>When commands that wait for the coordinator are sent again.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void Respond(OperatorCommanded request) => step.Effects.Add(new RespondToCommand(request.Ticket,
        request is { IsCheck: true, Proposed.Reading.Active: { } wanted }
            ? new(null, configuration.Submissions.RefuseContent(request.Command, () => wanted))
            : Accept(request.Command, request.Proposed)));

    /// <summary>
    /// Starts a command: on the coordinator, or on the receiving node if only that node can execute it.
    /// </summary>
    public void Begin(string id, OperatorCommand command, DateTimeOffset requestedAt)
    {
        if (commands.All.Any(operation => operation.Id == id && operation.State != CommandState.Queued)) return;
        commands.Remember(CommandTracker.Describe(new CommandMessage(id, command, requestedAt), CommandState.Running));
        var typed = Command.Of(command);
        if (typed is Command.Fence fence)
        {
            fencing.Manual.Begin(id, fence);
            return;
        }

        if (controller.Placement.TryBeginWithHeartbeat(id, command)) return;
        step.NoteCause(IntentMessages.IntentRequestedCause(
            command.Kind, command.Actor, CommandText.Title(command), command.Group ?? command.Node ?? ""));
        step.RequestReport();
        switch (typed)
        {
            case Command.StartAlone alone:
                fencing.StartAlone(alone);
                commands.End(id, CommandState.Succeeded, $"{command.Node} is no longer waiting for its peers");
                break;
            case Command.ConfirmOff confirmation:
                if (fencing.Manual.Confirm(confirmation) is { } why) commands.End(id, CommandState.Failed, why);
                break;
            case Command.Reconfigure:
                configuration.Submissions.Begin(id, command);
                break;
            default:
                controller.Placement.Begin(id, typed);
                break;
        }
    }

    /// <summary>Receives a command that another member has forwarded.</summary>
    public void Receive(Peer from, in HeartbeatMessage message)
    {
        if (!transport.TryRead(message, EngineJson.Default.CommandMessage, from, out var body) || !nodes.IsCoordinator)
            return;
        if (commands.All.Any(command => command.Id == body.OperationId)) return;
        if (Refuse(body.Command) is { } rejection)
        {
            refusals.Report(body.Command, rejection);
            commands.Remember(CommandTracker.Describe(body, CommandState.Failed) with
            {
                Detail = rejection.Detail, FinishedAt = step.Now.Wall,
            });
        }
        else if (body.Command.Kind == CommandKind.Configure || body.DocumentHash is not null)
        {
            commands.Remember(CommandTracker.Describe(body, CommandState.Queued));
            configuration.Submissions.Fetch(from, body);
        }
        else
        {
            Begin(body.OperationId, body.Command, body.RequestedAt);
        }

        step.RequestReport();
    }

    /// <summary>
    /// Resends unacknowledged commands, executes them if this node has become the coordinator, or fails them on
    /// timeout.
    /// </summary>
    public void RepeatForwarded()
    {
        if (step.At < NextDeadline) return;
        NextDeadline = MonotonicTime.Never;
        foreach (var command in commands.Forwarded.ToList())
        {
            if (step.At >= command.GiveUpAt)
            {
                commands.Forwarded.Remove(command);
                commands.End(command.OperationId, CommandState.Failed,
                    $"the cluster did not respond within {Seconds(ForwardTimeout)}");
            }
            else if (nodes.IsCoordinator)
            {
                commands.Forwarded.Remove(command);
                // The former coordinator may still apply it, whatever a second rollout here would report.
                if (Command.Of(command.Message.Command) is Command.Reconfigure && configuration.Active.HasServices)
                    commands.End(command.OperationId, CommandState.Failed, ChangeMessages.ChangeOutcomeUnknown());
                else Begin(command.OperationId, command.Message.Command, command.Message.RequestedAt);
            }
            else
            {
                Forward(command.Message);
            }
        }
    }

    private CommandAnswer Accept(OperatorCommand command, ProposedConfiguration? proposed)
    {
        command = OneLine.Of(command) with
        {
            Node = command.Node ?? nodes.LocalName, Server = controller.Placement.Resolve(command.Server),
            Group = GroupName.Resolve(command.Group, configuration.Active.Groups.Select(static group => group.Id)),
        };
        if (commands.All.FirstOrDefault(operation =>
            operation.Command?.Id == command.Id || ServerCommands.Repeats(command, operation)) is { } known)
            return new CommandAnswer(known.Id, null);
        if ((Refuse(command) ?? fencing.RefuseStandby(command) ?? configuration.Submissions.Refuse(command, proposed))
            is { } rejection)
        {
            refusals.Report(command, rejection);
            return new CommandAnswer(null, rejection);
        }

        var forced = controller.Placement.FindOverriddenDrift(command);
        var id = $"{nodes.LocalName}-{options.Generation}-{++lastOperation}";
        var documentHash = configuration.Submissions.Assign(id, command);
        // The operation goes into reports and snapshots; the document does not.
        command = command with { Document = null };
        transport.Events.Emit(EventKind.CommandReceived, EventSeverity.Info, command.Group ?? command.Node,
            IntentMessages.IntentRequested(command.Actor, CommandText.Title(command), command.Reason, forced));
        if (nodes.IsCoordinator || command.Kind is CommandKind.Fence or CommandKind.StartAlone)
        {
            Begin(id, command, step.Now.Wall);
            return new CommandAnswer(id, null);
        }

        var message = new CommandMessage(id, command, step.Now.Wall, documentHash);
        commands.Forwarded.Add(new ForwardedCommand(id, message, step.At + ForwardTimeout));
        commands.Remember(CommandTracker.Describe(message, CommandState.Queued));
        Forward(message);
        return new CommandAnswer(id, null);
    }

    private CommandRejection? Refuse(OperatorCommand command)
    {
        if (Command.Check(command, nodes.Names, configuration.Active.Groups) is { } malformed) return malformed;
        if (nodes.View is null || nodes.IsLeaving)
            return new(RejectionCode.NotReady,
                $"{nodes.LocalName} is {(nodes.IsLeaving ? "leaving" : "not a member of")} "
                + "the cluster; use another node, or retry when it has joined");
        // Drains can last, and must not keep an operator from moving a group.
        if (commands.Forwarded.Count >= MaxForwarded
            || commands.All.Count(operation => !CommandTracker.IsFinal(operation)
                && (operation.Command?.Server?.Graceful is true) == (command.Server?.Graceful is true)) >= MaxForwarded)
            return new(RejectionCode.Busy, $"{MaxForwarded} commands are in progress; retry when one has finished");
        return Command.Of(command) switch
        {
            Command.ConfirmOff confirmation => fencing.Manual.Refuse(confirmation),
            Command.Fence fence => fencing.Manual.Refuse(fence),
            Command.StartAlone alone => fencing.Refuse(alone),
            _ => controller.Placement.Refuse(command),
        };
    }

    private void Forward(CommandMessage message)
    {
        NextDeadline = step.At + options.RepeatPause;
        if (nodes.View is null || nodes.Find(nodes.View.Coordinator) is not { } coordinator) return;
        transport.Sender.Send(ClusterMessageTypes.Command, message, EngineJson.Default.CommandMessage, coordinator);
    }
}
