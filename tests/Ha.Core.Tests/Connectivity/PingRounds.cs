using Ha.Core.Driver;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Connectivity;

/// <summary>
/// What the agents of a <see cref="ScenarioCluster"/> find when they ask the ping nodes: four times a second, and four
/// times as often while one does not answer.
/// </summary>
internal sealed class PingRounds
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private readonly ScenarioCluster cluster;
    private readonly HashSet<(string Node, int Ping)> lost = [];
    private readonly SplitMix64 luck = new(7);
    private readonly Dictionary<(string Node, int Ping), int> misses = [];

    /// <summary>Begins with the agents.</summary>
    public PingRounds(ScenarioCluster cluster)
    {
        this.cluster = cluster;
        foreach (var (name, index) in cluster.Names.Select((name, index) => (name, index)))
            // No two nodes ask at the same moment.
            cluster.At(cluster.Now + (Pause / 3 * index), () => Ask(name));
    }

    /// <summary>How many of a hundred questions have no answer, at random.</summary>
    public int Loses { get; set; }

    /// <summary>Who is whose own address.</summary>
    public (string Node, int Ping)? Own { get; set; }

    /// <summary>A node sees a ping node no more.</summary>
    public void Lose(string node, int ping = 0) => lost.Add((node, ping));

    /// <summary>It sees it again.</summary>
    public void Find(string node, int ping = 0) => lost.Remove((node, ping));

    private void Ask(string name)
    {
        for (var ping = 0; ping < cluster.PingNodes.Length; ping++)
        {
            if (cluster[name].LacksPingNodes) break;
            var sight = Own == (name, ping) ? PingOutcome.Own
                : lost.Contains((name, ping)) || luck.Next(0, 100) < Loses ? PingOutcome.Missed : PingOutcome.Answered;
            misses[(name, ping)] = sight == PingOutcome.Missed ? misses.GetValueOrDefault((name, ping)) + 1 : 0;
            cluster[name].ReceivesPing(ping, sight);
        }

        var isInDoubt = misses.Any(one => one.Key.Node == name && one.Value is > 0 and < 32);
        cluster.At(cluster.Now + (isInDoubt ? Pause / 4 : Pause), () => Ask(name));
    }
}
