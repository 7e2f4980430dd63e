using Ha.Agent.Tests.Hosts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

/// <summary>The engine learns when the interface of a medium has no carrier, and when it has one again.</summary>
public sealed class MediumCarrierTests : KeeperOnAHost
{
    [Fact]
    public void CarrierOfAMediumIsLostAndReturns_TheEngineIsNotifiedOfBoth()
    {
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => Reported().SequenceEqual([(0, false)]), "lost");
        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        Wait.Until(() => Reported().SequenceEqual([(0, false), (0, true)]), "back");
    }

    private IEnumerable<(int Medium, bool Works)> Reported() =>
        posted.OfType<MediumChanged>().Select(static change => (change.Medium, change.Works));
}
