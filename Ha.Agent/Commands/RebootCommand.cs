using System.CommandLine;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent reboot</c>: waits for this node's turn, and requests its reboot from the agent.</summary>
internal static class RebootCommand
{
    private const string RequiredFlag = "/run/reboot-required";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1), ShutdownLimit = TimeSpan.FromMinutes(4);

    public static Command Build()
    {
        var ifRequired = Flag("--if-required", $"Do nothing unless {RequiredFlag} exists");
        var timeout = Integer("--timeout", "SECONDS", "Give up if no peer is ready within this time", 3600, min: 0);
        return Verb("reboot", "Wait for a ready peer, drain this node, reboot it and return it to service",
            (paths, line) =>
            {
                if (!line.GetValue(ifRequired) || File.Exists(RequiredFlag))
                    return Run(paths, line.GetValue(Reason) ?? "", TimeSpan.FromSeconds(line.GetValue(timeout)));
                Console.Out.WriteLine($"No reboot is required: {RequiredFlag} does not exist");
                return ExitCode.Done;
            }, ifRequired, timeout, Reason);
    }

    private static int Run(AgentPaths paths, string reason, TimeSpan limit)
    {
        var node = ControlClient.ReadSnapshot(paths).Node;
        if (!RestartCommand.IsPossible)
            throw new CommandException("not rebooted: systemd does not run this node's agent", ExitCode.Refused);

        for (var clock = Stopwatch.StartNew(); ;)
        {
            AwaitTurn(paths, node, limit - clock.Elapsed);
            var command = RebootRules.Request(
                OperatorCommands.New(CommandKind.Standby) with { Reason = reason }, DateTimeOffset.UtcNow);
            var code = OperatorCommands.Run(paths, command, RebootRules.TimeLimit);
            if (code == ExitCode.Done) return AwaitShutdown(paths, node, command.Until);

            // Of two nodes that ask at once, the coordinator rejects one.
            Thread.Sleep(Pause);
            if (!ControlClient.ReadSnapshot(paths).Nodes
                .Any(static peer => peer is { IsLocal: false, Mode: NodeMode.Standby })) return code;
        }
    }

    private static void AwaitTurn(AgentPaths paths, string node, TimeSpan limit)
    {
        var reported = "";
        for (var clock = Stopwatch.StartNew(); ; Thread.Sleep(Pause))
        {
            // An upgrade may restart the agent meanwhile.
            var obstacle = ControlClient.TryReadSnapshot(paths) is { } cluster
                ? RebootRules.FindObstacle(cluster, node)?.Text : "the agent does not respond";
            if (obstacle is null) return;
            if (clock.Elapsed >= limit)
                throw new CommandException($"not rebooted: {obstacle}; see 'ha-agent status'", ExitCode.Refused);
            if (obstacle != reported) Console.Out.WriteLine($"Waiting, because {reported = obstacle}");
        }
    }

    private static int AwaitShutdown(AgentPaths paths, string node, DateTimeOffset? until)
    {
        Console.Out.WriteLine($"{node} reboots now, and then returns to service by itself");
        for (var clock = Stopwatch.StartNew(); clock.Elapsed < ShutdownLimit; Thread.Sleep(Pause))
        {
            if (ControlClient.TryReadSnapshot(paths) is not { } cluster
                || cluster.Nodes.First(static other => other.IsLocal) is not { State: NodeState.Online } local)
                return ExitCode.Done;
            if (local.StandbyUntil == until) continue;
            var cause = cluster.Operations.FirstOrDefault(operation =>
                operation.Command is { Kind: CommandKind.Online } online && online.Until == until)?.Reason;
            throw new CommandException(cause ?? "an operator has canceled the reboot", ExitCode.Failed);
        }

        throw new CommandException("the shutdown has not begun; see 'systemctl list-jobs'", ExitCode.Failed);
    }
}
