namespace Ha.Agent.Linux.Interop;

/// <summary>
/// A user who could replace a file that this agent trusts: they own the file, a parent directory or a link on its
/// path, or one of these is writable by others.
/// </summary>
/// <param name="Why">The problem, as a sentence without a full stop.</param>
/// <param name="Command">The command that fixes it.</param>
internal sealed record ForeignWriter(string At, string Why, string Command)
{
    /// <summary>Whether the cause is the mode rather than the owner.</summary>
    public bool IsByMode { get; init; }

    /// <summary>Whether every local user can write it.</summary>
    public bool IsAnybody { get; init; }

    private const int GroupWrites = 0b010_000, OthersWrite = 0b010, Sticky = 0x200;

    /// <summary>The first one along a path; null if only root and the agent's user can replace the file.</summary>
    public static ForeignWriter? On(string path) =>
        FileStatus.WalkPath(path).Select(static step => Of(step.Path, step.Status))
            .FirstOrDefault(static writer => writer is not null);

    /// <summary>Checks one path component, without its parents.</summary>
    public static ForeignWriter? Of(string path, FileStatus status)
    {
        if (status.Owner != 0 && status.Owner != Accounts.OwnUserId)
        {
            return new(path, $"{path} is owned by {Accounts.DescribeUser(status.Owner)}, not root",
                $"chown {(status.IsLink ? "-h " : "")}root {path}");
        }

        // In a sticky directory such as /tmp, users cannot move each other's files. A link's mode is meaningless.
        if (status.IsLink || (status.IsDirectory && (status.Mode & Sticky) != 0)) return null;
        return (status.Mode & OthersWrite) == 0 && ((status.Mode & GroupWrites) == 0 || status.Group == 0) ? null
            : new(path, $"{path} is writable by other users", $"chmod go-w {path}")
            {
                IsByMode = true, IsAnybody = (status.Mode & OthersWrite) != 0,
            };
    }
}
