namespace Ha.Agent.Haproxy;

/// <summary>
/// HAProxy runs, answers, and tells clients 503, because a backend has no server left. Only the node where it runs can
/// see that.
/// </summary>
internal sealed class EmptyBackendSearch
{
    // Sessions of each empty backend when it was first found so: more of them are clients who got an error.
    private Dictionary<(string Resource, string Backend), long> foundWith = [];

    /// <summary>Finds them in what the HAProxies of this node say.</summary>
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
        var isOneLeft = haproxy.Backends.Any(static one => one is { IsUp: true, Servers.IsEmpty: false });
        foreach (var backend in haproxy.Backends.Where(static one => one is { IsUp: false, Servers.IsEmpty: false }))
        {
            var key = (haproxy.Resource, backend.Name);
            var sessions = backend.Traffic.SessionsTotal;
            // A worker that was started anew counts from zero.
            foundWith[key] = Math.Min(before.GetValueOrDefault(key, sessions), sessions);
            // One that is switched off on purpose, beside another that serves, gets no clients.
            if (!isOneLeft || sessions > foundWith[key]) empty.Add(new(haproxy.Node, haproxy.Resource, backend.Name));
        }

        return empty;
    }
}
