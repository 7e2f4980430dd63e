using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Policy.Model;

namespace Ha.Agent.Commands.Nodes;

/// <summary>
/// Updates the cluster configuration when nodes are added or removed. haresources follows ha.cf by itself.
/// </summary>
internal static class ConfigurationOfNodes
{
    private static readonly ConfigurationVersion Imported = new(1, 0);
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Requires a majority for three or more nodes. A two-node configuration lets a partition run without one; the
    /// setting has no effect with two nodes, so it can change before the third joins.
    /// </summary>
    public static void LetMajorityDecide(AgentPaths paths, int nodes, TextWriter output)
    {
        var document = Present(paths);
        // A witness or etcd protects only a pair, so the majority has to replace it.
        if (nodes < 3 || document.Options?.NoQuorumPolicy != NoQuorumPolicy.Ignore
            || FencingCompiler.IsEnabled(document.Fencing)) return;
        Change(paths, document with { Options = document.Options with { NoQuorumPolicy = NoQuorumPolicy.Stop } },
            "quorum applies with three or more nodes", output);
    }

    /// <summary>Removes references to a removed node. Its fence devices stay until no ha.cf lists it.</summary>
    public static void Forget(AgentPaths paths, string node, TextWriter output)
    {
        var document = Present(paths);
        var without = document with
        {
            Nodes = [.. document.Nodes.Where(other => other.Name != node)],
            Locations = [.. document.Locations.Where(location => location.Node != node)],
        };
        if (without.Nodes.Length != document.Nodes.Length || without.Locations.Length != document.Locations.Length)
            Change(paths, without, $"{node} was removed", output);
    }

    private static ConfigurationDocument Present(AgentPaths paths) =>
        ConfigurationText.Read(ConfigurationCommands.Present(paths));

    private static void Change(AgentPaths paths, ConfigurationDocument document, string why, TextWriter output)
    {
        // Without the file, the agent imports ha.cf and haresources at each start.
        if (document.Version <= Imported && !File.Exists(ConfigurationFiles.DocumentPath(paths.StateDirectory))) return;
        output.WriteLine($"Changing the cluster configuration: {why}");
        var code = ConfigurationCommands.Submit(
            paths, ConfigurationText.Write(document), document.Version.ToString(), why, force: true, WaitTimeout);
        if (code != ExitCode.Done)
            throw new SetupException("the cluster configuration could not be changed, so ha.cf is unchanged");
    }
}
