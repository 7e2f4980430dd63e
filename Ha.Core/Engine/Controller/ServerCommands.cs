namespace Ha.Core.Engine.Controller;

/// <summary>
/// Carries out the commands for backend servers. The driver observes the HAProxies and ends each command. It needs
/// only the operation and the intents for that, so a new coordinator continues a drain.
/// </summary>
internal sealed class ServerCommands(EngineStep step, NodeTable nodes, RunningConfiguration running,
    IntentStore intents, CommandTracker commands)
{
    /// <summary>Whether a command asks for what a running one is waiting for.</summary>
    public static bool Repeats(OperatorCommand command, CommandSnapshot operation) =>
        operation.State == CommandState.Running && command.Server is { Graceful: true } change
        && operation.Command?.Server is { } earlier && Goal(change) == Goal(earlier);

    public CommandRejection? Refuse(Command.SetServer command)
    {
        var wanted = intents.Current;
        foreach (var change in command.Changes)
        {
            if (ServerIntentRules.Check(change, running.Active.Groups, wanted, step.Now.Wall) is { } rejection)
                return rejection;
            wanted = ServerIntentRules.Apply(change, command, wanted, step.Now.Wall);
        }

        return null;
    }

    public void Begin(Command.SetServer command) => intents.Change(command.Changes.Aggregate(intents.Current,
        (wanted, change) => ServerIntentRules.Apply(change, command, wanted, step.Now.Wall)));

    public void Note(ServerChangeObserved observed)
    {
        if (!nodes.IsCoordinator || !intents.AreGathered
            || commands.All.Find(one => one.Id == observed.Operation) is not
                { State: CommandState.Running, Command: { } wire } operation
            || Command.Of(wire) is not Command.SetServer command) return;
        switch (observed.Progress)
        {
            case ServerProgress.Pending:
                ShowWait(operation, observed.Detail.Text);
                break;
            case ServerProgress.Idle:
                Disable(command);
                break;
            case ServerProgress.Done or ServerProgress.Failed:
                // Only the newest operations are reported once they have ended.
                commands.Remember(operation with { Steps = [] });
                commands.End(operation.Id,
                    observed.Progress == ServerProgress.Done ? CommandState.Succeeded : CommandState.Failed,
                    observed.Detail);
                break;
        }
    }

    private static ServerChange Goal(ServerChange change) => change with
    {
        State = change.IsDrain() ? HaproxyServerAdmin.Drain : change.State, Guarded = null,
    };

    private void ShowWait(CommandSnapshot operation, string obstacle)
    {
        if (operation.Steps is [{ Detail: var shown }] && shown == obstacle) return;
        commands.Update(operation.Id, waiting => waiting with
        {
            Steps = [new("wait for the server", StepState.Running, waiting.RequestedAt, FinishedAt: null, obstacle)],
        });
    }

    // A later command may have enabled a server since the observation.
    private void Disable(Command.SetServer drain)
    {
        ImmutableArray<ServerChange> idle =
        [
            .. from change in drain.Changes
               where ServerIntentRules.Known(change, intents.Current)?.State == HaproxyServerAdmin.Drain
               select change with { State = HaproxyServerAdmin.Maintenance },
        ];
        if (!idle.IsEmpty) Begin(drain with { Changes = idle });
    }
}
