using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>
/// The boundary to this node's disk and services. All members are thread-safe and may block, so the heartbeat thread
/// must not call them. Failures are returned, not thrown.
/// </summary>
internal interface ILocalFiles
{
    /// <summary>Checks what <see cref="Apply"/> would leave on disk, without touching the live files.</summary>
    ImmutableArray<FileError> Validate(FileSetContent? previous, FileSetContent proposed);

    /// <summary>The regressions that show without an installation, such as a server that does not work.</summary>
    ImmutableArray<FileError> Foresee(FileSetDefinition definition, RehearsalPlan plan);

    /// <summary>
    /// Installs a version, reloads the service if it runs here and needs it, and verifies the service. Idempotent.
    /// A drifted file is replaced only if it differs between the versions, or if <paramref name="previous"/> lacks it.
    /// Generated files that <paramref name="target"/> lacks are deleted; files of users stay on disk.
    /// </summary>
    /// <param name="plan">What must not be worse afterwards.</param>
    ImmutableArray<FileError> Apply(FileSetContent? previous, FileSetContent target, RehearsalPlan? plan = null);

    /// <summary>
    /// Undoes <c>Apply(previous, failed)</c>, whether it succeeded, failed or never began, also after a restart.
    /// Files that it created are deleted, and unmanaged or drifted files that it overwrote return. Idempotent.
    /// </summary>
    ImmutableArray<FileError> Restore(FileSetContent failed, FileSetContent? previous);

    /// <summary>
    /// Ends a rollout or a catch-up here, whatever its outcome: the last <see cref="Apply"/> is final, and the nodes
    /// resume comparing what their HAProxies have loaded.
    /// </summary>
    void Complete(FileSetContent installed);

    /// <summary>Undoes installations that a crash interrupted. Call it before any resource starts.</summary>
    ImmutableArray<FileError> Recover();

    /// <summary>The files that are damaged on disk, as opposed to edited.</summary>
    ImmutableArray<ManagedFile> FindDamage(FileSetContent installed, bool isStart = false);

    /// <summary>Writes some files of the installed version again.</summary>
    /// <param name="reloads">Whether a running service loads them.</param>
    ImmutableArray<FileError> Rewrite(FileSetContent files, bool reloads);

    /// <summary>The paths whose content on disk differs. Only files whose status changed are read.</summary>
    ImmutableArray<string> FindDrift(FileSetContent installed);

    /// <summary>Why a user's definition of a set is invalid; null if it is valid.</summary>
    ChangeRejection? CheckDefinition(FileSetDefinition definition);

    /// <summary>Why a user may not manage this path in the set; null if they may.</summary>
    ChangeRejection? CheckPath(FileSetDefinition definition, string path);

    /// <summary>Stores a file, or the files of a directory, as blobs.</summary>
    /// <param name="path">The absolute path.</param>
    /// <param name="withLoaded">Whether HAProxy's main file brings all files that HAProxy loads.</param>
    ImportResult Import(FileSetDefinition definition, string path, bool withLoaded = true);

    /// <summary>An empty set for each <c>builtin:haproxy</c> resource, in the order of the configuration.</summary>
    ImmutableArray<FileSetContent> ImplicitSets();

    /// <summary>The files that the set's HAProxy loads here and that can be added.</summary>
    ImmutableArray<string> Unmanaged(FileSetContent content);

    /// <summary>Where an HAProxy's generated files are; null for other resources, or while it is unknown.</summary>
    GeneratedLayout? LayoutOf(string resource);

    /// <summary>Whether this node serves the service's clients, and is therefore changed last.</summary>
    bool IsActive(FileSetDefinition definition);
}

/// <summary>The files that were read from disk, sorted by path, or why none were.</summary>
internal sealed record ImportResult(ImmutableArray<ManagedFile> Files, ChangeRejection? Rejection = null);
