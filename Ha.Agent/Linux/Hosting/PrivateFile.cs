namespace Ha.Agent.Linux.Hosting;

internal static class PrivateFile
{
    public const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    public const UnixFileMode DirectoryMode = Mode | UnixFileMode.UserExecute;

    /// <summary>Creates a file that is never readable by others. Fails if the path exists, even as a link.</summary>
    public static FileStream Create(string path, UnixFileMode mode = Mode) => new(path,
        new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, UnixCreateMode = mode });
}
