namespace Ha.Agent.Linux.Interop;

/// <summary>
/// A file's status, which stays equal until the file is written, replaced or renamed. Unlike the mtime, the ctime
/// cannot be set back.
/// </summary>
/// <param name="Mode">Kind and permissions.</param>
/// <param name="Number">The inode number.</param>
/// <param name="Written">The mtime, in Unix nanoseconds.</param>
/// <param name="Changed">The ctime, in Unix nanoseconds.</param>
internal readonly record struct FileStatus(
    int Mode, long Device, long Number, long Length, long Written, long Changed)
{
    private const int Kind = 0xF000, RegularFile = 0x8000, Directory = 0x4000, Link = 0xA000;
    private const int MaxLinks = 40;

    public uint Owner { get; init; }

    public uint Group { get; init; }

    /// <summary>Whether it is a regular file: opening a pipe would wait for its other end.</summary>
    public bool IsFile => (Mode & Kind) == RegularFile;

    public bool IsDirectory => (Mode & Kind) == Directory;

    /// <summary>Whether it is a symbolic link: only when links were not followed.</summary>
    public bool IsLink => (Mode & Kind) == Link;

    /// <summary>Null if the path is missing or inaccessible.</summary>
    public static FileStatus? Of(string path, bool follow = true) => Libc.StatusOf(path, follow);

    /// <summary>
    /// The latest ctime of the file and of any link on its path, in Unix nanoseconds; 0 if it is missing.
    /// </summary>
    public static long LastChange(string path)
    {
        if (Of(path) is not { } end) return 0;
        return Math.Max(end.Changed,
            WalkPath(path).Where(static step => step.Status.IsLink).Max(static step => (long?)step.Status.Changed)
            ?? 0);
    }

    /// <summary>Each directory, link and link target from the root to the file. Stops at a missing component.</summary>
    public static IEnumerable<(string Path, FileStatus Status)> WalkPath(string path)
    {
        if (Of("/") is { } root) yield return ("/", root);
        var links = 0;
        var way = "/";
        var rest = new Stack<string>(path.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse());
        while (rest.TryPop(out var name))
        {
            if (name == ".") continue;
            var next = name == ".." ? Path.GetDirectoryName(way) ?? "/" : Path.Join(way, name);
            if (Of(next, follow: false) is not { } status) yield break;
            if (name != "..") yield return (next, status);
            if (status.IsLink && links++ < MaxLinks && new FileInfo(next).LinkTarget is { } target)
            {
                foreach (var part in target.Split('/', StringSplitOptions.RemoveEmptyEntries).Reverse())
                    rest.Push(part);
                if (target.StartsWith('/')) way = "/";
                continue;
            }

            way = next;
        }
    }
}
