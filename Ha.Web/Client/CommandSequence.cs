namespace Ha.Web.Client;

/// <summary>Sends commands one after the other, and stops at the first that fails.</summary>
/// <param name="Feed">Reports the end of each operation.</param>
internal sealed record CommandSequence(
    Func<ClusterCommand, Task<CommandOutcome>> Send, ClusterFeed Feed, TimeProvider Time)
{
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Returns the outcome of the last command, whose operation may still be running.</summary>
    public async Task<CommandOutcome> RunAsync(IReadOnlyList<ClusterCommand> commands, CancellationToken stop)
    {
        for (var done = 0; ; done++)
        {
            var outcome = await Send(commands[done]);
            var isLast = done == commands.Count - 1;
            var fault = outcome is CommandOutcome.Accepted accepted && !isLast
                ? await FailureOfAsync(accepted.Operation, stop) : (outcome as CommandOutcome.Refused)?.Fault;
            if (fault is not null)
            {
                return new CommandOutcome.Refused(done == 0 ? fault
                    : fault with { Title = $"{fault.Title} (after {done} of {commands.Count} changes)" });
            }

            if (isLast) return outcome;
        }
    }

    private async Task<ApiFault?> FailureOfAsync(CommandSnapshot operation, CancellationToken stop)
    {
        for (var began = Time.GetTimestamp(); Time.GetElapsedTime(began) < OperationTimeout;)
        {
            var view = Feed.View;
            operation = view.Snapshot?.Operations.FirstOrDefault(command => command.Id == operation.Id) ?? operation;
            if (operation.State == CommandState.Succeeded) return null;
            if (operation.FinishedAt is not null)
                return new ApiFault(ApiFaultKind.Refused, $"Failed: {operation.Title}", operation.Detail);
            await Feed.WaitForChangeAsync(view, TimeSpan.FromSeconds(1), stop);
        }

        return new ApiFault(ApiFaultKind.Silent, $"Not finished: {operation.Title}",
            "Check the command under History, and repeat the remaining changes.");
    }
}
