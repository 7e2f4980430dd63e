using System.Text.Json;
using Ha.Core.Catalog;
using Ha.Core.ClusterConfiguration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.Messages;
using Ha.Core.Text;
using Ha.Core.Time;
using static Ha.Core.Text.TimeText;

namespace Ha.Core.Engine;

/// <summary>
/// Accepts operators' commands. Any member validates a command immediately and forwards it to the coordinator, which
/// changes the intents.
/// </summary>
internal sealed class Commands(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    MessageSender sender, EventLog events, MessageReader reader, RunningConfiguration running, ViewAgreement views,
    IntentStore intents, RefusedCommands refusals, DriftGuard drift, HeartbeatSharing sharing, HeartbeatMoves moves,
    QuorumWatch quorum, KnownCluster cluster, CommandTracker book, FencingDriver fencing,
    ConfigurationReplication replication, Submissions submissions)
{
    private const int MaxForwarded = 8;
    private static readonly TimeSpan ForwardTimeout = TimeSpan.FromSeconds(10);

    private long lastOperation;

    /// <summary>When commands that wait for the coordinator are sent again.</summary>
    public MonotonicTime NextForward { get; private set; } = MonotonicTime.Never;

    /// <summary>Responds to a command that an operator sent to this node.</summary>
    public void Answer(OperatorCommanded asked) =>
        step.Effects.Add(new AnswerCommand(asked.Ticket, Accept(asked.Command, asked.Proposed)));

    /// <summary>
    /// Starts a command: on the coordinator, or on the receiving node if only that node can execute it.
    /// </summary>
    public void Begin(string id, OperatorCommand command, DateTimeOffset requestedAt)
    {
        if (book.All.Any(one => one.Id == id && one.State != CommandState.Queued)) return;
        book.Remember(CommandTracker.Describe(new CommandMessage(id, command, requestedAt), CommandState.Running));
        if (command.Kind == CommandKind.Fence)
        {
            fencing.Begin(id, command);
            return;
        }

        if (moves.Begin(id, command)) return;
        step.Cause = IntentMessages.IntentRequestedCause(
            command.Kind, command.Actor, CommandText.Title(command), command.Group ?? command.Node ?? "");
        step.Report();
        if (command.Kind == CommandKind.StartAlone)
        {
            quorum.StartAlone(command);
            book.End(id, CommandState.Succeeded, $"{command.Node} is no longer waiting for its peers");
            return;
        }

        if (command.Kind is CommandKind.Configure or CommandKind.RollBack)
        {
            submissions.Begin(id, command);
            return;
        }

        if (command.Kind == CommandKind.ConfirmOff)
        {
            fencing.Confirm(id, command);
            return;
        }

        book.NoteStart(id, command);
        intents.Change(command.Kind == CommandKind.SetServer
            ? ServerIntentRules.Apply(command, intents.Current, step.Now.Wall)
            : CommandRules.Apply(command, intents.Current, running.Active.Groups, drift.OtherNodeFor));
    }

    /// <summary>Accepts a parsed configuration: the cluster's, or one that a command is waiting for.</summary>
    public void Take(DocumentRead read)
    {
        if (!replication.Take(read) && submissions.Take(read) is { } ready)
            Begin(ready.OperationId, ready.Command, ready.RequestedAt);
    }

    /// <summary>Receives a command that another member has forwarded.</summary>
    public void Receive(Peer from, in HeartbeatMessage message)
    {
        if (!reader.TryRead(message, EngineJson.Default.CommandMessage, from, out var body) || !views.IsCoordinator)
            return;
        if (book.All.Any(one => one.Id == body.OperationId)) return;
        // Older nodes forward commands without sanitizing them.
        body = body with { Command = OneLine.Of(body.Command) };
        if ((Refuse(body.Command) ?? drift.Refuse(body.Command)) is { } rejection)
        {
            refusals.Report(body.Command, rejection);
            book.Remember(CommandTracker.Describe(body, CommandState.Failed) with
            {
                Detail = rejection.Detail, FinishedAt = step.Now.Wall,
            });
        }
        else if (body.Command.Kind == CommandKind.Configure || body.DocumentHash is not null)
        {
            book.Remember(CommandTracker.Describe(body, CommandState.Queued));
            submissions.Fetch(from, body);
        }
        else
        {
            Begin(body.OperationId, body.Command, body.RequestedAt);
        }

        step.Report();
    }

    /// <summary>
    /// Resends unacknowledged commands, executes them if this node has become the coordinator, or fails them on
    /// timeout.
    /// </summary>
    public void RepeatForwarded()
    {
        if (step.At < NextForward) return;
        NextForward = MonotonicTime.Never;
        foreach (var command in book.Forwarded.ToList())
        {
            if (step.At >= command.GiveUpAt)
            {
                book.Forwarded.Remove(command);
                book.End(command.OperationId, CommandState.Failed,
                    $"the coordinator did not respond within {Seconds(ForwardTimeout)}");
            }
            else if (views.IsCoordinator)
            {
                book.Forwarded.Remove(command);
                Begin(command.OperationId, command.Message.Command, command.Message.RequestedAt);
            }
            else
            {
                Forward(command.Message);
            }
        }
    }

    private ServerChange? Resolve(ServerChange? change) =>
        change is null ? null : ServerIntentRules.Resolve(change, running.Active.Groups);

    private CommandAnswer Accept(OperatorCommand command, ProposedConfiguration? proposed)
    {
        command = OneLine.Of(command) with
        {
            Node = command.Node ?? options.LocalNode, Server = Resolve(command.Server),
        };
        if (book.All.FirstOrDefault(one => one.Command?.Id == command.Id) is { } known)
            return new CommandAnswer(known.Id, null);
        if ((Refuse(command) ?? submissions.Refuse(command, proposed) ?? drift.Refuse(command)) is { } rejection)
        {
            refusals.Report(command, rejection);
            return new CommandAnswer(null, rejection);
        }

        var forced = command.Force ? drift.FindDriftingMove(command) : null;
        var id = $"{options.LocalNode}-{options.Generation}-{++lastOperation}";
        // Given just now, or found in the history of this node.
        var given = command.Kind is CommandKind.Configure or CommandKind.RollBack
            && replication.Given is { Operation: "" };
        if (given) replication.Given = replication.Given! with { Operation = id };
        // The operation goes into reports and snapshots; the document does not.
        command = command with { Document = null };
        events.Emit(EventKind.CommandReceived, EventSeverity.Info, command.Group ?? command.Node,
            IntentMessages.IntentRequested(command.Actor, CommandText.Title(command), command.Reason, forced));
        if (views.IsCoordinator || command.Kind is CommandKind.Fence or CommandKind.StartAlone)
        {
            Begin(id, command, step.Now.Wall);
            return new CommandAnswer(id, null);
        }

        var message = new CommandMessage(
            id, command, step.Now.Wall, given ? replication.Given!.Hash : null);
        book.Forwarded.Add(new ForwardedCommand(id, message, step.At + ForwardTimeout));
        book.Remember(CommandTracker.Describe(message, CommandState.Queued));
        Forward(message);
        return new CommandAnswer(id, null);
    }

    private CommandRejection? Refuse(OperatorCommand command)
    {
        if (CommandRules.Check(command, options.Nodes, running.Active.Groups) is { } malformed) return malformed;
        if (views.Current is null || departure.IsLeaving)
            return new(RejectionCode.NotReady,
                $"{options.LocalNode} is {(departure.IsLeaving ? "leaving" : "not a member of")} "
                + "the cluster; use another node, or retry when it has joined");
        if (book.Forwarded.Count >= MaxForwarded || book.All.Count(one => !CommandTracker.IsFinal(one)) >= MaxForwarded)
            return new(RejectionCode.Busy, $"{MaxForwarded} commands are in progress; retry when one has finished");
        var node = command.Node!;
        if (sharing.Peer is { } heartbeat && HeartbeatMoves.MovesGroups(command.Kind))
            return moves.Refuse(command, heartbeat);
        return command.Kind switch
        {
            CommandKind.Standby or CommandKind.Maintenance when command.Until is { } until && until <= step.Now.Wall =>
                CommandRules.Malformed($"the end time {until:u} is in the past"),
            CommandKind.Standby => RefuseStandby(command, node),
            CommandKind.Online => RequireMember(node),
            CommandKind.Takeover => RequireMember(node),
            CommandKind.Move => RefuseMove(command),
            CommandKind.SetServer =>
                ServerIntentRules.Check(command.Server!, running.Active.Groups, intents.Current, step.Now.Wall),
            CommandKind.ConfirmOff => fencing.RefuseConfirmation(command),
            CommandKind.Fence => fencing.RefuseOrder(command),
            CommandKind.StartAlone => quorum.Refuse(command),
            CommandKind.Cleanup or CommandKind.Maintenance or CommandKind.Configure or CommandKind.RollBack => null,
        };
    }

    private CommandRejection? RequireMember(string node) => views.Current!.Contains(options.Nodes.IndexOf(node))
        ? null
        : new(RejectionCode.NodeNotOnline,
            $"node {node} is not online: it {cluster.WhyNot(options.Nodes.IndexOf(node))}");

    private CommandRejection? RefuseStandby(OperatorCommand command, string node)
    {
        if (RequireMember(node) is { } notOnline) return notOnline;
        var servesHere = CommandRules.GroupsOf(command.Set, node, running.Active.Groups)
            .Any(group => cluster.IsActive(group.Id, node));
        var others = views.Current!.Members.Any(member =>
            peers.NameOf(member.Node) != node && cluster.MayRunOn(member.Node));
        return servesHere && !others
            ? new(RejectionCode.NoOtherNode, $"no node can take over from {node}, so the service would stop; "
                + "bring another node online first")
            : null;
    }

    private CommandRejection? RefuseMove(OperatorCommand command)
    {
        if (RequireMember(command.To!) is { } notOnline) return notOnline;
        if (intents.Current.Standby.Contains(command.To!))
            return new(RejectionCode.NodeInStandby, $"node {command.To} is in standby; bring it online first");
        if (command.From is { } from && !cluster.IsActive(command.Group!, from))
            return new(RejectionCode.WrongBelief,
                $"group {command.Group} is not active on {from}; check its current location before moving it");
        if (views.Current!.Members.Any(member => cluster.Resources(command.Group!)
            .Any(one => cluster.ReportOf(member.Node, one.Id)?.StopFailure is not null)))
        {
            return new(RejectionCode.Blocked, $"group {command.Group} is blocked by a failed stop; fix the cause, then "
                + $"run 'ha-agent cleanup {command.Group}'");
        }

        return null;
    }

    private void Forward(CommandMessage message)
    {
        NextForward = step.At + views.RepeatPause;
        if (views.Current is null || peers.Find(views.Current.Coordinator) is not { } coordinator) return;
        sender.Begin(ClusterMessageTypes.Command);
        MessageBody.Add(sender.Encoder,
            JsonSerializer.SerializeToUtf8Bytes(message, EngineJson.Default.CommandMessage));
        sender.Send(coordinator);
    }
}
