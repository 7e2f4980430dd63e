namespace Ha.Core.Contracts;

/// <summary>A request about load-balanced services on the control socket.</summary>
public sealed record ServiceRequest
{
    /// <summary>What is requested.</summary>
    public required ServiceAction Action { get; init; }

    /// <summary>The service or access list to remove.</summary>
    public string? Id { get; init; }

    /// <summary>For add and put. A listen address that is no virtual IP yet becomes one.</summary>
    public ServiceDefinition? Service { get; init; }

    /// <summary>
    /// For add: orders a certificate for the host names. An empty email address stands for the cluster's account.
    /// </summary>
    public AcmeSettings? Acme { get; init; }

    /// <summary>The access list to add or put.</summary>
    public AccessList? AccessList { get; init; }

    /// <summary>Whether to respond with a <see cref="ServicePreview"/> and change nothing.</summary>
    public bool Preview { get; init; }

    /// <summary>Whether the caller lacks the permission <c>configure</c>.</summary>
    public bool Restricted { get; init; }

    /// <summary>The limit of the caller, for <see cref="ControlMethod.LimitedServices"/>.</summary>
    public ServiceLimit? Limit { get; init; }

    /// <summary>Whether a preview shows the values that are not known to be safe.</summary>
    public bool WithSecrets { get; init; }

    /// <summary>The <see cref="ServiceStatus.Tag"/> that the service must still have.</summary>
    public string? ExpectedTag { get; init; }

    /// <summary>The service that has the expected tag. With it, changes of other settings are no conflict.</summary>
    public ServiceDefinition? Basis { get; init; }

    /// <summary>The reason that the history records.</summary>
    public string? Reason { get; init; }

    /// <summary>For testUrl.</summary>
    public UrlTest? Test { get; init; }

    /// <summary>For changeAddress.</summary>
    public AddressChange? Address { get; init; }

    /// <summary>Whether it concerns access lists.</summary>
    public bool IsOfList() => Action is >= ServiceAction.ListAccess and <= ServiceAction.RemoveAccess;
}

/// <summary>What a <see cref="ServiceRequest"/> asks for. A change responds with its rollout.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ServiceAction>))]
public enum ServiceAction
{
    /// <summary>All services.</summary>
    List = 0,

    /// <summary>Creates a service.</summary>
    Add = 1,

    /// <summary>Creates or replaces a service.</summary>
    Put = 2,

    /// <summary>Removes a service.</summary>
    Remove = 3,

    /// <summary>All access lists.</summary>
    ListAccess = 5,

    /// <summary>Creates an access list.</summary>
    AddAccess = 6,

    /// <summary>Creates or replaces an access list.</summary>
    PutAccess = 7,

    /// <summary>Removes an access list that is not in use.</summary>
    RemoveAccess = 8,

    /// <summary>The routes of a URL.</summary>
    TestUrl = 9,

    /// <summary>Gives all services of a virtual IP another one.</summary>
    ChangeAddress = 10,
}

/// <summary>Gives all services of a virtual IP another one, in one change.</summary>
public sealed record AddressChange
{
    /// <summary>The virtual IP on which the services listen.</summary>
    public required string From { get; init; }

    /// <summary>The new address. If it is no virtual IP yet, it becomes one.</summary>
    public required string To { get; init; }

    /// <summary>Whether the services stop listening on the old address. By default they listen on both.</summary>
    public bool CloseOld { get; init; }
}

/// <summary>A service with the names under which HAProxy reports it.</summary>
public sealed record ServiceStatus
{
    /// <summary>The definition.</summary>
    public required ServiceDefinition Service { get; init; }

    /// <summary>A value that changes with the definition.</summary>
    public required string Tag { get; init; }

    /// <summary>The id of its HAProxy resource.</summary>
    public required string Resource { get; init; }

    /// <summary>The name of its backend.</summary>
    public required string Backend { get; init; }

    /// <summary>The names of its frontends.</summary>
    public ImmutableArray<string> Frontends { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The names of its servers, in their order.</summary>
    public ImmutableArray<string> ServerNames { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Its state; null until the configuration with the service is in use.</summary>
    public ServiceHealth? Health { get; init; }

    /// <summary>What needs attention, such as a certificate that clients must reject.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>An access list with its users.</summary>
public sealed record AccessListStatus
{
    /// <summary>The definition.</summary>
    public required AccessList List { get; init; }

    /// <summary>A value that changes with the definition.</summary>
    public required string Tag { get; init; }

    /// <summary>The ids of the services that use it.</summary>
    public ImmutableArray<string> Services { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The effect that a change of a service would have.</summary>
public sealed record ServicePreview
{
    /// <summary>The generated HAProxy file.</summary>
    public required string Path { get; init; }

    /// <summary>The sections of that file that concern the service.</summary>
    public required string Generated { get; init; }

    /// <summary>The differences from the current file.</summary>
    public ImmutableArray<ComparedLine> Lines { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The submitted service as it would be stored, with its secrets masked.</summary>
    public ServiceDefinition? Service { get; init; }

    /// <summary>The virtual IPs that the change would create.</summary>
    public ImmutableArray<string> NewVirtualIps { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Who would gain access to what, and what would no longer be served.</summary>
    public ImmutableArray<ChangeRisk> Risks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The version of the configuration with which <see cref="Risks"/> compares the change.</summary>
    public string? BaseVersion { get; init; }

    /// <summary>Further effects, such as a restart of HAProxy.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The servers after one health check from the responding node; empty if there is no check.</summary>
    public ImmutableArray<HaproxyServer> Servers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>What the nodes reject.</summary>
    public ImmutableArray<FileError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The starting point for a common kind of service.</summary>
public sealed record ServiceTemplate
{
    /// <summary>The name: <c>web</c>, <c>kubernetes</c>, <c>database</c>, <c>tcp</c> or <c>grpc</c>.</summary>
    public required string Name { get; init; }

    /// <summary>The name for people.</summary>
    public required string Title { get; init; }

    /// <summary>What it sets.</summary>
    public required string Description { get; init; }

    /// <summary>The usual port.</summary>
    public int? Port { get; init; }

    /// <summary>The settings, without addresses and servers.</summary>
    public required ServiceDefinition Service { get; init; }
}
