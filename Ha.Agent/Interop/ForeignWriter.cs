namespace Ha.Agent.Interop;

/// <summary>
/// A user who could replace a file that this agent trusts: they own the file, a parent directory or a link on its
/// path, or one of these is writable by others.
/// </summary>
/// <param name="At">The file, folder or link.</param>
/// <param name="Why">What is wrong with it, as a sentence without its end.</param>
/// <param name="Command">The command that fixes it.</param>
internal sealed record ForeignWriter(string At, string Why, string Command)
{
    /// <summary>Whether the mode lets others write it, and not its owner.</summary>
    public bool IsByMode { get; init; }

    /// <summary>Whether everybody on this machine can.</summary>
    public bool IsAnybody { get; init; }

    private const int GroupWrites = 0b010_000, OthersWrite = 0b010, Sticky = 0x200;

    /// <summary>The first one on the way to a file; null when only root, and the user that this agent runs as, can.
    /// </summary>
    public static ForeignWriter? On(string path) =>
        FileStatus.Way(path).Select(static step => Of(step.Path, step.Status))
            .FirstOrDefault(static one => one is not null);

    /// <summary>Whether it is somebody else's, or anybody's; folders above do not count.</summary>
    public static ForeignWriter? Of(string path, FileStatus status)
    {
        if (status.Owner != 0 && status.Owner != Accounts.OwnUserId)
        {
            return new(path, $"{path} is owned by {Accounts.DescribeUser(status.Owner)}, not root",
                $"chown {(status.IsLink ? "-h " : "")}root {path}");
        }

        // In a folder like /tmp nobody can move what belongs to others. The mode of a link means nothing.
        if (status.IsLink || (status.IsDirectory && (status.Mode & Sticky) != 0)) return null;
        return (status.Mode & OthersWrite) == 0 && ((status.Mode & GroupWrites) == 0 || status.Group == 0) ? null
            : new(path, $"{path} is writable by other users", $"chmod go-w {path}")
            {
                IsByMode = true, IsAnybody = (status.Mode & OthersWrite) != 0,
            };
    }
}
