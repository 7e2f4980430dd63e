namespace Ha.Core.Contracts;

/// <summary>One version of the cluster configuration.</summary>
public sealed record ConfigurationView
{
    /// <summary>The version, <c>epoch.update</c>.</summary>
    public required string Version { get; init; }

    /// <summary>The SHA-256 hash of the content, in lower-case hexadecimal.</summary>
    public required string Hash { get; init; }

    /// <summary>The user who created this version.</summary>
    public required string Actor { get; init; }

    /// <summary>When this version was created, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The user's reason; may be empty.</summary>
    public required string Reason { get; init; }

    /// <summary>The content, as UTF-8 JSON; null in lists.</summary>
    public ReadOnlyMemory<byte>? Document { get; init; }

    /// <summary>True while the responding node has not written this version to its disk; otherwise null.</summary>
    public bool? IsUnsaved { get; init; }

    /// <summary>In lists, who has changed what, in one line; null for the oldest version.</summary>
    public string? Summary { get; init; }

    /// <summary>In lists, a line for each changed object or setting, without secrets; at most 20.</summary>
    public ImmutableArray<string> Details { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>In lists, the services that it has added, changed or removed; null if there are none.</summary>
    public ImmutableArray<string>? Services { get; init; }
}

/// <summary>Two versions of one object, from nodes that changed the configuration while out of contact.</summary>
/// <param name="Name">The object, such as <c>services/shop</c>. An object with three versions is listed twice.</param>
/// <param name="InUse">The node whose version is in use.</param>
/// <param name="Node">The node whose version is not in use.</param>
/// <param name="Differences">The first 20; the old value is in use. Pointers give each item the index 0.</param>
public sealed record ObjectConflict(
    string Name, string InUse, string Node, ImmutableArray<ConfigurationDifference> Differences)
{
    /// <summary>The limit of <see cref="Differences"/>.</summary>
    public const int MaxDifferences = 20;

    /// <summary>The limit of a list of conflicts.</summary>
    public const int MaxListed = 100;
}

/// <summary>An operator's decision of conflicts.</summary>
/// <param name="Node">The node whose versions are kept.</param>
/// <param name="Name">The only object to decide; null decides all in which the node has a version.</param>
public sealed record ConflictChoice(string Node, string? Name = null);

/// <summary>One difference between two versions.</summary>
/// <param name="Pointer">A JSON pointer into the newer version or, for a removal, the older one.</param>
/// <param name="Old">The old JSON value, truncated and with secrets masked; null if it was added.</param>
/// <param name="New">The new JSON value, truncated and with secrets masked; null if it was removed.</param>
public sealed record ConfigurationDifference(string Pointer, string? Old, string? New);
