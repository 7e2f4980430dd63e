using Ha.Core.Configuration.Versions;
using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Configuration;

/// <summary>
/// The configuration component. Each report names its node's version; the newest among the members wins, and the others
/// fetch it. If versions have diverged, all members run the coordinator's choice and keep their own until a merge
/// or an operator's choice is submitted.
/// </summary>
/// <remarks>
/// Owns the <see cref="RunningConfiguration"/> and its history. It calls the transport, reconfigures the executor and
/// the fencing component, and ends its commands in the controller. A configuration is applied completely or not at all.
/// </remarks>
internal sealed class ConfigurationStore
{
    // The configuration that was active at the last comparison; null if a peer's may have changed.
    private ActiveConfiguration? compared;
 
    private readonly EngineOptions options;
    private readonly NodeTable nodes;
    private readonly RunningConfiguration running;
    private readonly ClusterTransport transport;
    private readonly ConfigurationConflicts conflicts;
    private readonly DirectiveComparison directives;
    private readonly ContentChoice choice;
    private readonly ConfigurationReplication replication;
    private readonly ConfigurationWarnings warnings;

    public ConfigurationStore(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
        ClusterTransport transport, ResourceExecutor executor, ClusterFencing fencing, CommandTracker commands)
    {
        this.options = options;
        this.nodes = nodes;
        this.running = running;
        this.transport = transport;
        var sender = transport.Sender;
        var events = transport.Events;
        var local = executor.Resources;
        var documents = new DocumentExchange(options, step, nodes, sender);
        conflicts = new ConfigurationConflicts(options, step, nodes, events);
        directives = new DirectiveComparison(options, step, nodes, events, conflicts);
        choice = new ContentChoice(step, nodes, running, local);
        var activation = new ConfigurationActivation(step, running, executor, fencing);
        replication = new ConfigurationReplication(options, step, nodes, events, running, documents, conflicts,
            activation);
        Changes = new ConfigurationChanges(options, step, nodes, running, commands, replication, conflicts, choice);
        Submissions = new Submissions(step, nodes, running, commands, replication, documents, conflicts, Changes);
        warnings = new ConfigurationWarnings(nodes, transport, executor, conflicts, directives, replication);
    }

    public Submissions Submissions { get; }

    public ConfigurationChanges Changes { get; }

    public ActiveConfiguration Active => running.Active;

    public bool HasConflict => conflicts.Current is not null;

    public MonotonicTime NextDeadline =>
        MonotonicTime.Min(replication.NextDeadline, MonotonicTime.Min(Submissions.NextDeadline, Changes.NextDeadline));

    public void AdvanceTime()
    {
        replication.RepeatFetches();
        Submissions.Repeat();
        Changes.AdvanceTime();
    }

    public void BeginView()
    {
        choice.Forget();
        Changes.BeginView();
        compared = null;
    }

    public void NoteReport() => compared = null;

    /// <summary>Compares the members' configurations, and fetches the one that this node must run.</summary>
    public void Agree()
    {
        if (ReferenceEquals(compared, running.Active)) return;
        compared = running.Active;
        if (nodes.View is null)
        {
            replication.Follow(null);
            return;
        }

        var known = replication.MemberOffers();
        var newest = known.MaxBy(one => one.Offer.Version);
        replication.NoteShared(known);
        conflicts.Evaluate(known, newest);
        directives.Compare();
        replication.Follow(HasConflict
            ? choice.Find(replication.Borrowed?.Offer ?? replication.OwnOffer)
            : new HeldContent(newest.Node, newest.Offer));
    }

    public void ReceiveRequest(Peer from, in HeartbeatMessage message)
    {
        if (transport.TryRead(message, EngineJson.Default.ConfigurationRequest, from, out var request))
            replication.ServeFetch(from, request);
    }

    public void ReceiveChunk(Peer from, in HeartbeatMessage message)
    {
        if (!transport.TryRead(message, EngineJson.Default.ChunkMessage, from, out var body)
            || !message.TryGet(ClusterFields.Piece, out var data))
            return;
        var chunk = new ConfigurationChunk(body.Version, body.Hash, body.Index, body.Count, data.ToArray());
        if (!replication.Take(from, chunk)) Submissions.Take(from, chunk);
    }

    /// <returns>The command that has waited for this document; null if there is none.</returns>
    public CommandMessage? Take(DocumentRead read) => replication.Take(read) ? null : Submissions.Take(read);

    public NodeReport AddTo(NodeReport report) => report with
    {
        Nodes = options.Nodes,
        Directives = options.Directives,
        Configuration = replication.Borrowed?.Offer ?? replication.OwnOffer,
        Own = replication.Borrowed is null ? null : replication.OwnOffer,
        Differs = replication.Borrowed?.Difference,
        Holds = nodes.IsCoordinator ? choice.Current : null,
        Origin = replication.Origin,
        Refused = replication.Refusal,
    };

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) => snapshot with
    {
        Warnings = [.. snapshot.Warnings, .. options.Warnings, .. warnings.Read()],
        HasConfigurationConflict = warnings.HasConflict,
        HasDifferingFiles = warnings.HasDifferingFiles,
        OverriddenNodes = [.. warnings.OverriddenNodes()],
        ConfigurationVersion = running.Active.Version.ToString(),
        Services = running.Active.Services,
        Nodes = running.Active is { NodesInStandby: [], NodesInMaintenance: [] } ? snapshot.Nodes
            : ImmutableArray.CreateRange(snapshot.Nodes, WithSettings, running.Active),
    };

    private static NodeSnapshot WithSettings(NodeSnapshot node, ActiveConfiguration active) =>
        active.NodesInStandby.Contains(node.Name) ? node with { Mode = NodeMode.Standby, DisabledBy = "standby" }
        : active.NodesInMaintenance.Contains(node.Name) ? node with { DisabledBy = "maintenance" } : node;
}
