using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Simulation;
using Ha.Simulation.Faults;
using Ha.Simulation.World;

/// <summary>
/// Warms up the JIT build of ha-agent for the demo: the runtime calls this before Main, by DOTNET_STARTUP_HOOKS. A
/// simulated failover compiles the engine, which would otherwise pause the heartbeat thread during the first real one.
/// </summary>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Design", "CA1050", Justification = "The runtime fixes the name.")]
internal static class StartupHook
{
    public static void Initialize()
    {
        const long Second = Micros.Second;
        var standby = new OperatorCommand { Id = "1", Kind = CommandKind.Standby, Actor = "warm-up" };
        var profile = TieDraw.Warm(new SplitMix64(1), new SimulationProfile());
        var plan = FaultPlan.Of(profile,
            new Fault(FaultKind.PowerLost, 15 * Second, 10 * Second, Node: 0),
            new Fault(FaultKind.MediumDown, 40 * Second, 10 * Second),
            new Fault(FaultKind.Command, 60 * Second, Node: 0, Order: standby));
        SimulationRun.Of(profile, plan, seed: 1, until: 65 * Second);
    }
}
