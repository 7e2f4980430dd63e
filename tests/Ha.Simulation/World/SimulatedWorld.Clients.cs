using Ha.Core.Driver;

namespace Ha.Simulation.World;

/// <summary>The clients of each virtual IP of a cluster that setup has generated, and the nodes' probers.</summary>
public sealed partial class SimulatedWorld
{
    private readonly ImmutableArray<SimulatedProber> probers = [];

    /// <summary>Whether the nodes' samples find client traffic during a partition.</summary>
    private readonly bool areClientsBusy;

    /// <summary>One for each virtual IP; empty unless setup has generated the cluster.</summary>
    internal ImmutableArray<SimulatedClients> Clients { get; } = [];

    internal SimulatedClients? ClientsOf(int resource)
    {
        foreach (var ofAddress in Clients)
        {
            if (ofAddress.Resource == resource) return ofAddress;
        }

        return null;
    }

    internal SimulatedProber ProberOf(SimulatedNode node) => probers[node.Index];

    private void SendClients()
    {
        foreach (var ofAddress in Clients) ofAddress.Route();
        if (areClientsBusy && now % Micros.From(ClientTrafficSeen.Interval) == 0)
        {
            foreach (var node in nodes) SampleTraffic(node);
        }

        CheckOneAccepts();
        foreach (var node in nodes)
        {
            if (now % SimulatedProber.Interval == 0) ProberOf(node).Round();
            node.Incidents?.Advance();
        }

        foreach (var ofAddress in Clients) ofAddress.Send();
        Queue.Schedule(now + SimulatedClients.Interval, WorldEventKind.ClientsSend, 0, 0);
    }

    private void SampleTraffic(SimulatedNode node)
    {
        var owned = Clients.Where(ofAddress => ofAddress.HolderOn(node).IsOwner).ToList();
        if (node.State != AgentState.Running || owned.Count == 0) return;
        var arriving = owned.Where(ofAddress => ofAddress.RoutedNode == node.Index && Receives(now, node));
        node.Input(now, new ClientTrafficSeen([.. arriving.Select(static ofAddress => ofAddress.Address)]));
    }
}
