using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>The control socket's interface to this node's components.</summary>
internal interface INodeQueries
{
    /// <summary>Position of the newest journal entry.</summary>
    long NewestEvent { get; }

    NodeConfigurations Configurations { get; }

    /// <summary>Journal entries after a position, oldest first.</summary>
    ImmutableArray<JournalEntry> ReadEvents(long after, int max);

    ClusterSituation Describe(PublishedState published);

    /// <summary>Queries every local HAProxy, which may take a second.</summary>
    ImmutableArray<HaproxyStatus> ReadHaproxy();

    /// <summary>Blocks for some seconds. Returns the error, or null.</summary>
    string? ReloadHaproxy(string resource, string actor);

    /// <summary>A resource's recent results on this node; for null, the last result of each resource.</summary>
    ImmutableArray<ResourceResults> ResultsOf(string? resource);

    /// <summary>Queries a node's power state; blocks until its devices respond.</summary>
    ImmutableArray<FenceDeviceState> QueryFenceDevices(string node);

    JitterReport ReadJitter();

    /// <summary>The counters for statistics. Waits for the next periodic status of HAProxy.</summary>
    Task<NodeCounters> ReadCountersAsync(CancellationToken cancellation);

    DrillReport? BeginDrill(DrillRequest request, string actor, out CommandRejection? refusal);

    /// <summary>Sends a message to other nodes. Returns the error, or null.</summary>
    string? SendToPeers(PeerMessage message);
}
