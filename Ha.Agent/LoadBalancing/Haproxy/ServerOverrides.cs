using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>Applies the server overrides to each new worker, and retries while the worker does not respond.</summary>
internal sealed class ServerOverrides(HaproxyHost host)
{
    private readonly Lock gate = new();
    private readonly ServerIntents servers = new();
    private ImmutableArray<ServerIntent> wanted = [];
    private volatile bool intentsDue;

    public bool AreDue => intentsDue;

    public bool Exist => !wanted.IsEmpty;

    public List<(string Backend, string Server)> Disabled =>
    [
        .. from intent in wanted
           where intent.State == HaproxyServerAdmin.Maintenance
           select (intent.Backend, intent.Server),
    ];

    public bool Affect(string backend, string server) =>
        wanted.Any(intent => (intent.Backend, intent.Server) == (backend, server));

    /// <summary>Sets the server overrides, which are applied again after each start and reload.</summary>
    public void Want(ImmutableArray<ServerIntent> intents)
    {
        lock (gate)
        {
            wanted = intents;
            intentsDue = true;
        }

        host.Wake();
    }

    public void Apply(HaproxySettings now, bool isNew)
    {
        ImmutableArray<Message>? response;
        lock (servers)
        {
            lock (gate)
            {
                intentsDue = false;
                servers.Wanted = wanted;
            }

            if (isNew) servers.Forget();
            servers.ConfiguredWeight = intent => ServerStates.FindWeight(now.Generated, intent.Backend, intent.Server);
            var control = host.Control(now);
            response = servers.Apply(command => control.Query(command));
        }

        if (response is not { } problems)
        {
            // This happens during a reload. The monitor reports it if it lasts.
            lock (gate) intentsDue = true;
            return;
        }

        if (problems.IsEmpty) return;
        host.Post(EventKind.ServerIntentFailed, EventSeverity.Warning,
            HaproxyMessages.HaproxyOverridesRejected(host.Id, host.Node, problems));
    }
}
