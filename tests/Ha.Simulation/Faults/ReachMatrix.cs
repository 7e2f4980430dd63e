using Ha.Core.Primitives;
using Ha.Simulation.World;

namespace Ha.Simulation.Faults;

/// <summary>
/// Every firewall and change of a host, on every node of every cluster that setup builds, while it runs and at its
/// boot. Consecutive seeds take the cells in turn, each time at another phase of the timers.
/// </summary>
public static class ReachMatrix
{
    private const long Formed = 6 * Micros.Second;
    private const long Boot = 2 * Micros.Second;

    /// <summary>Longer than a tolerated stall, which postpones a takeover.</summary>
    private const long Duration = 17 * Micros.Second;

    private const long Aftermath = 8 * Micros.Second;

    private static readonly Blocked[] Targets =
    [
        Blocked.Heartbeats, Blocked.ServicePorts, Blocked.Arp, Blocked.Icmp,
        Blocked.Heartbeats | Blocked.ServicePorts | Blocked.Icmp | Blocked.OtherPorts,
    ];

    internal static readonly (FaultKind Kind, int Amount)[] Causes =
    [
        .. from target in Targets
           from direction in (Blocked[])[Blocked.Inbound, Blocked.Outbound, Blocked.Inbound | Blocked.Outbound]
           from tracking in (Blocked[])[Blocked.None, Blocked.WithTracking]
           select (FaultKind.Firewall, (int)(target | direction | tracking)),
        .. Enum.GetValues<HostChange>().Select(static change => (FaultKind.HostChanged, (int)change)),
    ];

    private static readonly Cell[] Cells =
    [
        .. from cluster in GuaranteeDraw.Clusters
           from victim in Enumerable.Range(0, cluster.Nodes)
           from start in Enum.GetValues<Start>()
           from cause in Causes
           select new Cell(cluster, victim, start, cause.Kind, cause.Amount),
    ];

    private enum Start
    {
        /// <summary>The coordinator has the address.</summary>
        OnFirstNode,

        OnLastNode,

        /// <summary>The victim boots with the fault.</summary>
        AtBoot,
    }

    public static int Size => Cells.Length;

    public static (SimulationProfile Profile, FaultPlan Plan) Draw(ulong seed)
    {
        var cell = Cells[seed % (ulong)Size];
        var at = (2 * Formed) + new SplitMix64(seed ^ 0x2EAC).Next(0, 1_000_000);
        var fault = new Fault(cell.Kind, at, Duration, cell.Victim, Amount: cell.Amount);
        ImmutableArray<Fault> faults = cell.Start switch
        {
            Start.OnFirstNode => [fault],
            Start.OnLastNode => [GuaranteeDraw.Move(Formed, to: cell.Cluster.Nodes - 1), fault],
            Start.AtBoot => [new(FaultKind.PowerLost, Formed, at + Boot - Formed, cell.Victim), fault],
        };
        var end = fault.End + Aftermath;
        return (cell.Cluster, new FaultPlan { Faults = faults, Calms = [new(end, -1, end + Micros.Second)] });
    }

    private sealed record Cell(SimulationProfile Cluster, int Victim, Start Start, FaultKind Kind, int Amount);
}
