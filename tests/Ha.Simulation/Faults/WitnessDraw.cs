using Ha.Core.Configuration.Setup;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using Ha.Simulation.World;

namespace Ha.Simulation.Faults;

/// <summary>The pair that setup and <c>ha-agent witness add</c> build.</summary>
internal static class WitnessDraw
{
    public static SimulationProfile Pair(SplitMix64 random, SimulationProfile profile) =>
        TieDraw.Warm(random, profile) with
        {
            Keepalive = TimeSpan.FromMilliseconds(500), Deadtime = TimeSpan.FromSeconds(2),
            Initdead = TimeSpan.FromSeconds(4), Lies = false, VirtualMachines = false,
            AddressLease = SetupTimers.Lease,
            Safety = new()
            {
                HasArbiter = true, ArbiterEndpoints = profile.Safety.ArbiterEndpoints,
                ArbiterLease = SelfFencing.WitnessLease(watchdog: null),
            },
        };

    /// <summary>Keeps the faults of networks, machines, agents, services and the witness.</summary>
    public static FaultPlan WithinGuarantee(FaultPlan plan) => plan.With(plan.Faults.Where(static fault => fault.Kind
        is FaultKind.Isolate or FaultKind.CutPair or FaultKind.OneWay or FaultKind.MediumDown or FaultKind.Loss
        or FaultKind.Duplication or FaultKind.Reordering or FaultKind.Corruption or FaultKind.Delay or FaultKind.Replay
        or FaultKind.Clog or FaultKind.BurstLoss or FaultKind.LargeLost or FaultKind.NoCarrier or FaultKind.Deaf
        or FaultKind.AgentKilled or FaultKind.Pause or FaultKind.MachineFrozen
        or FaultKind.PowerLost or FaultKind.GracefulStop or FaultKind.WallClockJump or FaultKind.FailingStarts
        or FaultKind.ResourceDies or FaultKind.ServiceKilled or FaultKind.Command or FaultKind.ArbiterDown
        or FaultKind.ArbiterCut or FaultKind.ArbiterPaused or FaultKind.ArbiterLosesDisk));
}
