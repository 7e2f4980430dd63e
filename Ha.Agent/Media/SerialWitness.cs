namespace Ha.Agent.Media;

/// <summary>Tells a line that carries nothing from a node that is dead: that one is silent everywhere.</summary>
internal static class SerialWitness
{
    /// <summary>Whether the node at the other end of a medium is heard over another one.</summary>
    /// <param name="snapshot">What this node knows; null before the first.</param>
    /// <param name="medium">
    /// The medium as in ha.cf. A line over which nobody was heard yet may lead to any node.
    /// </param>
    public static bool IsHeardElsewhere(ClusterSnapshot? snapshot, string medium)
    {
        if (snapshot is null) return false;
        var others = snapshot.Nodes.Where(static node => !node.IsLocal).ToList();
        var known = others.FindAll(node => node.Links.Any(link => link.Medium == medium && link.PacketsReceived > 0));
        if (known.Count > 0) others = known;
        return others.Count > 0
            && others.TrueForAll(node => node.Links.Any(link => link.Medium != medium && link.State == LinkState.Up));
    }
}
