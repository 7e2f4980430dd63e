namespace Ha.Agent.Interop;

/// <summary>
/// What the kernel says of a file or directory. It stays equal as long as nobody writes, replaces or renames it: the
/// time of its last change cannot be set back, as that of the last writing can.
/// </summary>
/// <param name="Mode">Kind and permissions.</param>
/// <param name="Device">File system that it is on.</param>
/// <param name="Number">Its number there (inode).</param>
/// <param name="Length">Length in bytes.</param>
/// <param name="Written">When its content was last written, in nanoseconds since 1970.</param>
/// <param name="Changed">When anything of it was last changed, likewise.</param>
internal readonly record struct FileStatus(
    int Mode, long Device, long Number, long Length, long Written, long Changed)
{
    private const int Kind = 0xF000, RegularFile = 0x8000, Directory = 0x4000, Link = 0xA000;
    private const int MaxLinks = 40;

    /// <summary>User id of its owner.</summary>
    public uint Owner { get; init; }

    /// <summary>Id of its group.</summary>
    public uint Group { get; init; }

    /// <summary>Whether it is a regular file: opening a pipe would wait for its other end.</summary>
    public bool IsFile => (Mode & Kind) == RegularFile;

    /// <summary>Whether it is a directory.</summary>
    public bool IsDirectory => (Mode & Kind) == Directory;

    /// <summary>Whether it is a symbolic link: only when links were not followed.</summary>
    public bool IsLink => (Mode & Kind) == Link;

    /// <summary>Asks for it; null when there is nothing, or nobody may look.</summary>
    /// <param name="path">Its path.</param>
    /// <param name="follow">Whether what a link leads to is meant, not the link.</param>
    public static FileStatus? Of(string path, bool follow = true) => Libc.StatusOf(path, follow);

    /// <summary>
    /// When what a path leads to last became what it is: when the file was changed or any link on the way was set anew.
    /// In nanoseconds since 1970; 0 when there is nothing.
    /// </summary>
    public static long LastChange(string path)
    {
        if (Of(path) is not { } end) return 0;
        return Math.Max(end.Changed,
            Way(path).Where(static step => step.Status.IsLink).Max(static step => (long?)step.Status.Changed) ?? 0);
    }

    /// <summary>
    /// All that a path leads through, from the root on: each folder and link, where links lead, and at last what is
    /// meant. Ends early where something is missing.
    /// </summary>
    public static IEnumerable<(string Path, FileStatus Status)> Way(string path)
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
