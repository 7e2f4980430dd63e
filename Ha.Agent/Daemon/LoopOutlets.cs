using Ha.Agent.Backups;
using Ha.Agent.Clients;
using Ha.Agent.Composition;
using Ha.Agent.Configuration;
using Ha.Agent.Control;
using Ha.Agent.Drills;
using Ha.Agent.Hooks;
using Ha.Agent.Incidents;
using Ha.Agent.Journal;
using Ha.Agent.LoadBalancer;
using Ha.Agent.Logging;
using Ha.Agent.Loop;
using Ha.Agent.Resources;
using Ha.Agent.Rollouts;
using Ha.Agent.State;
using Ha.Core.Configuration.Documents;

namespace Ha.Agent.Daemon;

/// <summary>Takes what the engine asks for to the part that does it.</summary>
internal sealed class LoopOutlets(
    NodeServices services, SafetyDevices safety, LoopAuthority authority, InputQueue inputs,
    ConfigurationStore store, DocumentWarnings warnings, DocumentCheck documents, DocumentQuestions questions,
    EventJournal journal, MissedEvents missed, EventHooks hooks, PeerMessages messages, PendingCommands commands,
    AgentReports reports, Publication publication, NodeDrills drills, PeerArchiveServer archives, RoleLog roles,
    IncidentWatch incidents, ManagedServices managed) : ILoopOutlets
{
    /// <inheritdoc/>
    public void Run(IReadOnlyList<RunOperation> operations) => services.Operations.Run(operations);

    /// <inheritdoc/>
    public void Append(ClusterEvent happened)
    {
        // What was fetched a moment before is in the journal already; log and hooks take it when it comes by itself.
        if (missed.IsNew(happened)) journal.Append(happened);
        reports.Log(happened);
        roles.Observe(happened);
        incidents.Observe(happened);
        hooks.Offer(happened);
        if (happened.Kind == EventKind.PartitionHealed) services.Addresses.NoteHeal();
        publication.Announce();
    }

    /// <inheritdoc/>
    public void Answer(AnswerCommand answer) => commands.Answered(answer);

    /// <inheritdoc/>
    public void Extend(MonotonicTime until) => authority.Extend(until);

    /// <inheritdoc/>
    public void Store(StoreConfiguration adopted)
    {
        var before = store.Current.Current?.Document;
        store.Store(adopted.History);
        if (adopted.History.Current is { } current) WarnAbout(current.Document, before);
        safety.Configure(adopted.Active.Safety);
        services.Configure(adopted.Active);
    }

    /// <inheritdoc/>
    public void Store(ClusterIntents intents) => store.Store(intents);

    /// <inheritdoc/>
    public void Read(ReadDocument asked) => DocumentReader.Read(asked, inputs.TryPost);

    /// <inheritdoc/>
    public void Hear(SideMessageReceived told)
    {
        switch (told.Topic)
        {
            case MissedEvents.Topic:
                missed.Hear(told);
                break;
            case DocumentQuestions.Topic:
                questions.Hear(told);
                break;
            case ConnectionUpdate.Topic:
                services.Clients.Hear(told);
                break;
            case NodeDrills.Topic:
                drills.Hear(told);
                break;
            case PeerArchiveServer.Topic:
                archives.Receive(told);
                break;
            case IncidentWatch.Topic:
                incidents.Receive(told);
                break;
            case FileSets.Topic:
                managed.Files.Receive(told);
                break;
            case PeerDirectory.Topic:
                managed.Peers.Receive(told);
                break;
            default:
                if (services.Watch.Takes(told) || services.Observations.Takes(told)) break;
                messages.Add(new PeerMessage(told.Topic, told.Text) { Node = told.Peer });
                publication.Announce();
                break;
        }
    }

    /// <inheritdoc/>
    public void Guard(ImmutableArray<string> resources) => services.Addresses.Guard(resources);

    /// <inheritdoc/>
    public void RememberFullView() => store.RememberFullView();

    /// <inheritdoc/>
    public void Look(RunCheck check) => services.Checks.Run(check);

    /// <inheritdoc/>
    public void Fence(FenceNode fence) => safety.Fences.Run(fence);

    /// <inheritdoc/>
    public void Ask(AskArbiter question) => safety.Arbiter.Ask(question);

    /// <inheritdoc/>
    public void Apply(ApplyServerIntents wanted) => services.Haproxies.Want(wanted);

    // Away from the loop: this runs resource agents.
    private void WarnAbout(ConfigurationDocument adopted, ConfigurationDocument? before) => _ = Task.Run(async () =>
    {
        warnings.Refresh();
        DocumentReplies.Warn(await documents.FindLacksAsync(adopted, before), reports.OfDocument);
    });
}
