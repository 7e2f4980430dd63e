using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent switchover</c>: runs a <see cref="SwitchoverPlan"/> and reports the outcome.</summary>
internal static class SwitchoverCommand
{
    /// <param name="timeout">How long to wait for each command of the plan.</param>
    public static int Run(AgentPaths paths, SwitchoverRequest request, TimeSpan timeout)
    {
        var plan = SwitchoverPlan.Of(ControlClient.ReadSnapshot(paths), Clones(paths), request);
        if (plan.Rejection is { } rejection)
        {
            Console.Error.WriteLine($"ha-agent: switchover rejected: {rejection}");
            return ExitCode.Refused;
        }

        var groups = string.Join(", ", plan.Groups);
        if (plan.Commands.IsEmpty)
        {
            Console.Out.WriteLine($"No switchover needed: {plan.To} already runs {groups}");
            return ExitCode.Done;
        }

        Console.Out.WriteLine($"Switching over {groups} from {plan.From} to {plan.To}");
        foreach (var command in plan.Commands)
        {
            var code = OperatorCommands.Run(paths, command, timeout);
            if (code == ExitCode.Done) continue;
            var places = ControlClient.ReadSnapshot(paths).Groups.Where(group => plan.Groups.Contains(group.Id))
                .Select(Place);
            Console.Error.WriteLine($"Switchover not completed: {string.Join("; ", places)}");
            return code;
        }

        Console.Out.WriteLine($"Switchover completed: {plan.To} runs {groups}");
        return ExitCode.Done;
    }

    private static string Place(GroupSnapshot group) => group.ActiveOn.IsEmpty ? $"{group.Id} is not running"
        : $"{group.Id} is {ValueText.Of(group.State)} on {ListText.And(group.ActiveOn)}";

    private static List<string> Clones(AgentPaths paths)
    {
        var situation = ControlClient.Request(paths, new(ControlMethod.Situation)).Situation
            ?? throw new RequestFailedException("the agent's response has no state");
        var configuration = ConfigurationText.Read(Encoding.UTF8.GetBytes(situation.Configuration.GetRawText()));
        return [.. configuration.Clones.Select(static clone => clone.Id)];
    }
}
