using Ha.Hosting;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>Files and directories that only this user may read.</summary>
internal static class OwnerOnly
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static void CreateDirectory(string path) =>
        Directory.CreateDirectory(path, ReadWrite | UnixFileMode.UserExecute);

    /// <summary>Creates an empty file if none exists.</summary>
    public static void CreateFile(string path) => new FileStream(path, new FileStreamOptions
    {
        Mode = FileMode.OpenOrCreate, Access = FileAccess.Write, UnixCreateMode = ReadWrite,
    }).Dispose();

    /// <summary>Removes other users' access, if the file exists.</summary>
    public static void Protect(string path)
    {
        if (File.Exists(path)) File.SetUnixFileMode(path, ReadWrite);
    }

    /// <summary>Replaces a file durably, and creates its directory if necessary.</summary>
    public static void WriteFile(string path, ReadOnlySpan<byte> content) => Write(path, content, owner: null);

    /// <summary>The same, but a file that root writes gets the owner of a service's directory.</summary>
    public static void WriteFileForOwnerOf(string directory, string path, ReadOnlySpan<byte> content) => Write(
        path, content, Environment.IsPrivilegedProcess && Directory.Exists(directory) ? FileOwner.Of(directory) : null);

    private static void Write(string path, ReadOnlySpan<byte> content, FileOwner? owner)
    {
        var parent = Path.GetDirectoryName(path)!;
        if (!Directory.Exists(parent))
        {
            CreateDirectory(parent);
            owner?.Take(parent);
        }

        DurableFile.Replace(path, content, file => owner?.Take(file));
    }
}
