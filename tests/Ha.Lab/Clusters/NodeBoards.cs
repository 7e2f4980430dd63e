using System.Text.Json.Nodes;
using Ha.Lab.Hosts;

namespace Ha.Lab.Clusters;

/// <summary>
/// A board controller for each node of a cluster. They stand at the gateway, so that a node that is cut off cannot
/// reach them, but the others can. A node whose board gives it power boots and starts its agent.
/// </summary>
internal sealed class NodeBoards : IDisposable
{
    private const int FirstAddress = 212;

    private readonly ReferenceCluster cluster;
    private readonly BoardController[] boards;

    /// <summary>They run from now on; the cluster knows nothing of them before <see cref="Use"/>.</summary>
    /// <param name="cluster">The cluster, which serves.</param>
    public NodeBoards(ReferenceCluster cluster)
    {
        this.cluster = cluster;
        boards = [.. cluster.Nodes.Select((node, position) => Start(node, $"192.168.1.{FirstAddress + position}"))];
    }

    /// <summary>The board of a node.</summary>
    public BoardController this[HaNode node] => boards[cluster.Nodes.ToList().IndexOf(node)];

    /// <summary>Makes them the fence devices of the cluster, as an operator does.</summary>
    /// <exception cref="InvalidOperationException">The cluster refuses the document, with its reason.</exception>
    public void Use()
    {
        var by = cluster.Nodes[0];
        var document = JsonNode.Parse(by.Cli("config", "show").Output)!;
        document["fencing"] = new JsonObject
        {
            ["devices"] = new JsonArray([.. cluster.Nodes.Zip(boards, static (node, board) => new JsonObject
            {
                ["id"] = "board-" + node.Node.Name,
                ["agent"] = "fence_ipmilan",
                ["parameters"] = new JsonObject
                {
                    ["ip"] = board.Address, ["username"] = BoardController.User,
                    ["password"] = BoardController.Password, ["lanplus"] = "1", ["cipher"] = "3",
                },
                ["plugs"] = new JsonObject { [node.Node.Name] = node.Node.Name },
            })]),
        };
        by.Node.Write("/run/new.json", document.ToJsonString());
        var set = by.Cli("config", "set", "/run/new.json", "--wait");
        if (set.ExitCode != 0) throw new InvalidOperationException(set.Output + set.Error);
    }

    /// <summary>Whether each node has asked each board, and all machines have power.</summary>
    public bool AreKnown => cluster.Nodes.All(node => node.Snapshot is { Fencing.Devices: var devices }
        && devices.Length == boards.Length && devices.All(static one => one is { Answers: true, Detail: "on" }));

    public void Dispose()
    {
        foreach (var board in boards) board.Dispose();
    }

    private static BoardController Start(HaNode node, string address) =>
        BoardController.OnGateway(node.Node, address, powerOn: () =>
        {
            node.Node.Boot();
            node.StartAgent();
        });
}
