using System.CommandLine;
using System.CommandLine.Parsing;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

internal static class FencingVerbs
{
    public static IEnumerable<Command> Build()
    {
        yield return Fence();
        var generation = Valued<uint?>("--generation", "N",
            "Confirm this generation of the node. Default: show the last one and prompt");
        var lost = Required("NODE", "Unreachable node");
        yield return Verb("confirm-off",
            "Confirm manually that an unreachable node is powered off or cannot access the resources",
            (paths, line) =>
            {
                var node = line.GetValue(lost)!;
                if ((line.GetValue(generation) ?? FenceCommand.ConfirmPoweredOff(paths, node)) is not { } incarnation)
                    return ExitCode.Refused;
                return OperatorCommands.Run(paths, OperatorCommands.New(CommandKind.ConfirmOff) with
                {
                    Node = node, Generation = incarnation, Reason = line.GetValue(Reason) ?? "",
                }, Limit(line));
            }, [generation, .. ChangeOptions, lost]);
        var alone = Operation("start-alone",
            "Serve without absent nodes, quorum or the witness, until they return", CommandKind.StartAlone,
            static (command, _) => command);
        alone.Validators.Add(static result =>
        {
            if (LacksReason(result))
                result.AddError("start-alone requires --reason TEXT, which is recorded in the events.");
        });
        yield return alone;
    }

    // GetValue throws if the option has no value.
    private static bool LacksReason(CommandResult line) =>
        line.GetResult(Reason)?.Tokens.All(static token => string.IsNullOrWhiteSpace(token.Value)) != false;

    private static Command Fence()
    {
        var node = Required("NODE", "Node name");
        var off = Flag("--off", "Power the node off");
        var reboot = Flag("--reboot", "Power-cycle the node (default)");
        var status = Flag("--status", "Only query the node's power state");
        var command = Verb("fence", "Fence a node through its fence devices, even if it is healthy",
            (paths, line) => line.GetValue(status)
                ? FenceCommand.Status(paths, line.GetValue(node)!, line.GetValue(AsJson))
                : OperatorCommands.Run(paths, OperatorCommands.New(CommandKind.Fence) with
                {
                    Node = line.GetValue(node), Reason = line.GetValue(Reason) ?? "",
                    Fence = line.GetValue(off) ? FenceAction.Off : FenceAction.Reboot,
                }, Limit(line)),
            [off, reboot, status, .. ChangeOptions, AsJson, node]);
        command.Validators.Add(result =>
        {
            var chosen = ((Option<bool>[])[off, reboot, status]).Count(option => result.GetValue(option));
            if (chosen > 1) result.AddError("Use only one of --off, --reboot and --status.");
            if (!result.GetValue(status) && LacksReason(result))
                result.AddError("fence requires --reason TEXT, which is recorded in the events of all nodes.");
        });
        return command;
    }
}
