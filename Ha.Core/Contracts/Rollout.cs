namespace Ha.Core.Contracts;

/// <summary>The validation and installation of one change on all online nodes.</summary>
public sealed record Rollout
{
    /// <summary>The id, by which any member reports it.</summary>
    public required string Id { get; init; }

    /// <summary>The name of the file set.</summary>
    public required string Set { get; init; }

    /// <summary>Its progress or outcome.</summary>
    public required RolloutState State { get; init; }

    /// <summary>The set's version after a successful rollout.</summary>
    public long? Version { get; init; }

    /// <summary>Whether anything is different after it; null while it runs, and if that is not known.</summary>
    public bool? Changed { get; init; }

    /// <summary>The steps, in order.</summary>
    public ImmutableArray<RolloutStep> Steps { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>What a change of a service or access list risks. Only the response to that change has it.</summary>
    public ImmutableArray<string>? Warnings { get; init; }

    /// <summary>Why it failed.</summary>
    public ImmutableArray<FileError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The progress or outcome of a rollout.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RolloutState>))]
public enum RolloutState
{
    /// <summary>It is queued or in progress.</summary>
    Running = 0,

    /// <summary>The change is committed and live on all online nodes, or it changed nothing.</summary>
    Succeeded = 1,

    /// <summary>It failed before any node was changed, or its rehearsal on a standby did.</summary>
    Rejected = 2,

    /// <summary>It failed, and the nodes restored the previous version.</summary>
    RolledBack = 3,
}

/// <summary>One step of a rollout on one node.</summary>
public sealed record RolloutStep
{
    /// <summary>The node's name.</summary>
    public required string Node { get; init; }

    /// <summary>What the node does.</summary>
    public required RolloutAction Action { get; init; }

    /// <summary>The step's progress.</summary>
    public required StepState State { get; init; }
}

/// <summary>What a node does in a step of a rollout.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<RolloutAction>))]
public enum RolloutAction
{
    /// <summary>It fetches the files and validates them without installing them.</summary>
    Validate = 0,

    /// <summary>It installs the files, reloads the service and verifies it.</summary>
    Apply = 1,

    /// <summary>It returns to the previous version.</summary>
    Restore = 2,
}

/// <summary>An error that a node found in a file set.</summary>
public sealed record FileError
{
    /// <summary>The node's name.</summary>
    public required string Node { get; init; }

    /// <summary>The file, if it is known.</summary>
    public string? Path { get; init; }

    /// <summary>The line in that file, counted from 1, if it is known.</summary>
    public int? Line { get; init; }

    /// <summary>The cause, and the remedy if there is one.</summary>
    public required string Message { get; init; }

    /// <summary>True if the change is valid, but makes a site worse. Forcing it skips that comparison.</summary>
    public bool? IsRegression { get; init; }
}

/// <summary>Why a request for files, services or certificates was rejected without a rollout.</summary>
public sealed record ChangeRejection
{
    /// <summary>The kind of cause.</summary>
    public required ChangeRejectionKind Kind { get; init; }

    /// <summary>The cause and the remedy.</summary>
    public required string Detail { get; init; }

    /// <summary>The invalid fields, with JSON pointers into the submitted object.</summary>
    public ImmutableArray<ProblemError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>True if the change has taken effect, but could not be saved.</summary>
    public bool? IsActive { get; init; }

    /// <summary>The risks, for <see cref="ChangeRejectionKind.Unconfirmed"/>.</summary>
    public RiskReview? Review { get; init; }

    /// <summary>The rejection of a change whose risks are not confirmed.</summary>
    public static ChangeRejection Of(RiskReview review) =>
        new() { Kind = ChangeRejectionKind.Unconfirmed, Detail = RiskReview.Unconfirmed, Review = review };
}

/// <summary>The kinds of <see cref="ChangeRejection"/>.</summary>
[JsonConverter(typeof(CamelCaseEnumConverter<ChangeRejectionKind>))]
public enum ChangeRejectionKind
{
    /// <summary>The request is malformed or a value is invalid.</summary>
    Invalid = 0,

    /// <summary>The set, file, version, rollout, service or certificate does not exist.</summary>
    NotFound = 1,

    /// <summary>The file is write-only, or the change needs the permission <c>configure</c>.</summary>
    Forbidden = 2,

    /// <summary>A size limit is exceeded.</summary>
    TooLarge = 3,

    /// <summary>The object changed after the caller read it.</summary>
    Outdated = 4,

    /// <summary>The state forbids it: the name is taken, the object is in use, or a file has drifted.</summary>
    Conflict = 5,

    /// <summary>The cluster cannot make changes at the moment; a retry may succeed.</summary>
    Unavailable = 6,

    /// <summary>The change has risks that are not confirmed.</summary>
    Unconfirmed = 7,
}
