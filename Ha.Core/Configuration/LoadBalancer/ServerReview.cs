namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Finds changes that conflict with the overrides, the health or the choice of the servers.</summary>
public sealed class ServerReview(ImmutableArray<ServiceDefinition> before, ImmutableArray<ServiceDefinition> after,
    IEnumerable<ServerIntent> overrides, IEnumerable<DownServer> down)
{
    private readonly HashSet<(string, string)> disabled = [.. overrides
        .Where(static intent => intent.State is not null || intent.Weight == 0)
        .Select(static intent => (intent.Backend, intent.Server))];

    private readonly HashSet<(string, string)> reweighted = [.. overrides
        .Where(static intent => intent.Weight is not null).Select(static intent => (intent.Backend, intent.Server))];

    private readonly HashSet<(string, string)> failed = [.. down.Select(static one => (one.Backend, one.Server))];

    /// <param name="service">After the change.</param>
    public IEnumerable<string> Of(ServiceDefinition service)
    {
        var earlier = PredecessorOf(service);
        var (old, next) = (earlier is null ? [] : ServersOf(earlier), ServersOf(service));
        foreach (var (backend, server) in
            next.Select(static one => one.Key).Except(old.Select(static one => one.Key)).Where(disabled.Contains))
        {
            yield return $"Server {server} gets no clients, because an earlier override still applies. End it with "
                + $"`ha-agent haproxy ready {backend}/{server}`, or restore its weight.";
        }

        foreach (var idle in old.Where(IsDisabled))
        {
            if (next.Find(one => one.Server.Address == idle.Server.Address && !IsDisabled(one)
                && !old.Exists(known => known.Key == one.Key)) is not { } added) continue;
            yield return $"Server {idle.Server.Address} is out of service, but gets clients under its new name or "
                + $"path. Give it the weight 0, or run `ha-agent haproxy maint {added.Backend}/{added.Key.Server}`.";
        }

        foreach (var changed in next.Where(one => reweighted.Contains(one.Key)
            && old.Exists(known => known.Key == one.Key && known.Server.Weight != one.Server.Weight)))
        {
            yield return $"The new weight of {changed.Key.Server} has no effect while an override sets another. "
                + $"End it with `ha-agent haproxy weight {changed.Backend}/{changed.Key.Server} configured`.";
        }

        if (service.Maintenance != true && next.GroupBy(static one => one.Backend)
            .Any(left => !left.Any(Serves) && old.Exists(one => one.Backend == left.Key && Serves(one))))
        {
            yield return $"The remaining servers of {service.Id} are down, drained or have the weight 0, so clients "
                + "will get errors. Enable or add a server.";
        }

        if (earlier is not null && ServiceRenderer.UsesOneServer(earlier) && old.Count > 1
            && (earlier.Id, earlier.Mode) != (service.Id, service.Mode))
        {
            yield return $"With a new name or mode, {service.Id} starts with its first healthy server, while open "
                + "connections can stay on another. List the server in use first, or clients may write to both.";
        }

        bool Serves(Entry one) => !IsDisabled(one) && !(failed.Contains(one.Key) && old.Contains(one));
    }

    private static List<Entry> ServersOf(ServiceDefinition service) => [.. ServiceBackend.Of(service)
        .SelectMany(static backend => backend.Settings.Servers.Select(server => new Entry(backend.Name, server)))];

    /// <summary>The service that had the same clients before, also under another id.</summary>
    public ServiceDefinition? PredecessorOf(ServiceDefinition service) =>
        before.FirstOrDefault(known => known.Id == service.Id) ?? before.FirstOrDefault(known =>
            known.Listen.Intersect(service.Listen).Any() && known.Hosts.SequenceEqual(service.Hosts)
            && !after.Any(kept => kept.Id == known.Id));

    private bool IsDisabled(Entry entry) => entry.Server.Weight == 0 || disabled.Contains(entry.Key);

    private sealed record Entry(string Backend, ServiceServer Server)
    {
        public (string Backend, string Server) Key { get; } = (Backend, ProxyNames.Server(Server));
    }
}
