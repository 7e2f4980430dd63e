using Ha.Agent.Administration.Validation;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Control;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>Queries the other nodes, through the local agent, for what they lack to run a configuration.</summary>
/// <param name="notify">Receives a message for each node that does not respond.</param>
internal sealed class OtherNodes(Action<string> notify)
{
    /// <summary>A node gives its agents three seconds to answer.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(5);

    public ImmutableArray<(string Node, DocumentFinding Finding)> CollectFindings(
        AgentPaths paths, ConfigurationDocument document)
    {
        try
        {
            using var agent = ControlClient.Connect(paths.RuntimeDirectory);
            var (reachable, silent) = Split(agent.ReadSnapshot());
            foreach (var node in silent) notify($"prerequisites on {node.Name} were not checked: {WhyNot(node)}");
            return reachable.Count == 0 ? [] : CollectFindings(agent, reachable, ConfigurationText.Write(document));
        }
        catch (NotRunningException)
        {
            notify("prerequisites were checked only on this node, because its agent is not running");
        }
        catch (RequestFailedException e)
        {
            notify($"prerequisites were checked only on this node: {e.Message}");
        }

        return [];
    }

    private ImmutableArray<(string Node, DocumentFinding Finding)> CollectFindings(
        ControlClient agent, List<string> nodes, byte[] text)
    {
        var hash = ConfigurationText.Hash(text);
        var responses = new PeerResponses<ValidationResponse>(nodes, PeerTopics.ValidationResponse, reply =>
            JsonSerializer.Deserialize(reply, ValidationJson.Default.ValidationResponse) is { } response
            && response.Hash == hash ? response : null);
        agent.QueryPeers(PeerTopics.ValidationRequest.Message(Encoding.UTF8.GetString(text)), responses, WaitTimeout);
        foreach (var node in responses.Missing)
            notify($"{node} did not report its prerequisites within {WaitTimeout.TotalSeconds} s");
        return [.. responses.Received.SelectMany(
            static reply => reply.Value.Findings, static (reply, finding) => (reply.Key, finding))];
    }

    private static string WhyNot(NodeSnapshot node) => node.Product == NodeProduct.Heartbeat
        ? "it runs Linux-HA Heartbeat" : node.Product == NodeProduct.Keepalived ? "it runs keepalived"
        : node.State == NodeState.Dead ? "it is unreachable" : $"it is not online ({ValueText.Of(node.State)})";

    private static (List<string> Heard, IEnumerable<NodeSnapshot> Silent) Split(ClusterSnapshot snapshot)
    {
        var others = snapshot.Nodes.Where(static node => !node.IsLocal).ToLookup(static node => node is
        {
            Product: NodeProduct.HaAppliance, State: NodeState.Online or NodeState.Joining or NodeState.Leaving,
        });
        return ([.. others[true].Select(static node => node.Name)], others[false]);
    }
}
