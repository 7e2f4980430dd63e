namespace Ha.Core.Contracts;

/// <summary>A request about managed files on the control socket.</summary>
public sealed record FileRequest
{
    /// <summary>What is requested.</summary>
    public required FileAction Action { get; init; }

    /// <summary>The set; null: the one whose directories contain the path, or the only one.</summary>
    public string? Set { get; init; }

    /// <summary>The absolute path of a file; for add, also of a directory.</summary>
    public string? Path { get; init; }

    /// <summary>The new content, for put and validate.</summary>
    public byte[]? Content { get; init; }

    /// <summary>The hash that the file must still have, for put.</summary>
    public string? ExpectedHash { get; init; }

    /// <summary>For put: whether a new file is readable only by its owner.</summary>
    public bool? IsPrivate { get; init; }

    /// <summary>For add: creates or redefines the set of a service other than HAProxy.</summary>
    public FileSetDefinition? Definition { get; init; }

    /// <summary>The version to get, to roll back to, or to compare from.</summary>
    public long? Version { get; init; }

    /// <summary>The version to compare with; null: the committed one.</summary>
    public long? ToVersion { get; init; }

    /// <summary>The node whose disk is read, for add, adopt and diff; for add and adopt by default this one.</summary>
    public string? Node { get; init; }

    /// <summary>The rollout to report.</summary>
    public string? RolloutId { get; init; }

    /// <summary>The reason that the history records.</summary>
    public string? Reason { get; init; }
}

/// <summary>What a <see cref="FileRequest"/> asks for. A change responds at once with its rollout.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<FileAction>))]
public enum FileAction
{
    /// <summary>All sets.</summary>
    List = 0,

    /// <summary>One file with its content, unless it is secret.</summary>
    Get = 1,

    /// <summary>The retained versions, newest first.</summary>
    History = 2,

    /// <summary>The differences between two versions, by default the last change; with a node, its drift.</summary>
    Diff = 3,

    /// <summary>The progress of a rollout.</summary>
    Rollout = 4,

    /// <summary>The errors and the differences of new content on this node, without a change.</summary>
    Validate = 5,

    /// <summary>Manages files that exist on disk; HAProxy's main file brings all that it loads.</summary>
    Add = 6,

    /// <summary>Creates or replaces a file.</summary>
    Put = 7,

    /// <summary>Stops managing a file, or without a path all files of users. They stay on disk.</summary>
    Remove = 8,

    /// <summary>Creates a version with the users' files of an earlier one, by default the previous one.</summary>
    Rollback = 9,

    /// <summary>Creates a version with a node's drifted file, or without a path all of them.</summary>
    Adopt = 10,

    /// <summary>Replaces a drifted file, or without a path all of them, with the committed content.</summary>
    Overwrite = 11,
}

/// <summary>The response to a <see cref="FileRequest"/> that changes nothing.</summary>
public sealed record FileReply
{
    /// <summary>For list.</summary>
    public ImmutableArray<FileSet> Sets { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For get.</summary>
    public ManagedFile? File { get; init; }

    /// <summary>For get.</summary>
    public byte[]? Content { get; init; }

    /// <summary>For history.</summary>
    public ImmutableArray<FileSetVersion> History { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For diff and validate.</summary>
    public ImmutableArray<FileDifference> Differences { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For validate.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>For validate.</summary>
    public ImmutableArray<FileError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The REST body to add files, roll back, adopt or overwrite.</summary>
public sealed record FileChangeRequest
{
    /// <summary>The set; null: the one whose directories contain the path, or the only one.</summary>
    public string? Set { get; init; }

    /// <summary>The absolute path of a file; for add, also of a directory.</summary>
    public string? Path { get; init; }

    /// <summary>For add: creates or redefines the set of a service other than HAProxy.</summary>
    public FileSetDefinition? Definition { get; init; }

    /// <summary>The version to roll back to; null: the previous one.</summary>
    public long? Version { get; init; }

    /// <summary>The node whose disk is read, for add and adopt; null: the responding one.</summary>
    public string? Node { get; init; }

    /// <summary>The reason that the history records.</summary>
    public string? Reason { get; init; }
}

/// <summary>The result of validating new content on one node, without a change.</summary>
public sealed record FileValidation
{
    /// <summary>The errors; empty if the content is valid.</summary>
    public ImmutableArray<FileError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>What clients would notice, such as a port that closes.</summary>
    public ImmutableArray<string> Warnings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The differences from the committed version.</summary>
    public ImmutableArray<FileDifference> Differences { get; init => field = value.IsDefault ? [] : value; } = [];
}
