namespace Ha.Core.Contracts;

/// <summary>A permission of a token. Permissions are independent, except that every token has read.</summary>
public enum Right
{
    /// <summary>Read everything except users, the audit log and webhooks.</summary>
    Read = 0,

    /// <summary>Switchover, standby, maintenance mode, services and HAProxy servers.</summary>
    Operate = 1,

    /// <summary>Fence nodes, and confirm that a node is off.</summary>
    Fence = 2,

    /// <summary>Change the configuration, files, certificates and webhooks; equivalent to root on every node.</summary>
    Configure = 3,

    /// <summary>Manage users, tokens and permissions, and read the audit log.</summary>
    Administer = 4,
}

/// <summary>The authenticated user of a request.</summary>
/// <param name="Name">The name that appears in events and in the audit log.</param>
/// <param name="Rights">The token's permissions.</param>
public sealed record Caller(string Name, ImmutableArray<Right> Rights)
{
    /// <summary>True for the API token once an administrator exists: it no longer signs in to the dashboard.</summary>
    public bool? IsRestOnly { get; init; }

    /// <summary>The services to which it is limited; null without a limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>The networks that the API and the dashboard admit, besides private ones and their own subnets.</summary>
/// <param name="Networks">Those that were named with <c>ha-agent network add</c>, and the nodes' addresses.</param>
public sealed record AdmittedNetworks(ImmutableArray<string> Networks);

/// <summary>A dashboard session that its user has ended.</summary>
/// <param name="Session">Id of the session.</param>
public sealed record SignOut(string Session);

/// <summary>The settings of a named API token: the body of POST and PUT.</summary>
public sealed record PersonSettings
{
    /// <summary>A unique name of 1 to 64 ASCII letters, digits, spaces and <c>.@_-</c>.</summary>
    public required string Name { get; init; }

    /// <summary>Permissions in addition to read. You can grant only those that you have. Default: none.</summary>
    public ImmutableArray<Right>? Rights { get; init; }

    /// <summary>When the token expires. Default: never. It can be set only when the token is created.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Limits it to some services. Default: unchanged, or no limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>A named API token.</summary>
public sealed record Person
{
    /// <summary>The id.</summary>
    public required string Id { get; init; }

    /// <summary>The name that appears in events and in the audit log.</summary>
    public required string Name { get; init; }

    /// <summary>The token's permissions.</summary>
    public required ImmutableArray<Right> Rights { get; init; }

    /// <summary>When the current token was issued, UTC.</summary>
    public required DateTimeOffset TokenSince { get; init; }

    /// <summary>When the current token expires, UTC; null if it never does.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The token. It appears only in the response that issues it, and cannot be read later.</summary>
    public string? Token { get; init; }

    /// <summary>The services to which it is limited; null without a limit.</summary>
    public ServiceLimit? Limit { get; init; }
}

/// <summary>An audit log entry: an accepted or rejected request.</summary>
public sealed record AuditEntry
{
    /// <summary>The sequence number on the responding node, in the order in which it stored the entries.</summary>
    public required long Id { get; init; }

    /// <summary>The entry's identity, which is the same on every node. Version 0.1.0 omits it.</summary>
    public string? Uid { get; init; }

    /// <summary>The node that received the request. Version 0.1.0 omits it and lists only its own entries.</summary>
    public string? Node { get; init; }

    /// <summary>The time of the request, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The name of the user or token.</summary>
    public required string Actor { get; init; }

    /// <summary>The source address of the request.</summary>
    public required string From { get; init; }

    /// <summary>The browser's address as reported by the dashboard; null for a direct request.</summary>
    public string? For { get; init; }

    /// <summary>A description of the requested action.</summary>
    public required string What { get; init; }

    /// <summary>The object of the request; null in entries of version 0.1.0.</summary>
    public AuditTarget? Target { get; init; }

    /// <summary>
    /// The changes; null if there are none. For a command they are the requested ones, and its operation has the
    /// outcome. A request that is denied before its body is read has none.
    /// </summary>
    public ImmutableArray<AuditChange>? Changes { get; init; }

    /// <summary>The user's reason; null if none was given.</summary>
    public string? Reason { get; init; }

    /// <summary>Method and path of the request.</summary>
    public required string Request { get; init; }

    /// <summary>The HTTP status of the response: 2xx if accepted, 403 if denied.</summary>
    public required int Status { get; init; }
}

/// <summary>The object of an audited request.</summary>
/// <param name="Kind">
/// <c>user</c>, <c>receiver</c>, <c>configuration</c>, <c>server</c>, <c>resource</c>, <c>group</c>, <c>node</c>,
/// <c>setting</c>, <c>service</c>, <c>certificate</c>, <c>file</c>, <c>files</c> (a file set) or <c>cluster</c>.
/// More kinds may be added.
/// </param>
/// <param name="Name">
/// The name at the time of the request: for a receiver its host, for the configuration the version that was changed,
/// for a server <c>backend/server</c>. Null if it is unknown.
/// </param>
/// <param name="Id">The id of a user or receiver; a server's resource or a file's set if the request names it.</param>
public sealed record AuditTarget(string Kind, string? Name = null, string? Id = null)
{
    /// <summary>The kind and the name, for people.</summary>
    public string Describe() => $"{Kind} {Name ?? Id}".TrimEnd();
}

/// <summary>One changed property of an audited request's target.</summary>
/// <param name="Name">The property, or a JSON pointer into the cluster configuration.</param>
/// <param name="Old">The previous value; null if there was none or it is unknown.</param>
/// <param name="New">
/// The new value; null if the target was deleted. Values that may be secret are never recorded: this is then
/// <c>added</c>, <c>changed</c> or <c>removed</c>.
/// </param>
public sealed record AuditChange(string Name, string? Old = null, string? New = null)
{
    /// <summary>The property and its values, for people.</summary>
    public string Describe() => Old is null ? $"{Name}: {New}" : New is null ? $"{Name}: was {Old}"
        : $"{Name}: {Old} -> {New}";
}
