namespace Ha.Core.Contracts;

/// <summary>A page of a REST list.</summary>
/// <typeparam name="T">What is listed.</typeparam>
/// <param name="Items">The items, in the order that the list documents.</param>
/// <param name="NextLink">Relative URL of the next page; null on the last one.</param>
public sealed record Page<T>(ImmutableArray<T> Items, string? NextLink);

/// <summary>Body of <c>PUT /api/v1/nodes/{name}/mode</c>.</summary>
public sealed record ModeChange
{
    /// <summary>The requested mode.</summary>
    public required NodeMode Mode { get; init; }

    /// <summary>When standby ends automatically, UTC. Default: no end time.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Proceed even if a service moves to a node where its configuration differs. Default: false.</summary>
    public bool? Force { get; init; }

    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>Body of <c>PUT /api/v1/maintenance</c>.</summary>
public sealed record MaintenanceChange
{
    /// <summary>True suspends starts, stops, monitoring and failover; false resumes them.</summary>
    public required bool Enabled { get; init; }

    /// <summary>When maintenance mode ends automatically. Default: no end time.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The reason, shown in events and in the cluster status. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>
/// Requests a switchover: the body of <c>POST /api/v1/takeovers</c>. With <see cref="Group"/>, that group moves to the
/// node <see cref="To"/>. Otherwise that node takes over a set of groups.
/// </summary>
public sealed record TakeoverRequest
{
    /// <summary>The group to move. Default: the groups that <see cref="Kind"/> selects.</summary>
    public string? Group { get; init; }

    /// <summary>
    /// The target node. Required with <see cref="Group"/>. With <see cref="Kind"/>, the default is the local node.
    /// </summary>
    public string? To { get; init; }

    /// <summary>The node on which the group must be running, or the response is 409. Only with a group.</summary>
    public string? From { get; init; }

    /// <summary>The groups to take over. Only without a group. Default: all.</summary>
    public GroupSet? Kind { get; init; }

    /// <summary>Proceed even if a service moves to a node where its configuration differs. Default: false.</summary>
    public bool? Force { get; init; }

    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>The optional body of <c>POST /api/v1/groups/{id}/cleanup</c>.</summary>
public sealed record CleanupRequest
{
    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>
/// Body of <c>PUT /api/v1/haproxy/servers/{backend}/{server}/state</c>. Omitted fields are unchanged.
/// </summary>
public sealed record ServerStateChange
{
    /// <summary>The requested administrative state. A server without an override is ready.</summary>
    public HaproxyServerAdmin? State { get; init; }

    /// <summary>The requested weight, 0 to 256.</summary>
    public int? Weight { get; init; }

    /// <summary>True restores the weight from haproxy.cfg. Cannot be combined with <see cref="Weight"/>.</summary>
    public bool? ConfiguredWeight { get; init; }

    /// <summary>
    /// True drains or disables the server, or gives it the weight 0, even if no other server of its backend is up.
    /// Default: that is rejected with 409.
    /// </summary>
    public bool? Force { get; init; }

    /// <summary>
    /// True makes the change a step of a deployment. With the state drain, clients with a cookie move too, and the
    /// operation succeeds when the server is disabled and has no connections, so that it is safe to restart. With
    /// ready, it succeeds when the server is healthy. Both include the server in the other paths of its service.
    /// </summary>
    public bool? Graceful { get; init; }

    /// <summary>With <see cref="Graceful"/>, true includes the server in all other services.</summary>
    public bool? AllServices { get; init; }

    /// <summary>Has no effect: every change is guarded unless it is forced.</summary>
    public bool? Guarded { get; init; }

    /// <summary>When the override ends automatically, UTC. Default: no end time.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The id of the builtin:haproxy resource. Required if there are several.</summary>
    public string? Resource { get; init; }

    /// <summary>The reason, shown in events. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }
}

/// <summary>Body of <c>POST /api/v1/configuration/rollback</c>.</summary>
public sealed record RollBackRequest
{
    /// <summary>The version to roll back to, as epoch.update.</summary>
    public required string Version { get; init; }

    /// <summary>The reason, stored with the new version. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }

    /// <summary>Proceed even if all running groups would stop. Default: false.</summary>
    public bool? Force { get; init; }
}

/// <summary>Body of <c>POST /api/v1/configuration/conflicts/resolve</c>.</summary>
public sealed record ResolveRequest
{
    /// <summary>The node whose version is kept.</summary>
    public required string Node { get; init; }

    /// <summary>The object to decide, such as services/shop. Default: all in which the node has a version.</summary>
    public string? Name { get; init; }

    /// <summary>The reason, stored with the new version. Optional; at most 512 characters.</summary>
    public string? Reason { get; init; }

    /// <summary>Proceed even if a resource agent rejects a parameter or running groups would stop. Default: false.
    /// </summary>
    public bool? Force { get; init; }
}

/// <summary>A virtual IP and the nodes that hold it.</summary>
public sealed record VipStatus
{
    /// <summary>The address without prefix.</summary>
    public required string Address { get; init; }

    /// <summary>Prefix length in bits.</summary>
    public required int PrefixLength { get; init; }

    /// <summary>The group that contains the virtual IP.</summary>
    public required string Group { get; init; }

    /// <summary>The resource id.</summary>
    public required string Resource { get; init; }

    /// <summary>The nodes on which the address is configured. Several nodes indicate a conflict.</summary>
    public required ImmutableArray<string> Holders { get; init; }

    /// <summary>The interface; null if it is selected from the routing table.</summary>
    public string? Interface { get; init; }

    /// <summary>The address label; null if none.</summary>
    public string? Label { get; init; }

    /// <summary>When the group's state or location last changed, UTC.</summary>
    public required DateTimeOffset Since { get; init; }
}

/// <summary>The body of every error response (RFC 9457, <c>application/problem+json</c>).</summary>
public sealed record Problem
{
    /// <summary>The stable URI of this problem type's help text, for example <c>/problems/unknown-node</c>.</summary>
    public required string Type { get; init; }

    /// <summary>A short summary of the problem type; the same for every occurrence.</summary>
    public required string Title { get; init; }

    /// <summary>HTTP status.</summary>
    public required int Status { get; init; }

    /// <summary>The last segment of <see cref="Type"/>. Clients should test this field, not the texts.</summary>
    public required string Code { get; init; }

    /// <summary>The cause of this occurrence and its remedy.</summary>
    public required string Detail { get; init; }

    /// <summary>The request path.</summary>
    public required string Instance { get; init; }

    /// <summary>Identifies the request in the log of the responding node.</summary>
    public required string TraceId { get; init; }

    /// <summary>Whether the same request may succeed later without any change.</summary>
    public required bool Retryable { get; init; }

    /// <summary>The invalid parts of the request; empty if the request is well-formed.</summary>
    public required ImmutableArray<ProblemError> Errors { get; init; }

    /// <summary>The failed rollout, for the codes <c>rollout-rejected</c> and <c>rolled-back</c>.</summary>
    public Rollout? Rollout { get; init; }

    /// <summary>Who would gain access to what, for the code <c>confirmation-needed</c>.</summary>
    public ImmutableArray<ChangeRisk>? Risks { get; init; }

    /// <summary>The version of the configuration with which <see cref="Risks"/> compares the change.</summary>
    public string? BaseVersion { get; init; }
}

/// <summary>One invalid part of a request.</summary>
/// <param name="Pointer">A JSON pointer into the body, <c>?name</c> for a query parameter, or a header name.</param>
/// <param name="Detail">The error and the accepted values.</param>
public sealed record ProblemError(string Pointer, string Detail)
{
    /// <summary>The line in an appliance document, counted from 1.</summary>
    public int? Line { get; init; }
}

/// <summary>
/// The hub pushes this every second, so that a client can distinguish an idle cluster from a failed source.
/// </summary>
/// <param name="AgentConnected">False if this node's agent is not running, so the state is stale.</param>
/// <param name="StateAgeMs">Milliseconds since the state was last confirmed; null if there is no state yet.</param>
/// <param name="Agent">The agent's last liveness report; null if there was none.</param>
public sealed record LiveSign(bool AgentConnected, long? StateAgeMs, AliveSign? Agent)
{
    /// <summary>True if the client has a limit, so that it gets only its own services, and no events.</summary>
    public bool? IsLimited { get; init; }
}
