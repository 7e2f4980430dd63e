using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Linux.Interop;

/// <summary>Mounts that only the calling thread and its child processes see. They end with the thread.</summary>
internal static partial class MountNamespace
{
    private const string Library = "libc.so.6";
    private const int NewNamespace = 0x20000, PathOnly = 0x200000, CloseOnExec = 0x80000;
    private const uint Bind = 0x1000, Recursive = 0x4000, Private = 0x40000;

    /// <summary>Gives the calling thread its own mounts for good; false without the privilege.</summary>
    public static bool TryEnter() =>
        unshare(NewNamespace) == 0 && mount(null, "/", null, Recursive | Private, null) == 0;

    /// <summary>Covers a directory with one in memory that has the same entries, except the omitted paths.</summary>
    public static void Shadow(string directory, Func<string, bool> isOmitted)
    {
        var descriptor = open(directory, PathOnly | CloseOnExec);
        Check(descriptor, directory);
        using var covered = new SafeFileHandle(descriptor, ownsHandle: true);
        var entries = Directory.GetFileSystemEntries(directory);
        Check(mount("tmpfs", directory, "tmpfs", 0, "mode=755"), directory);
        foreach (var path in entries.Where(path => !isOmitted(path)))
        {
            var source = $"/proc/self/fd/{descriptor}/{Path.GetFileName(path)}";
            if (FileStatus.Of(source, follow: false) is not { } status) continue;
            if (status.IsLink)
            {
                File.CreateSymbolicLink(path, new FileInfo(source).LinkTarget!);
                continue;
            }

            if (status.IsDirectory) Directory.CreateDirectory(path);
            else File.WriteAllBytes(path, []);
            Check(mount(source, path, null, Bind | Recursive, null), path);
        }
    }

    private static void Check(int result, string path)
    {
        if (result < 0)
            throw new IOException($"cannot stage {path} for validation: {Errno.Text(Marshal.GetLastPInvokeError())}");
    }

    [LibraryImport(Library)]
    private static partial int unshare(int flags);

    [LibraryImport(Library, SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int open(string path, int flags);

    [LibraryImport(Library, SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int mount(string? source, string target, string? type, nuint flags, string? data);
}
