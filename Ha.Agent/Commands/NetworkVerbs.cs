using System.CommandLine;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands;

/// <summary><c>ha-agent network</c> (docs/operating/security.md).</summary>
internal static class NetworkVerbs
{
    private const string Name = "network";

    public static Command Build()
    {
        var networks = new Argument<string[]>("NETWORK")
        {
            Description = "An address, or a network such as 203.0.113.0/24", Arity = ArgumentArity.OneOrMore,
        };
        return Family(Name, "Manage the public networks that may use the dashboard and the API",
            Verb("list", "List them; private networks and the nodes' own are always admitted",
                static (paths, _) => ApiProgram.Run(paths, Name, "list")),
            Change("add", "Admit networks on every node"),
            Change("remove", "Stop admitting networks, and close their connections"));

        Command Change(string action, string description) => Verb(action, description,
            (paths, line) => ApiProgram.Run(paths, [Name, action, .. line.GetRequiredValue(networks)]), networks);
    }
}
