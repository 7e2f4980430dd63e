namespace Ha.Core.Engine.Controller;

/// <summary>Validates the commands that change the intents, and applies them on the coordinator.</summary>
internal sealed class PlacementCommands(EngineStep step, NodeTable nodes, RunningConfiguration running,
    IntentStore intents, KnownCluster cluster, CommandTracker commands, HeartbeatMoves moves, MoveGuard guard)
{
    public ServerCommands Servers => field ??= new(step, nodes, running, intents, commands);

    public CommandRejection? Refuse(OperatorCommand command) => RefuseInState(command) ?? guard.Refuse(command);

    /// <summary>The configuration drift that a forced command overrides; null if there is none.</summary>
    public string? FindOverriddenDrift(OperatorCommand command) =>
        command.Force ? guard.FindDriftingMove(command) : null;

    /// <summary>Starts a command that needs the cooperation of a Heartbeat peer; false for any other.</summary>
    public bool TryBeginWithHeartbeat(string id, OperatorCommand command) => moves.Begin(id, command);

    public void Begin(string id, Command command)
    {
        Invariant.Holds(nodes.IsCoordinator);
        commands.NoteStart(id, command);
        if (command is Command.SetServer server) Servers.Begin(server);
        else intents.Change(CommandRules.Apply(command, intents.Current, running.Active.Groups, guard.OtherNodeFor));
    }

    public ServerChange? Resolve(ServerChange? change) =>
        change is null ? null : ServerIntentRules.Resolve(change, running.Active.Groups);

    private CommandRejection? RefuseInState(OperatorCommand command)
    {
        if (command.ForReboot == true && RefuseForReboot(command) is { } outOfTurn) return outOfTurn;
        if (moves.PeerFor(command) is { } heartbeat) return moves.Refuse(command, heartbeat);
        return Command.Of(command) switch
        {
            Command.Standby or Command.Maintenance when command.Until <= step.Now.Wall =>
                Command.Malformed($"the end time {command.Until:u} is in the past"),
            Command.Takeover or Command.Move or Command.Standby { Set: not GroupSet.All }
                when cluster.Vrrp.Peer is { } peer => new(RejectionCode.NodeNotOnline,
                    $"VRRP priorities place the groups while {peer.Name} runs keepalived; use 'ha-agent standby' and "
                    + $"'ha-agent online' here, or stop keepalived on {peer.Name}"),
            Command.Standby standby => RefuseStandby(standby.Node, standby.Set),
            Command.Online online => RequireMember(online.Node),
            Command.Takeover takeover => RequireMember(takeover.Node),
            Command.Move move => RefuseMove(move),
            Command.SetServer server => Servers.Refuse(server),
            _ => null,
        };
    }

    // The coordinator checks each command against the intents that the one before has left.
    private CommandRejection? RefuseForReboot(OperatorCommand command)
    {
        var (node, current) = (command.Node ?? nodes.LocalName, intents.Current);
        if (nodes.IsCoordinator && !intents.AreGathered)
            return new(RejectionCode.NotReady, RebootMessages.RebootDuringChange().Text);
        if (command.Kind == CommandKind.Online)
        {
            return current.StandbyUntil.TryGetValue(node, out var end) && end == command.Until ? null
                : new(RejectionCode.WrongBelief, RebootMessages.RebootStandbyReplaced(node).Text);
        }

        return current.Standby.IsEmpty && nodes.Names.All(name => nodes.AgreedView.Contains(nodes.IndexOf(name))) ? null
            : new(RejectionCode.NoOtherNode,
                RebootMessages.RebootRejected(node, RebootMessages.RebootOutOfTurn()).Text);
    }

    private CommandRejection? RequireMember(string node) => nodes.AgreedView.Contains(nodes.IndexOf(node))
        ? null
        : new(RejectionCode.NodeNotOnline,
            $"node {node} is not online: it {cluster.WhyNot(nodes.IndexOf(node))}");

    private CommandRejection? RefuseStandby(string node, GroupSet set)
    {
        if (RequireMember(node) is { } notOnline) return notOnline;
        var servesHere = CommandRules.GroupsOf(set, node, running.Active.Groups)
            .Any(group => cluster.IsActive(group.Id, node));
        var others = nodes.AgreedView.Members.Any(member =>
            nodes.NameOf(member.Node) != node && cluster.MayRunOn(member.Node));
        return servesHere && !others && cluster.Vrrp.Peer is null
            ? new(RejectionCode.NoOtherNode, $"no node can take over from {node}, so the service would stop; "
                + "bring another node online first")
            : null;
    }

    private CommandRejection? RefuseMove(Command.Move command)
    {
        if (RequireMember(command.To) is { } notOnline) return notOnline;
        if (intents.Current.Standby.Contains(command.To))
            return new(RejectionCode.NodeInStandby, $"node {command.To} is in standby; bring it online first");
        if (command.From is { } from && !cluster.IsActive(command.Group, from))
            return new(RejectionCode.WrongBelief,
                $"group {command.Group} is not active on {from}; check its current location before moving it");
        if (nodes.AgreedView.Members.Any(member => cluster.Resources(command.Group)
            .Any(resource => cluster.ReportOf(member.Node, resource.Id)?.StopFailure is not null)))
        {
            return new(RejectionCode.Blocked, $"group {command.Group} is blocked by a failed stop; fix the cause, then "
                + $"run 'ha-agent cleanup {command.Group}'");
        }

        return null;
    }
}
