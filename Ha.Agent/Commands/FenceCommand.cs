using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>The checks that an operator runs before fencing a node or confirming that it is off.</summary>
internal static class FenceCommand
{
    /// <summary>Queries a node's power state from its fence devices.</summary>
    /// <returns>0 if all devices respond.</returns>
    public static int Status(AgentPaths paths, string node, bool json)
    {
        var reply = ControlClient.Request(paths, new(ControlMethod.Power) { Node = node });
        if (reply.Power is not { } devices)
            throw new RequestFailedException("the agent's response has no fence devices");
        if (json)
        {
            Console.Out.WriteLine(JsonSerializer.Serialize(devices, HaJson.Default.ImmutableArrayFenceDeviceState));
        }
        else
        {
            foreach (var one in devices)
            {
                Console.Out.WriteLine($"{one.Device}  " + (one.Answers
                    ? $"{node} is {one.Detail}" : $"NO RESPONSE: {one.Detail}"));
            }
        }

        if (devices.IsEmpty)
            Console.Error.WriteLine($"no fence device has a plug for {node}: see /fencing/devices in 'ha-agent "
                + "config show'");
        return !devices.IsEmpty && devices.All(static other => other.Answers) ? ExitCode.Done : ExitCode.Failed;
    }

    /// <summary>Shows the state of a lost node, and prompts the operator to confirm that it is off.</summary>
    /// <returns>The confirmed generation; null without confirmation.</returns>
    public static uint? ConfirmPoweredOff(AgentPaths paths, string node)
    {
        var snapshot = ControlClient.ReadSnapshot(paths);
        if (snapshot.Nodes.FirstOrDefault(peer => peer.Name == node) is not { } lost)
        {
            Console.Error.WriteLine($"there is no node {node}; the nodes are "
                + string.Join(", ", snapshot.Nodes.Select(static peer => peer.Name)));
            return null;
        }

        var state = lost.State == NodeState.Dead ? "unreachable" : ValueText.Of(lost.State);
        var lastSeen = lost.LastHeardAt is { } at
            ? $"last seen {ValueText.Duration(DateTimeOffset.UtcNow - at)} ago" : "never seen";
        var summary = lost.MayStillServe ? lost.Reason
            : $"{node} is {state}{(lost.Reason.Length > 0 ? $": {lost.Reason}" : "")}";
        Console.Error.WriteLine($"{summary}; {lastSeen}, generation {lost.Generation}");
        if (Console.IsInputRedirected)
        {
            Console.Error.WriteLine($"cannot prompt without a terminal. Verify that {node} is off, "
                + $"then pass --generation {lost.Generation}");
            return null;
        }

        Console.Error.WriteLine("Its resources will start elsewhere immediately. If it is still running, this causes "
            + "split-brain and data loss.");
        Console.Error.Write($"To confirm that {node} is powered off, or cannot reach network and disks, type "
            + "its name: ");
        if (string.Equals(Console.ReadLine()?.Trim(), node, StringComparison.Ordinal)) return (uint)lost.Generation;
        Console.Error.WriteLine("not confirmed; nothing was changed");
        return null;
    }
}
