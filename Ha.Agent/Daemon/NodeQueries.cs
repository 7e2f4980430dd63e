using Ha.Agent.Daemon.Composition;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Monitoring.Drills;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Journal;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Agent.Daemon;

/// <summary>Serves control requests from this node's components.</summary>
internal sealed class NodeQueries(EngineOptions options, NodeServices services, SafetyDevices safety,
    ConfigurationStore store, EventJournal journal, InputQueue inputs, JitterReader jitter, NodeDrills drills)
    : INodeQueries
{
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(4);

    public long NewestEvent => journal.LastPosition;

    public NodeConfigurations Configurations => store.State;

    public ImmutableArray<JournalEntry> ReadEvents(long after, int max) => journal.Read(after, max);

    public ClusterSituation Describe(PublishedState published) => new()
    {
        Node = options.LocalNode,
        Coordinator = published.Snapshot.View?.Coordinator,
        KeepaliveMs = (long)options.Keepalive.TotalMilliseconds,
        DeadtimeMs = (long)options.Deadtime.TotalMilliseconds,
        State = published.State,
        Configuration = Parse(ConfigurationText.Write(store.Current.Current!.Document with { Conflicts = [] })),
    };

    public ImmutableArray<HaproxyStatus> ReadHaproxy() => services.Haproxies.Status();

    public string? ReloadHaproxy(string resource, string actor) => services.ReloadHaproxy(resource, actor);

    public ImmutableArray<ResourceResults> ResultsOf(string? resource) =>
        services.Operations.Results.Read(resource, options.LocalNode);

    public ImmutableArray<FenceDeviceState> QueryFenceDevices(string node) => safety.Fences.QueryStatus(node);

    public JitterReport ReadJitter() => jitter.Read(LoopClocks.System.Now()) with
    {
        GarbageCollections = GC.CollectionCount(0), GarbagePausesMs = GC.GetTotalPauseDuration().TotalMilliseconds,
    };

    public async Task<NodeCounters> ReadCountersAsync(CancellationToken cancellation) => new(
        await services.Haproxies.Counters.ReadAsync(StatusTimeout, cancellation),
        jitter.ReadCounters(LoopClocks.System.Now().Monotonic));

    public DrillReport? BeginDrill(DrillRequest request, string actor, out CommandRejection? refusal) =>
        drills.Begin(request, actor, out refusal);

    public string? SendToPeers(PeerMessage message) => inputs.SendToPeers(message);

    private static JsonElement Parse(byte[] text)
    {
        using var json = JsonDocument.Parse(text);
        return json.RootElement.Clone();
    }
}
