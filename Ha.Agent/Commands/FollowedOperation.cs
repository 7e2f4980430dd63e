using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Logging;
using Ha.Core.Contracts;
using Ha.Core.Masking;

namespace Ha.Agent.Commands;

/// <summary>
/// Follows an operation: prints its steps as they end, the configuration warnings of the nodes, and finally the state
/// of the groups.
/// </summary>
/// <param name="newest">Position of the newest event before it.</param>
internal sealed class FollowedOperation(string id, long newest, DateTimeOffset requestedAt)
{
    /// <summary>Time for the other nodes to receive and check a configuration.</summary>
    private static readonly TimeSpan OtherNodes = TimeSpan.FromSeconds(1);

    private readonly StepPrinter steps = new(Console.Out);

    /// <summary>The last state of the operation that was seen.</summary>
    public CommandSnapshot? Last { get; private set; }

    /// <summary>False for a change that no resource or node can object to, which needs no wait for their reports.
    /// </summary>
    public bool HasEffects { get; init; } = true;

    public int Run(ControlClient agent, TimeSpan limit)
    {
        agent.Request(new(ControlMethod.Subscribe) { After = newest });
        var clock = Stopwatch.StartNew();
        while (limit - clock.Elapsed is { Ticks: > 0 } left)
        {
            var push = agent.Next(left);
            if (HasEffects) PrintWarning(push);
            if (push is not SnapshotPush(var snapshot)) continue;
            if (snapshot.Operations.FirstOrDefault(operation => operation.Id == id) is not { } seen) continue;
            steps.Show((Last = seen).Steps);
            switch (seen.State)
            {
                case CommandState.Queued:
                case CommandState.Running:
                    break;
                case CommandState.Succeeded:
                    if (HasEffects && seen.Kind is CommandKind.Configure or CommandKind.RollBack)
                        PrintOutcome(agent, seen, snapshot);
                    else Console.Out.WriteLine($"{seen.Title}: done in {ValueText.Duration(Duration(seen))}");
                    return ExitCode.Done;
                case CommandState.Failed:
                    Console.Error.WriteLine(ScriptIds.MaskUnknown($"{seen.Title}: failed: {seen.Detail}"));
                    return ExitCode.Failed;
            }
        }

        Console.Error.WriteLine(
            $"operation {id} did not finish within {ValueText.Duration(limit)} and is still running; " +
            "'ha-agent status' shows its progress");
        return ExitCode.Failed;
    }

    // An active configuration does not prove that the service can run with it.
    private void PrintOutcome(ControlClient agent, CommandSnapshot ended, ClusterSnapshot snapshot)
    {
        var clock = Stopwatch.StartNew();
        while (OtherNodes - clock.Elapsed is { Ticks: > 0 } left)
        {
            var push = agent.Next(left);
            PrintWarning(push);
            if (push is SnapshotPush(var later)) snapshot = later;
        }

        Console.Out.WriteLine(snapshot.Groups.All(static group => group.State == GroupState.Active)
            ? $"{ended.Title}: done in {ValueText.Duration(Duration(ended))}"
            : $"{ended.Title}: version {snapshot.ConfigurationVersion} is active, but some groups are not running");
        foreach (var group in snapshot.Groups)
        {
            var name = GroupName.Of(group.Id);
            if (group.State == GroupState.Active)
                Console.Out.WriteLine(ScriptIds.MaskUnknown($"{name} runs on {string.Join(", ", group.ActiveOn)}"));
            else
                Console.Error.WriteLine(ScriptIds.MaskUnknown(
                    $"warning: {name} does not run as configured ({ValueText.Of(group.State)}): {group.Reason}"));
        }
    }

    // Older warnings on other subjects arrive late if this node has missed them.
    private void PrintWarning(ControlPush? push)
    {
        if (push is EntryPush({ Event: { Kind: EventKind.ConfigurationWarning } reported })
            && (reported.Subject == AgentReports.Document || reported.At >= requestedAt))
            Console.Error.WriteLine(ScriptIds.MaskUnknown($"warning: {reported.Node}: {reported.Sentence}"));
    }

    private static TimeSpan Duration(CommandSnapshot operation) =>
        (operation.FinishedAt ?? operation.RequestedAt) - operation.RequestedAt;
}

/// <summary>Prints each step of an operation when it ends.</summary>
internal sealed class StepPrinter(TextWriter output)
{
    // Not by index, because a long operation drops its oldest steps.
    private readonly HashSet<(string Title, DateTimeOffset Begin)> shown = [];

    /// <summary>Prints the steps that have ended since the last call.</summary>
    public void Show(ImmutableArray<CommandStep> steps)
    {
        foreach (var step in steps)
        {
            if (step.FinishedAt is not { } end || !shown.Add((step.Title, step.StartedAt))) continue;
            var detail = step.Detail.Length > 0 ? $": {step.Detail}" : "";
            var time = ValueText.Duration(end - step.StartedAt);
            output.WriteLine(ScriptIds.MaskUnknown($"  {step.Title}  {ValueText.Of(step.State)} in {time}{detail}"));
        }
    }
}
