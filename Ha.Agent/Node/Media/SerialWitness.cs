using Ha.Core.Contracts;

namespace Ha.Agent.Node.Media;

/// <summary>Distinguishes a broken serial line from a dead node, which is silent on all media.</summary>
internal static class SerialWitness
{
    /// <summary>Whether the peer of a medium is reachable over another one.</summary>
    /// <param name="medium">As written in ha.cf. A line that has not yet carried a heartbeat may lead to any
    /// node.</param>
    public static bool IsReachableElsewhere(ClusterSnapshot? snapshot, string medium)
    {
        if (snapshot is null) return false;
        var others = snapshot.Nodes.Where(static node => !node.IsLocal).ToList();
        var known = others.FindAll(node => node.Links.Any(link => link.Medium == medium && link.PacketsReceived > 0));
        if (known.Count > 0) others = known;
        return others.Count > 0
            && others.TrueForAll(node => node.Links.Any(link => link.Medium != medium && link.State == LinkState.Up));
    }
}
