using System.Collections.Immutable;
using Ha.Core.Driver;

namespace Ha.Core.Tests.Engine;

/// <content>What the agent knows of unicast addresses.</content>
internal sealed partial class ScenarioNode
{
    /// <summary>The addresses in its ha.cf; null: the driver reports nothing about addresses.</summary>
    public UInt128[]? Configured { get; set; }

    /// <summary>Whether its peers' packets arrive as broadcasts.</summary>
    public bool ReceivesBroadcasts { get; set; }

    /// <summary>What its disk keeps of its own address.</summary>
    public string? StoredAddress { get; set; }

    public string AddressText =>
        string.Join('.', Enumerable.Range(0, 4).Select(octet => (byte)(Address >> (24 - (8 * octet)))));

    private ImmutableArray<string> MissingAddresses =>
        StoredAddress is { } stored && stored != AddressText ? [stored] : [];

    public void GetsAddress(UInt128 address)
    {
        Address = address;
        Step(new OwnAddressFound());
    }

    private void DescribeAddresses(PacketReceived received)
    {
        if (Configured is null) return;
        (received.IsDirect, received.Destination) = (!ReceivesBroadcasts, ReceivesBroadcasts ? 0 : Address);
        received.IsFromConfiguredAddress = !ReceivesBroadcasts && Configured.Contains(received.Source);
    }
}
