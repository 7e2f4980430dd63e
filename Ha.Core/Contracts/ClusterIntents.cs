namespace Ha.Core.Contracts;

/// <summary>
/// The state that operators have requested in addition to the configuration. The highest version on any member applies.
/// Every node stores it on disk.
/// </summary>
public sealed record ClusterIntents
{
    // A file that an earlier release has stored may have no such member.
    private static readonly ImmutableSortedDictionary<string, ImmutableArray<ServerIntent>> NoServers =
        ImmutableSortedDictionary.Create<string, ImmutableArray<ServerIntent>>(StringComparer.Ordinal);

    /// <summary>No intents.</summary>
    public static readonly ClusterIntents None = new();

    /// <summary>Increases with each change.</summary>
    public long Version { get; init; }

    /// <summary>Nodes in standby.</summary>
    public ImmutableSortedSet<string> Standby
    {
        get;
        init => field = value ?? ImmutableSortedSet.Create<string>(StringComparer.Ordinal);
    } = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    /// <summary>When each standby ends automatically. A node without an entry stays in standby.</summary>
    public ImmutableSortedDictionary<string, DateTimeOffset> StandbyUntil
    {
        get;
        init => field = value ?? ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);
    } = ImmutableSortedDictionary.Create<string, DateTimeOffset>(StringComparer.Ordinal);

    /// <summary>Groups an operator put on a node, overriding failback and stickiness.</summary>
    public ImmutableSortedDictionary<string, string> Pins
    {
        get;
        init => field = value ?? ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
    } = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Groups whose failures are cleared, each with the version of the request.</summary>
    public ImmutableSortedDictionary<string, long> Cleanups
    {
        get;
        init => field = value ?? ImmutableSortedDictionary.Create<string, long>(StringComparer.Ordinal);
    } = ImmutableSortedDictionary.Create<string, long>(StringComparer.Ordinal);

    /// <summary>Whether maintenance mode is on: no resource is started, stopped or monitored.</summary>
    public bool Maintenance { get; init; }

    /// <summary>When maintenance mode ends automatically; null if it has no end time.</summary>
    public DateTimeOffset? MaintenanceUntil { get; init; }

    /// <summary>The server overrides of each HAProxy resource that has any, sorted by backend and server.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<ServerIntent>> Servers
    {
        get;
        init => field = value ?? NoServers;
    } = NoServers;

    /// <summary>The server overrides of one HAProxy resource.</summary>
    public ImmutableArray<ServerIntent> ServersOf(string resource) =>
        Servers.TryGetValue(resource, out var known) && !known.IsDefault ? known : [];

    /// <summary>Whether both have the same content and version.</summary>
    public bool SameAs(ClusterIntents other) => Version == other.Version && Maintenance == other.Maintenance
        && MaintenanceUntil == other.MaintenanceUntil && StandbyUntil.SequenceEqual(other.StandbyUntil)
        && Standby.SetEquals(other.Standby) && Pins.SequenceEqual(other.Pins) && Cleanups.SequenceEqual(other.Cleanups)
        && Servers.Count == other.Servers.Count
        && Servers.Keys.All(one => ServersOf(one).SequenceEqual(other.ServersOf(one)));
}
