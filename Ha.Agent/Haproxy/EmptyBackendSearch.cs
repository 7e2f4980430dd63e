namespace Ha.Agent.Haproxy;

/// <summary>Finds the backends without an available server, whose clients get 503.</summary>
internal sealed class EmptyBackendSearch
{
    private const long HadClients = -1;

    // The session count when each backend became empty. Further sessions are clients that got an error.
    private Dictionary<(string Resource, string Backend), long> foundWith = [];

    public IEnumerable<EmptyBackend> In(IEnumerable<HaproxyStatus> haproxies)
    {
        var before = foundWith;
        foundWith = [];
        return [.. haproxies.SelectMany(haproxy => In(haproxy, before))];
    }

    private List<EmptyBackend> In(
        HaproxyStatus haproxy, Dictionary<(string Resource, string Backend), long> before)
    {
        var empty = new List<EmptyBackend>();
        var isOneLeft = haproxy.Backends.Any(static other => other is { IsUp: true, Servers.IsEmpty: false });
        foreach (var backend in haproxy.Backends.Where(
            static other => other is { IsUp: false, Servers.IsEmpty: false }))
        {
            var key = (haproxy.Resource, backend.Name);
            var sessions = backend.Traffic.SessionsTotal;
            // A new worker counts from zero, which must not end the finding.
            var first = before.GetValueOrDefault(key, sessions);
            foundWith[key] = sessions > first ? HadClients : sessions;
            // A backend that is disabled on purpose, beside one that serves, gets no clients.
            if (!isOneLeft || sessions > foundWith[key]) empty.Add(new(haproxy.Node, haproxy.Resource, backend.Name));
        }

        return empty;
    }
}
