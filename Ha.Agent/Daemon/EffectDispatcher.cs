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

/// <summary>Dispatches the engine's effects to the components that execute them.</summary>
internal sealed class EffectDispatcher(
    NodeServices services, SafetyDevices safety, LoopAuthority authority, InputQueue inputs,
    ConfigurationStore store, DocumentWarnings warnings, DocumentCheck documents, PeerValidationResponder questions,
    EventJournal journal, MissedEvents missed, EventHooks hooks, PeerMessages messages, PendingCommands commands,
    AgentReports reports, Publication publication, NodeDrills drills, PeerArchiveServer archives, RoleLog roles,
    IncidentWatch incidents, ManagedServices managed) : IEffectSink
{
    public void Run(IReadOnlyList<RunOperation> operations) => services.Operations.Run(operations);

    public void Append(ClusterEvent happened)
    {
        // A just-fetched event is already in the journal, but the log and hooks get it only here.
        if (missed.IsNew(happened)) journal.Append(happened);
        reports.Log(happened);
        roles.Observe(happened);
        incidents.Observe(happened);
        hooks.Offer(happened);
        if (happened.Kind == EventKind.PartitionHealed) services.Addresses.NoteHeal();
        publication.Announce();
    }

    public void Answer(AnswerCommand answer) => commands.Answered(answer);

    public void Extend(MonotonicTime until) => authority.Extend(until);

    public void Store(StoreConfiguration adopted)
    {
        var before = store.Current.Current?.Document;
        store.Store(adopted.History);
        if (adopted.History.Current is { } current) WarnAbout(current.Document, before);
        safety.Configure(adopted.Active.Safety);
        services.Configure(adopted.Active);
    }

    public void Store(ClusterIntents intents) => store.Store(intents);

    public void Read(ReadDocument asked) => DocumentReader.Read(asked, inputs.TryPost);

    public void Receive(SideMessageReceived received)
    {
        switch (received.Topic)
        {
            case MissedEvents.Topic:
                missed.Receive(received);
                break;
            case PeerValidationResponder.Topic:
                questions.Receive(received);
                break;
            case ConnectionUpdate.Topic:
                services.Clients.Receive(received);
                break;
            case NodeDrills.Topic:
                drills.Receive(received);
                break;
            case PeerArchiveServer.Topic:
                archives.Receive(received);
                break;
            case IncidentWatch.Topic:
                incidents.Receive(received);
                break;
            case FileSets.Topic:
                managed.Files.Receive(received);
                break;
            case PeerDirectory.Topic:
                managed.Peers.Receive(received);
                break;
            default:
                if (services.Watch.Takes(received) || services.Observations.Takes(received)) break;
                messages.Add(new PeerMessage(received.Topic, received.Text) { Node = received.Peer });
                publication.Announce();
                break;
        }
    }

    public void Guard(ImmutableArray<string> resources) => services.Addresses.Guard(resources);

    public void RememberFullView() => store.RememberFullView();

    public void Probe(RunCheck check) => services.Checks.Run(check);

    public void Fence(FenceNode fence) => safety.Fences.Run(fence);

    public void Ask(QueryArbiter question) => safety.Arbiter.Submit(question);

    public void Apply(ApplyServerIntents wanted) => services.Haproxies.Want(wanted);

    // Away from the loop: this runs resource agents.
    private void WarnAbout(ConfigurationDocument adopted, ConfigurationDocument? before) => _ = Task.Run(async () =>
    {
        warnings.Refresh();
        DocumentReplies.Warn(await documents.FindMissingAsync(adopted, before), reports.OfDocument);
    });
}
