using Ha.Agent.Loop;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;

namespace Ha.Agent.Control;

/// <summary>What clients of the control socket can ask the parts of this node.</summary>
internal interface INodeQueries
{
    /// <summary>Position of the newest journal entry.</summary>
    long NewestEvent { get; }

    /// <summary>The cluster configurations that this node has adopted.</summary>
    ConfigurationHistory Configurations { get; }

    /// <summary>Reads the journal: at most so many entries after a position, oldest first.</summary>
    ImmutableArray<JournalEntry> ReadEvents(long after, int most);

    /// <summary>Makes of what decisions are made from what a client is told.</summary>
    ClusterSituation Describe(PublishedState published);

    /// <summary>Reads the state of every HAProxy resource of this node; asks them, so it may take a second.</summary>
    ImmutableArray<HaproxyStatus> ReadHaproxy();

    /// <summary>
    /// Has an HAProxy read its configuration anew; answers what went wrong, or null. Takes some seconds.
    /// </summary>
    string? ReloadHaproxy(string resource, string actor);

    /// <summary>The last results of a resource on this node; of null: the last one of each.</summary>
    ImmutableArray<ResourceResults> ResultsOf(string? resource);

    /// <summary>Asks the fence devices of a node how it is; takes as long as they do.</summary>
    ImmutableArray<FenceDeviceState> AskFenceDevices(string node);

    /// <summary>How punctual heartbeats are.</summary>
    JitterReport ReadJitter();

    /// <summary>The counters for statistics. Waits for the next periodic status of HAProxy.</summary>
    Task<NodeCounters> ReadCountersAsync(CancellationToken cancellation);

    /// <summary>Begins a drill; null when it does not begin, and then why.</summary>
    DrillReport? BeginDrill(DrillRequest request, string actor, out CommandRejection? refusal);

    /// <summary>What this node can say about a configuration before the cluster takes it.</summary>
    Task<ImmutableArray<DocumentFinding>> CheckAsync(ConfigurationDocument document);

    /// <summary>
    /// Why a change of the configuration is refused that would stop what runs; null when it would not.
    /// </summary>
    Task<CommandRejection?> RefuseStopAsync(
        OperatorCommand command, ConfigurationDocument? document, CancellationToken cancellation);

    /// <summary>Hands a message to other nodes; answers what is wrong with it, or null.</summary>
    string? Tell(PeerMessage message);

    /// <summary>Tells of something odd in a configuration that was taken.</summary>
    void WarnOfDocument(Message message);

    /// <summary>Takes a line for the log.</summary>
    void Log(string line);
}
