using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>The gate in a node's kernel, for one virtual IP. It needs no agent, and stops with the clock.</summary>
internal sealed class SimulatedGate(SimulatedClock clock, LeaseTimes times)
{
    private (uint Nonce, MonotonicTime Until) asked;
    private MonotonicTime openUntil;

    /// <summary>The generation of the agent that has armed it; null while it is free.</summary>
    public uint? ArmedBy { get; private set; }

    public bool IsArmed => ArmedBy is not null;

    /// <summary>In world time; <see cref="long.MaxValue"/> while it is not armed.</summary>
    public long ClosesAt => IsArmed ? clock.WorldTime(openUntil) : long.MaxValue;

    public void Obey(long now, SetGate order, uint generation)
    {
        var at = clock.Read(now).Monotonic;
        if (order.Order == GateOrder.Ask) asked = (order.Nonce, at + times.Interval);
        else ArmedBy = order.Order == GateOrder.Renew ? generation : null;
        if (order.Order == GateOrder.Renew && order.Nonce == asked.Nonce && at < asked.Until)
            openUntil = at + times.Gate;
    }

    public void LosePower() => (asked, openUntil, ArmedBy) = (default, default, null);
}
