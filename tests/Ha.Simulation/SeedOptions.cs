using Ha.Simulation.Oracle;
using Ha.Simulation.World;

namespace Ha.Simulation;

/// <summary>Which clusters a batch draws.</summary>
public enum ClusterMix
{
    /// <summary>Timers, media, signatures and groups are drawn per seed.</summary>
    Drawn = 0,

    /// <summary>
    /// The profile in which speed is measured: two nodes, two media, 250 ms between heartbeats, signed with crc.
    /// </summary>
    Lan250 = 1,

    /// <summary>As drawn, with other groups: several addresses in one, and groups tied to each other.</summary>
    Ties = 2,

    /// <summary>As drawn, with health checks of groups, and some groups tied to each other.</summary>
    Checks = 3,

    /// <summary>
    /// As drawn, and nobody looks after the cluster: troubles that pass by themselves are drawn too, and nothing may
    /// need an operator afterwards. In a quarter of the runs long datagrams never get through.
    /// </summary>
    Troubles = 4,

    /// <summary>By turns one of the above, but for the profile of the speed figure.</summary>
    All = 5,

    /// <summary>Addresses before an HAProxy that runs on every node; half of the runs are unattended.</summary>
    Warm = 6,

    /// <summary>An unprotected pair with a stall tolerance and early takeover, and the groups of any profile.</summary>
    Stalls = 7,

    /// <summary>The pair of setup with a witness and no watchdogs, and the faults that its guarantee covers.</summary>
    Witness = 8,

    /// <summary>The clusters that setup generates, with clients, and single faults around each timer.</summary>
    Guarantees = 9,

    /// <summary>The same clusters, with one firewall or changed host of <see cref="Faults.ReachMatrix"/>.</summary>
    Reach = 10,

    /// <summary>The same clusters with their records of outages, and faults that overlap.</summary>
    Outages = 11,

    /// <summary>Those with a lease by majority, and faults that overlap within its timers.</summary>
    Leases = 12,

    /// <summary>As <see cref="Outages"/>, with a single fault.</summary>
    Records = 13,
}

/// <summary>What stands beside the seed: equal options and seeds give equal runs.</summary>
public sealed record SeedOptions
{
    /// <summary>About how long a run is, in simulated microseconds.</summary>
    public long Length { get; init; } = Micros.Hour;

    /// <summary>A fixed number of nodes; null: drawn.</summary>
    public int? Nodes { get; init; }

    /// <summary>What all clusters have against two owners; null: drawn.</summary>
    public SafetyMode? Mode { get; init; }

    /// <summary>Which clusters are drawn.</summary>
    public ClusterMix Mix { get; init; }

    /// <summary>Whether the engines ration plans and reports as with hundreds of resources.</summary>
    public bool Large { get; init; }

    /// <summary>The options of one seed: which kind of clusters it draws.</summary>
    public SeedOptions Of(ulong seed) => Mix != ClusterMix.All ? this : this with
    {
        Mix = (seed % 4) switch
        {
            0 => ClusterMix.Drawn, 1 => ClusterMix.Ties, 2 => ClusterMix.Checks, _ => ClusterMix.Troubles,
        },
    };

    /// <summary>The options as they stand on a command line, after the seed.</summary>
    public override string ToString()
    {
        var text = $"--hours {Length / (double)Micros.Hour:0.##}";
        if (Nodes is { } nodes) text += $" --nodes {nodes}";
        if (Mode is { } mode) text += $" --mode {mode.ToString().ToLowerInvariant()}";
        if (Mix != ClusterMix.Drawn) text += $" --profile {Mix.ToString().ToLowerInvariant()}";
        return Large ? text + " --large" : text;
    }
}
