using Ha.Agent.Administration.Settings;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands.Nodes;

/// <summary><c>ha-agent key renew</c>: has the agent change the key, and prints the steps as they end.</summary>
internal static class KeyCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <param name="onlyFollows">Whether another node has begun the renewal.</param>
    public static int Run(AgentPaths paths, bool onlyFollows)
    {
        var reply = ControlClient.Request(paths, new(ControlMethod.Settings)
        {
            Settings = onlyFollows ? null : new(new() { Kind = SettingsChangeKind.RenewKey }), Actor = "cli",
        });
        if (reply.Rejection is { } rejection) throw new CommandException(rejection.Detail, ExitCode.Failed);
        var change = reply.SettingsChange
            ?? reply.Settings?.Changes.FirstOrDefault(static one => one.State == CommandState.Running)
            ?? throw new CommandException(
                "no renewal is in progress; 'ha-agent key renew' on one node changes all nodes", ExitCode.Failed);

        Console.Out.WriteLine($"{change.Title}; this continues if you interrupt the command");
        foreach (var warning in change.Warnings) Console.Out.WriteLine($"warning: {warning}");
        var (steps, silence) = (new StepPrinter(Console.Out), Stopwatch.StartNew());
        while (change.State == CommandState.Running)
        {
            if (silence.Elapsed > ChangeCoordinator.SilenceLimit)
                throw new CommandException("the agent does not report the outcome; see its journal", ExitCode.Failed);
            Thread.Sleep(PollInterval);
            if (Read(paths, change.Id) is not { } seen) continue;
            silence.Restart();
            steps.Show((change = seen).Steps);
        }

        if (change.Detail is { } cause) throw new CommandException(cause, ExitCode.Failed);
        Console.Out.WriteLine($"{change.Title}: done");
        return ExitCode.Done;
    }

    // Null while a step restarts the agent.
    private static SettingsChange? Read(AgentPaths paths, string id)
    {
        try
        {
            return ControlClient.Request(paths, new(ControlMethod.Settings)).Settings?.Changes
                .FirstOrDefault(change => change.Id == id);
        }
        catch (Exception e) when (e is NotRunningException or RequestFailedException)
        {
            return null;
        }
    }
}
