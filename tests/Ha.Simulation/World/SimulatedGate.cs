using Ha.Core.Driver;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>The gate in a node's kernel, for one virtual IP. It needs no agent, and stops with the clock.</summary>
internal sealed class SimulatedGate(SimulatedClock clock, LeaseTimes times)
{
    private (uint Nonce, MonotonicTime Until) asked;
    private MonotonicTime openUntil;

    /// <summary>The generation of the agent that has installed it.</summary>
    public uint InstalledBy { get; set; }

    public bool IsArmed { get; private set; }

    /// <summary>In world time. The agent renews the address's own lease until then, and behind an armed gate.</summary>
    public long AuthorityUntil { get; set; }

    /// <summary>When the kernel removes the address, in world time.</summary>
    public long AddressUntil { get; set; }

    /// <summary>In world time; <see cref="long.MaxValue"/> while it is not armed.</summary>
    public long ClosesAt => IsArmed ? clock.WorldTime(openUntil) : long.MaxValue;

    public void Obey(long now, SetGate order)
    {
        var at = clock.Read(now).Monotonic;
        if (order.Order == GateOrder.Ask) asked = (order.Nonce, at + times.Interval);
        else IsArmed = order.Order == GateOrder.Renew;
        if (order.Order == GateOrder.Renew && order.Nonce == asked.Nonce && at < asked.Until)
            openUntil = at + times.Gate;
    }

    public void LosePower() => (asked, openUntil, IsArmed) = (default, default, false);
}
