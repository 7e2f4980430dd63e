namespace Ha.Core.Contracts;

/// <summary>A change of the files that each node has for itself.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<SettingsChangeKind>))]
public enum SettingsChangeKind
{
    /// <summary>Gives the cluster another name.</summary>
    Rename = 0,

    /// <summary>Sets the heartbeat timers.</summary>
    Timers = 1,

    /// <summary>Replaces the cluster key.</summary>
    RenewKey = 2,

    /// <summary>Adds a node, and waits for its host to join.</summary>
    AddNode = 3,

    /// <summary>Lets another host take the place of a node.</summary>
    ReplaceNode = 4,

    /// <summary>Removes a node, and stops it if it runs.</summary>
    RemoveNode = 5,
}

/// <summary>The heartbeat timers of ha.cf.</summary>
/// <param name="KeepaliveMs">The interval between heartbeats.</param>
/// <param name="DeadtimeMs">The silence after which a node is unreachable.</param>
/// <param name="InitdeadMs">The time that a starting node waits for the others.</param>
public sealed record HeartbeatTimers(int KeepaliveMs, int DeadtimeMs, int InitdeadMs);

/// <summary>Requests a change of the cluster's name, timers, key or nodes.</summary>
public sealed record SettingsChangeRequest
{
    /// <summary>What changes.</summary>
    public required SettingsChangeKind Kind { get; init; }

    /// <summary>For rename, the cluster's new name.</summary>
    public string? Name { get; init; }

    /// <summary>For timers, all three values.</summary>
    public HeartbeatTimers? Timers { get; init; }

    /// <summary>The host name of the node to add, replace or remove.</summary>
    public string? Node { get; init; }

    /// <summary>The new host's IP address in each network between the nodes.</summary>
    public ImmutableArray<string> Addresses { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>What a change of the settings would do.</summary>
/// <param name="Title">The change in a few words.</param>
/// <param name="Steps">Its steps, in order; empty if the settings are active already.</param>
/// <param name="Warnings">Its risks.</param>
public sealed record SettingsPreview(string Title, ImmutableArray<string> Steps, ImmutableArray<string> Warnings);

/// <summary>The progress of a change that the nodes apply one after the other.</summary>
public sealed record SettingsChange
{
    /// <summary>Unique in the cluster.</summary>
    public required string Id { get; init; }

    /// <summary>The node that coordinates it.</summary>
    public required string Node { get; init; }

    /// <summary>The change in a few words.</summary>
    public required string Title { get; init; }

    /// <summary>The user who requested it.</summary>
    public required string Actor { get; init; }

    /// <summary>When it was requested, UTC.</summary>
    public required DateTimeOffset RequestedAt { get; init; }

    /// <summary>It stays running while a failed change is undone.</summary>
    public required CommandState State { get; init; }

    /// <summary>After a failure, its cause and the state of the nodes.</summary>
    public string? Detail { get; init; }

    /// <summary>The steps that have ended, and the running one.</summary>
    public ImmutableArray<CommandStep> Steps { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The risks of the change.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>While it waits for a new host, the command to run there. It is a secret.</summary>
    public string? JoinCommand { get; init; }
}

/// <summary>The scheduled backups that one node keeps.</summary>
/// <param name="Path">Their directory.</param>
/// <param name="Count">The number of archives.</param>
/// <param name="Bytes">Their total size.</param>
/// <param name="NewestAt">When the newest was written; null without one.</param>
/// <param name="Failure">Why the last attempt failed; null if it did not.</param>
public sealed record StoredBackups(
    string Path, int Count, long Bytes, DateTimeOffset? NewestAt = null, string? Failure = null)
{
    /// <summary>The number of archives that a node keeps by default.</summary>
    public const int DefaultRetention = 7;

    /// <summary>The option backupInterval; null if no backups are scheduled.</summary>
    public int? IntervalSeconds { get; init; }

    /// <summary>Whether a command copies each backup elsewhere.</summary>
    public bool IsCopied { get; init; }

    /// <summary>When the last backup that the present command has copied was written; null without one.</summary>
    public DateTimeOffset? CopiedAt { get; init; }

    /// <summary>Whether that command has put the backup on a disk of the same node.</summary>
    public bool IsCopyLocal { get; init; }

    /// <summary>Whether the first attempt with the present settings has not ended yet.</summary>
    public bool IsPending { get; init; }
}

/// <summary>The settings with which one agent runs.</summary>
/// <param name="Node">The node.</param>
/// <param name="Cluster">Its name for the cluster.</param>
/// <param name="Timers">Its timers.</param>
/// <param name="Members">The nodes of its ha.cf.</param>
/// <param name="Backups">Its scheduled backups.</param>
public sealed record NodeSettings(
    string Node, string Cluster, HeartbeatTimers Timers, ImmutableArray<string> Members, StoredBackups Backups)
{
    /// <summary>Only in the response to <see cref="SettingsRequest.Inspect"/>.</summary>
    public NodeInspection? Inspection { get; init; }
}

/// <summary>The settings of all nodes.</summary>
/// <param name="Nodes">The nodes that have responded.</param>
/// <param name="MissingNodes">The others: unreachable or restarting.</param>
/// <param name="Changes">The last change that each node has coordinated; running ones first, then the newest.</param>
public sealed record ClusterSettings(
    ImmutableArray<NodeSettings> Nodes, ImmutableArray<string> MissingNodes, ImmutableArray<SettingsChange> Changes);

/// <summary>A request about the settings on the control socket. An empty one reads them.</summary>
/// <param name="Change">The change to begin.</param>
/// <param name="Preview">Whether to describe that change instead.</param>
/// <param name="Cancel">The id of a change that is to stop waiting for its new host.</param>
public sealed record SettingsRequest(SettingsChangeRequest? Change = null, bool Preview = false, string? Cancel = null)
{
    /// <summary>True if each node also measures its limits and tries its peers' ports.</summary>
    public bool? Inspect { get; init; }
}
