using Ha.Core.Contracts;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>A test on the pair that setup writes, with early takeover.</summary>
public abstract class EarlyTakeoverScenario(ITestOutputHelper output) : ClusterScenario(output)
{
    // A busy machine must not turn a pause into a failover.
    internal static readonly TimerProfile Lenient = TimerProfile.Setup with { Deadtime = "60", Initdead = "120" };

    protected void Serve(TimerProfile timers, int delayMs)
    {
        BuildAndServe(timers, haproxy: ReferenceHaproxy.Setup);
        S1.Node.Run("ha-agent", "early-takeover", "on", "--delay", $"{delayMs}", "--wait");
        WaitUntilReady(S2);
    }

    protected void WaitUntilReady(HaNode standby)
    {
        WaitUntil(() => standby.Snapshot is { Transition: null, EarlyTakeover.Groups: ["vip"] } cluster
            && cluster.Checks.SelectMany(static check => check.Nodes).All(static on => on.State == CheckState.Healthy),
            "the standby is not ready");
        // The first test probe follows the owner's next heartbeat.
        Last(0.5);
    }
}
