using System.Globalization;

namespace Ha.Lab.Troubles;

internal enum ClusterShape { Pair, Witness, Three, Bgp, Cloud }

internal enum ServiceShape { Http, Https, Tcp, Database }

/// <summary>How the active node has become active. The last two leave a drain in progress.</summary>
internal enum ClusterHistory { Boot, Switchover, Failover, RequestedDrain, EarlierPause }

internal enum Disturbance
{
    /// <summary>The switch drops the node's frames, and the carrier stays.</summary>
    Isolated,

    /// <summary>The same for all nodes, as during a change of the spanning tree.</summary>
    AllBlocked,

    /// <summary>The machine stands still.</summary>
    Paused,

    /// <summary>The same, behind a switch that answers ARP from its cache.</summary>
    PausedBehindCache,

    /// <summary>Its processes stand still, and its kernel responds.</summary>
    Hung,
    AgentStalled,
    AgentRestarted,
    PowerLost,
    WitnessStopped,
}

/// <summary>One trial of <see cref="GuaranteeRing"/>.</summary>
internal sealed record GuaranteePlan(ClusterShape Cluster, ServiceShape Service, ClusterHistory History,
    Disturbance Fault, bool StrikesActive, double Seconds)
{
    /// <summary>The pair gets half of the trials.</summary>
    internal static readonly IReadOnlyList<ClusterShape> Shapes =
        [ClusterShape.Pair, ClusterShape.Pair, ClusterShape.Pair, .. Enum.GetValues<ClusterShape>()];

    /// <summary>Around early takeover, the lease, the deadtime, the announcements and the stall tolerance.</summary>
    private static readonly double[] Durations = [0.2, 0.5, 0.9, 1.15, 1.7, 1.8, 2.3, 2.8, 4.5, 7, 13];

    internal static GuaranteePlan Draw(IReadOnlyList<ClusterShape> shapes, ulong seed, int number)
    {
        T Deal<T>(ulong what, IEnumerable<T> items) => Trouble.Deal([.. items], seed, what, number - 1);
        var cluster = Deal(9, shapes);
        var faults = Enum.GetValues<Disturbance>().Append(Disturbance.Isolated).Where(fault => fault switch
        {
            Disturbance.WitnessStopped => cluster == ClusterShape.Witness,
            Disturbance.PausedBehindCache => cluster == ClusterShape.Pair,
            _ => true,
        });
        return new(cluster, Deal(10, Enum.GetValues<ServiceShape>()), Deal(11, Enum.GetValues<ClusterHistory>()),
            Deal(12, faults), Deal(13, [false, true]), Deal(14, Durations));
    }

    internal bool IsRouted => Cluster is ClusterShape.Bgp or ClusterShape.Cloud;

    internal bool SparesActive =>
        Fault == Disturbance.WitnessStopped || (!StrikesActive && Fault != Disturbance.AllBlocked);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture,
        $"{Cluster}, {Service}, after {History}: {(StrikesActive ? "active" : "standby")} {Fault} for {Seconds} s");
}
