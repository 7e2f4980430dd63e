namespace Ha.Core.Contracts;

/// <summary>Asks another node's agent for one backend server.</summary>
/// <param name="Id">Pairs the response with its request.</param>
/// <param name="Resource">The id of the HAProxy resource.</param>
/// <param name="Backend">The backend's name.</param>
/// <param name="Server">The server's name.</param>
public sealed record ServerStateRequest(string Id, string Resource, string Backend, string Server)
{
    /// <summary>The response of a node with these HAProxies.</summary>
    public ServerStateResponse Respond(IEnumerable<HaproxyStatus> haproxies)
    {
        var servers = haproxies.Where(status => status.Resource == Resource)
            .SelectMany(static status => status.Backends).Where(backend => backend.Name == Backend)
            .SelectMany(static backend => backend.Servers).ToLookup(server => server.Name == Server);
        return new(Id, servers[true].FirstOrDefault(), servers[false].Any(static other =>
            other is { State: HaproxyServerState.Up or HaproxyServerState.Unchecked, Weight: > 0 }));
    }
}

/// <summary>A backend server as one node's HAProxy reports it.</summary>
/// <param name="Id">That of the request.</param>
/// <param name="Server">The server; null if HAProxy does not respond, or lacks it.</param>
/// <param name="HasOthersUp">Whether another server of the backend accepts new clients.</param>
public sealed record ServerStateResponse(string Id, HaproxyServer? Server, bool HasOthersUp);
