using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Gives the engine the prober's results when they have changed. Allocates only then.</summary>
internal sealed class SightingList(NodeView view)
{
    private List<Row> posted = [];
    private List<Row> current = [];

    public void Publish(List<ProbedAddress> addresses)
    {
        current.Clear();
        foreach (var vip in addresses)
        {
            Add(new(vip.Resource, view.Node, vip.Own.Result, Sight.Blind, vip.Link.HasLostAddress, null));
            foreach (var copy in vip.Copies)
            {
                var peer = copy.Peer;
                Add(new(vip.Resource, peer.Node!, copy.AddressSight, vip.HostSightOf(copy), peer.IsUnresolved,
                    vip.ClosedPortsOf(copy)));
            }
        }

        if (CollectionsMarshal.AsSpan(current).SequenceEqual(CollectionsMarshal.AsSpan(posted))) return;
        var sightings = current.Select(static row => new NodeSighting(row.Resource, row.Node, row.Address, row.Host)
        {
            IsUnresolved = row.IsUnresolved, ClosedPorts = row.ClosedPorts,
        });
        // After a full queue, the next round still finds a difference.
        if (view.Post(new SightingsChanged([.. sightings]))) (posted, current) = (current, posted);
    }

    private void Add(Row row)
    {
        if (row is not { Address: Sight.Blind, Host: Sight.Blind, IsUnresolved: false }) current.Add(row);
    }

    private readonly record struct Row(
        string Resource, string Node, Sight Address, Sight Host, bool IsUnresolved, ImmutableArray<int>? ClosedPorts);
}
