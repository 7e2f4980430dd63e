using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>The user and group of a file. .NET has no API for them.</summary>
internal readonly partial record struct FileOwner(uint User, uint Group)
{
    private const int AtCurrentDirectory = -100; // AT_FDCWD
    private const uint WantUserAndGroup = 0x8 | 0x10; // STATX_UID | STATX_GID

    public static FileOwner Of(string path) => StatX(AtCurrentDirectory, path, 0, WantUserAndGroup, out var facts) == 0
        ? new(facts.User, facts.Group) : throw Failure($"Cannot read the owner of {path}");

    /// <summary>Gives a directory to this owner. A symbolic link is not followed.</summary>
    public void Take(string path)
    {
        if (ChangeOwner(path, User, Group) != 0) throw Failure($"Cannot change the owner of {path}");
    }

    /// <summary>Gives an open file to this owner.</summary>
    public void Take(FileStream file)
    {
        if (ChangeOwner(file.SafeFileHandle, User, Group) != 0)
            throw Failure($"Cannot change the owner of {file.Name}");
    }

    private static IOException Failure(string what) => new($"{what}: {Marshal.GetLastPInvokeErrorMessage()}.");

    [LibraryImport("libc", EntryPoint = "statx", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int StatX(int directory, string path, int flags, uint mask, out Facts facts);

    [LibraryImport("libc", EntryPoint = "lchown", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ChangeOwner(string path, uint user, uint group);

    [LibraryImport("libc", EntryPoint = "fchown", SetLastError = true)]
    private static partial int ChangeOwner(SafeFileHandle file, uint user, uint group);

    // struct statx, linux/stat.h: the same layout on every architecture.
    [StructLayout(LayoutKind.Explicit, Size = 256)]
    private struct Facts
    {
        [FieldOffset(20)] public uint User;
        [FieldOffset(24)] public uint Group;
    }
}
