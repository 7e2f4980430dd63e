using Ha.Core.Driver;

namespace Ha.Core.Tests.Engine;

internal sealed partial class ScenarioNode
{
    /// <param name="source">Of its default route; null: it has none.</param>
    public void HasNetwork(string? source, int mtu = 1500) =>
        Step(new HostNetworkSeen([], source is null ? [] : [source], mtu));
}
