using Ha.Core.Model.Safety;
using Ha.Core.Protocol;

namespace Ha.Core.Driver;

public enum GateOrder
{
    /// <summary>Remember the nonce for <see cref="LeaseTimes.Interval"/>.</summary>
    Ask = 1,

    /// <summary>
    /// Arm the gate, and open it for <see cref="LeaseTimes.Gate"/> if the nonce is still remembered. A stall between
    /// the vote and this order therefore opens nothing.
    /// </summary>
    Renew = 2,

    /// <summary>Disarm the gate.</summary>
    Free = 3,
}

/// <summary>
/// An order to the kernel's gate. While it is armed and not open, an address accepts no new connection and answers no
/// ARP request or neighbour solicitation, also without an agent. The engine reuses the instance.
/// </summary>
public sealed class SetGate(GateOrder order) : ClusterEffect
{
    public GateOrder Order => order;

    /// <summary>The IP addresses, as <see cref="Model.VirtualIp.Address"/>.</summary>
    public ImmutableArray<string> Addresses { get; internal set; } = [];

    /// <summary>0 was never asked for.</summary>
    public uint Nonce { get; internal set; }
}

/// <summary>The kernel has a gate with these timers for all addresses of early takeover; null if it has none.</summary>
public sealed class GateChanged(LeaseTimes? times) : ClusterInput
{
    public LeaseTimes? Times => times;
}

/// <summary>
/// Send this to the witness once, and pass a response on as <see cref="WitnessVoted"/>. The engine reuses the instance.
/// </summary>
public sealed class AskWitness : ClusterEffect
{
    public LeaseMessage Request { get; internal set; }
}

/// <summary>An authentic response of the witness.</summary>
public sealed class WitnessVoted(LeaseMessage response) : ClusterInput
{
    public LeaseMessage Response => response;
}
