using System.CommandLine;
using Ha.Agent.Commands.Nodes;
using Ha.Agent.Linux.Hosting;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary>The commands that change the cluster's nodes and its key.</summary>
internal static class NodeVerbs
{
    public static IEnumerable<Command> Build()
    {
        var name = Required("NAME", "Host name of the node");
        var address = Required("ADDRESS", "IP address of the node; comma-separated, one for each cluster network");
        var force = Flag("--force", "Proceed even if the service stops for lack of quorum or the witness");
        NodeCommand Node(AgentPaths paths, ParseResult line) => new(paths, Console.Out, line.GetValue(force));
        yield return Family("node", "Add, remove or replace a node in a running cluster",
            Verb("add", "Add a node; run this on every existing node",
                (paths, line) => NodeCommand.Run(() => Node(paths, line).Add(
                    line.GetRequiredValue(name), line.GetRequiredValue(address))), name, address, force),
            Verb("remove", "Remove a node that has left; run this on every remaining node",
                (paths, line) => NodeCommand.Run(
                    () => Node(paths, line).Remove(line.GetRequiredValue(name))), name, force),
            Verb("replace", "Replace a node with another machine; run this on every other node",
                (paths, line) => NodeCommand.Run(() => Node(paths, line).Replace(
                    line.GetRequiredValue(name), line.GetRequiredValue(address))), name, address, force));

        var step = Verb("settings-step", "Run one step of a change of the settings; the agent starts this command",
            static (paths, _) => SettingsStepCommand.Run(paths));
        step.Hidden = true;
        yield return step;

        // One node changes all, so --from only waits for another node's renewal, and no port is opened.
        var from = new Option<string>("--from") { Hidden = true };
        var port = new Option<int>("--port") { Hidden = true };
        yield return Family("key", "Manage the cluster's authentication key",
            Verb("renew", "Rotate the key on all nodes without interrupting heartbeats; run this on one node",
                (paths, line) => KeyCommand.Run(paths, onlyFollows: line.GetValue(from) is not null), from, port));
    }
}
