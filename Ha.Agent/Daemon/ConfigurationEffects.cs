using Ha.Agent.Daemon.Composition;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Logging;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Agent.Resources.Agents;
using Ha.Core.Configuration.Documents;
using Ha.Core.Driver;

namespace Ha.Agent.Daemon;

/// <summary>Parses, stores and activates what the engine has agreed with its peers.</summary>
internal sealed class ConfigurationEffects(ConfigurationStore store, NodeServices services, SafetyDevices safety,
    DocumentCheck documents, DocumentWarnings warnings, AgentReports reports, InputQueue inputs)
{
    public void Execute(ClusterEffect effect)
    {
        switch (effect)
        {
            case ReadDocument request: DocumentReader.Read(request, inputs.TryPost); break;
            case StoreConfiguration adopted: Activate(adopted); break;
            case StoreIntents changed: store.Store(changed.Intents); break;
            case RememberFullView: store.RememberFullView(); break;
            default: throw new UnreachableException($"unknown effect {effect.GetType().Name}");
        }
    }

    private void Activate(StoreConfiguration adopted)
    {
        var before = store.Current.Current?.Document;
        store.Store(adopted.History, adopted.Sides);
        if (adopted.History.Current is { } current) WarnAbout(current.Document, before);
        safety.Configure(adopted.Active.Safety);
        services.Configure(adopted.Active);
    }

    // Away from the loop: this runs resource agents.
    private void WarnAbout(ConfigurationDocument adopted, ConfigurationDocument? before) => _ = Task.Run(async () =>
    {
        warnings.Refresh();
        DocumentReplies.Warn(await documents.FindMissingAsync(adopted, before), reports.OfDocument);
    });
}
