using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>A change of a file set. It applies to the version that is committed when its turn comes.</summary>
internal sealed record FileChange(string Set, string Author, string Reason, ImmutableArray<FileEdit> Edits)
{
    /// <summary>Creates or redefines the set; null keeps the definition.</summary>
    public FileSetDefinition? Definition { get; init; }

    /// <summary>The paths whose copies on disk may be replaced although they differ from the committed ones.</summary>
    public ImmutableArray<string> Overwrite { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Whether all drifted files are replaced.</summary>
    public bool OverwritesAll { get; init; }

    /// <summary>Whether the change acknowledges a conflict, which is then no longer shown.</summary>
    public bool EndsConflict { get; init; }

    /// <summary>Unmanaged files that the change replaces. The history gets a version with them, for rollback.</summary>
    public ImmutableArray<ManagedFile> Originals { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>As <see cref="HistoryEntry.PartOf"/>.</summary>
    public string? PartOf { get; init; }

    /// <summary>Whether it must make no site worse. What is forced, or only derived, is not tried.</summary>
    public bool IsRehearsed { get; init; }

    /// <summary>What the nodes try for that. The coordinator derives it.</summary>
    public RehearsalPlan? Rehearsal { get; init; }

    /// <summary>
    /// The change that a dry run validates.
    /// </summary>
    public FileChange? Checked { get; init; }

    /// <summary>For a dry run, the blob of a configuration whose services replace the active ones.</summary>
    public string? Configuration { get; init; }
}

/// <summary>The change of one file.</summary>
/// <param name="Path">The absolute path.</param>
/// <param name="File">The new file, whose content is in this node's blob store; null removes it from the set.</param>
/// <param name="ExpectedHash">The hash that the file must still have, or <see cref="Absent"/>; null: any.</param>
internal sealed record FileEdit(string Path, ManagedFile? File, string? ExpectedHash = null)
{
    /// <summary>The expected hash of a file that must not be in the set yet.</summary>
    public const string Absent = "";
}

/// <summary>The rollout that a change has started, or why it has not.</summary>
internal union ChangeResult(Rollout, ChangeRejection)
{
    /// <param name="warnings">What the user should know of a change that has started.</param>
    public readonly ControlReply AddTo(ControlReply reply, ImmutableArray<string> warnings) => this switch
    {
        Rollout rollout when warnings.IsDefaultOrEmpty => reply with { Rollout = rollout },
        Rollout rollout => reply with { Rollout = rollout with { Warnings = warnings } },
        ChangeRejection rejection => reply with { Rejection = rejection },
    };

    /// <exception cref="RejectedException">The change has not started.</exception>
    public readonly Rollout OrThrow() => this switch
    {
        Rollout rollout => rollout,
        ChangeRejection rejection => throw new RejectedException(rejection),
    };
}

/// <summary>All files of <see cref="FileOrigin.Services"/> in a set, or why they cannot be generated.</summary>
internal sealed record Generation(ImmutableArray<GeneratedFile> Files, ImmutableArray<FileError> Errors);

/// <summary>A set before the other side's changes, or those of a configuration, are in use.</summary>
/// <param name="Earlier">The versions of both sides that this node stores, newest first.</param>
/// <param name="Restored">The disputed values that only bring back a file of an earlier version.</param>
/// <param name="Configuration">The merged configuration; null until the members agree on it.</param>
internal sealed record MergingFiles(
    FileSetContent Content, FileValues Values, IEnumerable<FileSetContent> Earlier, IReadOnlySet<FileValue> Restored,
    ConfigurationDocument? Configuration, DateTimeOffset Now);
