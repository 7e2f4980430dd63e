using Ha.Core.Compatibility.HeartbeatPeer;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Runs commands beside Linux-HA Heartbeat, which moves a node's groups together and keeps no intents.
/// </summary>
internal sealed class HeartbeatMoves(NodeTable nodes, RunningConfiguration running, IntentStore intents,
    HeartbeatSharing sharing, CommandTracker commands)
{
    public static bool MovesGroups(CommandKind kind) =>
        kind is CommandKind.Standby or CommandKind.Takeover or CommandKind.Move or CommandKind.Online;

    public CommandRejection? Refuse(OperatorCommand command, Peer peer)
    {
        if (!MovesGroups(command.Kind) || EndsStandby(command)) return null;
        if (intents.HandsOff)
        {
            return new(RejectionCode.NotReady,
                "maintenance mode is on, so groups cannot move to or from a Heartbeat node");
        }

        if (sharing.Agreement!.IsByName)
        {
            return new(RejectionCode.NotReady,
                $"Heartbeat node {peer.Name} does not move groups with `auto_failback legacy` while both nodes are "
                + "up. Stop the agent or Heartbeat on the node to be vacated, or set `auto_failback on` in ha.cf on "
                + "both nodes and restart them");
        }

        if (command.Kind == CommandKind.Move)
        {
            var moved = running.Active.Groups.First(group => group.Id == command.Group);
            if (running.Active.Groups.FirstOrDefault(group =>
                group != moved && sharing.SetOf(group) == sharing.SetOf(moved)) is { } other)
            {
                return new(RejectionCode.NotReady, $"{command.Group} cannot move without {other.Id}: {peer.Name} runs "
                    + "Heartbeat, which moves all groups of a node together. Use `ha-agent takeover` or "
                    + "`ha-agent standby` with local, foreign or all");
            }
        }

        return sharing.Agreement.IsAtRest || Wanted(command).Missing == HeldSets.None ? null
            : new(RejectionCode.Busy, $"Heartbeat node {peer.Name} is starting or moving resources. Retry when "
                + "`cl_status rscstatus` on that node no longer reports transition");
    }

    /// <summary>Begins to move groups together with the Heartbeat. False: an ordinary command.</summary>
    public bool Begin(string id, OperatorCommand command)
    {
        if (sharing.Peer is null || !MovesGroups(command.Kind) || EndsStandby(command)) return false;
        var (sets, isTaking, missing) = Wanted(command);
        if (missing == HeldSets.None)
            commands.End(id, CommandState.Succeeded, CommandResultMessages.CommandResultNothingToMove());
        else if (isTaking) sharing.Agreement!.Take(sets, id);
        else sharing.Agreement!.Give(sets, id);
        return true;
    }

    public void Advance()
    {
        sharing.Advance();
        if (sharing.Agreement is not { } agreement || !agreement.TryTakeResult(out var moved)) return;
        if (moved.Problem is { } problem)
        {
            commands.End(moved.Operation, CommandState.Failed, problem);
            return;
        }

        commands.End(moved.Operation, CommandState.Succeeded,
            CommandResultMessages.CommandResultHandedOver(nodes.Peers[0].Name));
    }

    /// <summary>The Heartbeat peer that must take part in a command; null if there is none.</summary>
    public Peer? PeerFor(OperatorCommand command) => MovesGroups(command.Kind) ? sharing.Peer : null;

    // The standby dates from before the Heartbeat peer appeared.
    private bool EndsStandby(OperatorCommand command) =>
        command.Kind == CommandKind.Online && command.Node == nodes.LocalName
        && intents.Current.Standby.Contains(nodes.LocalName);

    // Which sets move, as seen from here, whether to this node, and what of them is not there yet.
    private (HeldSets Sets, bool IsTaking, HeldSets Missing) Wanted(OperatorCommand command)
    {
        var isHere = command.Node == nodes.LocalName;
        var sets = command.Set switch
        {
            GroupSet.All => HeldSets.All,
            GroupSet.Local => HeldSets.Local,
            GroupSet.Foreign => HeldSets.Foreign,
            GroupSet.Failback => command.Kind == CommandKind.Takeover ? HeldSets.All : HeldSets.Foreign,
        };
        if (!isHere) sets = sets.FromTheOtherSide();
        var isTaking = command.Kind == CommandKind.Takeover ? isHere : !isHere;
        if (command.Kind == CommandKind.Online)
            (sets, isTaking) = (isHere ? HeldSets.Local : HeldSets.Foreign, isHere);
        if (command.Kind == CommandKind.Move)
        {
            sets = sharing.SetOf(running.Active.Groups.First(group => group.Id == command.Group));
            isTaking = command.To == nodes.LocalName;
        }

        return (sets, isTaking, sets & ~(isTaking ? sharing.Agreement!.Ours : sharing.Agreement!.Theirs));
    }
}
