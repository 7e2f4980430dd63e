using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Submits operator commands to the cluster, and waits for them.</summary>
internal static class OperatorCommands
{
    private static readonly TimeSpan DiskLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan DiskPollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Sends a command; with a limit, follows the operation to its end and prints its steps.</summary>
    /// <param name="command">Its id and actor are filled in here and by the agent.</param>
    /// <param name="wait">How long to wait for the end; null: not at all.</param>
    public static int Run(AgentPaths paths, OperatorCommand command, TimeSpan? wait, Confirmation? confirmation = null)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var (newest, requestedAt) = (wait is null ? 0 : ReportCommands.Newest(agent), DateTimeOffset.UtcNow);
        var before = wait is not null && command.Kind is CommandKind.Configure or CommandKind.RollBack
            ? agent.ReadSnapshot() : null;
        var reply = agent.Request(new(ControlMethod.Command) { Command = command, Confirmation = confirmation });
        if (reply is not { Answer.Rejection.Code: RejectionCode.Unconfirmed, Review: { } review })
            Console.Error.Write(RiskPrompt.Describe(reply.Review?.Risks));
        else if (RiskPrompt.Ask(review, Console.Error) is { } given) return Run(paths, command, wait, given);
        switch (reply.Answer)
        {
            case { Rejection: { } rejection }:
                return Report(rejection);
            case { OperationId: { } id } when wait is { } limit:
                var followed = new FollowedOperation(id, newest, requestedAt);
                var code = followed.Run(agent, limit);
                var rollouts = new RolloutClient(paths.RuntimeDirectory, Console.Out, Console.Error)
                {
                    Wait = true, Timeout = limit,
                };
                var trial = followed.Last?.RolloutId is { } tried ? rollouts.Find(tried) : null;
                if (code != ExitCode.Done && trial is { Errors.IsEmpty: false }) return rollouts.Follow(trial);
                if (code != ExitCode.Done || before?.ConfigurationVersion is not { } version) return code;
                if (!AwaitDisk(paths, version))
                {
                    Console.Error.WriteLine(StorageMessages.StorageVersionUnsaved(before.Node).Text);
                    return ExitCode.Failed;
                }

                return trial is { Errors.IsEmpty: true } ? rollouts.Follow(trial)
                    : ServicesRollout.Follow(rollouts, version, before.Maintenance);
            case { OperationId: { } id }:
                Console.Out.WriteLine($"accepted as operation {id}; 'ha-agent status' shows its progress");
                return ExitCode.Done;
            default:
                throw new RequestFailedException("the agent neither accepted nor rejected the command");
        }
    }

    /// <summary>Prints a rejection; the result is the exit code.</summary>
    public static int Report(CommandRejection rejection)
    {
        Console.Error.WriteLine($"rejected ({ValueText.Of(rejection.Code)}): {rejection.Detail}");
        foreach (var error in rejection.Errors)
        {
            Console.Error.WriteLine(
                $"error: {(error.Pointer.Length > 0 ? error.Pointer : "configuration")}: {error.Detail}");
        }

        return rejection.Code == RejectionCode.InvalidConfiguration ? ExitCode.Configuration : ExitCode.Refused;
    }

    public static OperatorCommand New(CommandKind kind) =>
        new() { Id = Guid.NewGuid().ToString("N"), Kind = kind, Actor = "cli" };

    // A version that is only in memory would not survive a restart.
    private static bool AwaitDisk(AgentPaths paths, string before)
    {
        using var agent = ControlClient.Connect(paths.RuntimeDirectory);
        var clock = Stopwatch.StartNew();
        string? awaited = null;
        for (; clock.Elapsed < DiskLimit; Thread.Sleep(DiskPollInterval))
        {
            var history = agent.Request(new(ControlMethod.ConfigurationHistory)).History ?? [];
            awaited ??= history.Take(1).FirstOrDefault(view => view.Version != before)?.Version;
            if (history.Any(view => view.Version == awaited && view.IsUnsaved != true)) return true;
        }

        return false;
    }
}
