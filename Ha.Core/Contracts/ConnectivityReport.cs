namespace Ha.Core.Contracts;

/// <summary>The reachability of ping nodes, as a node that has any reports it to its peers.</summary>
/// <param name="Moves">Whether its ha.cf moves groups by connectivity (<c>respawn ... ipfail</c>).</param>
/// <param name="SteadyMs">The time since a ping node last went up or down, in ms.</param>
/// <param name="Nodes">The ping nodes, in the order of its ha.cf.</param>
public sealed record ConnectivityReport(bool Moves, long SteadyMs, ImmutableArray<PingReport> Nodes)
{
    /// <summary>The number of reachable ping nodes, for example <c>1 of 2 ping nodes</c>.</summary>
    public override string ToString()
    {
        var (seen, all) = (0, 0);
        foreach (var one in Nodes)
        {
            if (one.State is PingState.Own or PingState.Unknown) continue;
            all++;
            if (one.State is PingState.Answers or PingState.Late or PingState.Returning) seen++;
        }

        return $"{seen} of {all} ping nodes";
    }
}

/// <summary>The reachability of one ping node.</summary>
/// <param name="Name">Its name in ha.cf.</param>
/// <param name="State">The reachability.</param>
/// <param name="Since">When the state last changed, by the reporting node's clock; null if never pinged.</param>
public sealed record PingReport(string Name, PingState State, DateTimeOffset? Since);
