using System.CommandLine;
using Ha.Agent.Safety.Witness;
using static Ha.Agent.Commands.Symbols;
using static Ha.Agent.Commands.Verbs;

namespace Ha.Agent.Commands.Witness;

/// <summary>The commands below <c>witness</c>. Some run on a node, and some on the witness.</summary>
internal static class WitnessVerbs
{
    public static Option<string> DirectoryOption() => new("--witness-dir")
    {
        Description = "Keep the credentials of the clusters that this machine serves in DIR", HelpName = "DIR",
        DefaultValueFactory = static _ => WitnessDirectory.DefaultPath,
    };

    public static Command Build()
    {
        var directory = DirectoryOption();
        WitnessHost Host(ParseResult line) => new(line.GetValue(directory)!);

        var host = Required("HOST", "Address or name of a third machine that has the package, optionally with :PORT");
        var limit = Integer("--timeout", "SECONDS", "Wait this long for the witness", 600, min: 1);
        var cluster = Optional("CLUSTER", "On the witness: the name or ID of a cluster that it stops serving");
        var force = Flag("--force", "Remove the witness although the other node is unreachable");
        var name = Valued("--name", "NAME", "List the cluster under this name");
        name.Required = true;
        var code = Valued("--code", "CODE", "Use this code from 'witness add'. Default: prompt");
        return Family("witness", "Prevent split-brain in a pair with a third machine as the tie-breaker",
            Verb("add", "On a node: print the command for the witness, and use the witness once it responds",
                (paths, line) => new ClusterWitness(paths, line.GetValue(Reason) ?? "")
                    .Add(line.GetValue(host)!, TimeSpan.FromSeconds(line.GetValue(limit))),
                host, limit, Reason),
            Verb("join", "On the witness: serve the cluster that printed the code, and start ha-witness",
                (paths, line) => Host(line).Join(paths, line.GetValue(name)!, line.GetValue(code)),
                name, code, directory),
            Verb("list", "Show this cluster's witness, and the clusters that this machine serves",
                (paths, line) => WitnessListing.Print(paths, Host(line), line.GetValue(AsJson)), AsJson, directory),
            Verb("remove", "On a node: stop using the witness. On the witness: stop serving a cluster",
                (paths, line) => line.GetValue(cluster) is { } served ? Host(line).Remove(served)
                    : new ClusterWitness(paths, line.GetValue(Reason) ?? "").Remove(line.GetValue(force)),
                cluster, force, Reason, directory));
    }
}
