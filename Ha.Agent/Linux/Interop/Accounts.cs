using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Interop;

/// <summary>Users and groups by name: system accounts have different ids on different hosts.</summary>
internal static unsafe partial class Accounts
{
    private const string Library = "libc.so.6";
    private const int BufferBytes = 64 * 1024;

    // struct passwd and struct group both begin with name, password and id.
    private const int RecordWords = 8, IdWord = 2, HomeWord = 4;

    private delegate int Lookup(nint* record, byte* buffer, nint* found);

    public static uint OwnUserId { get; } = geteuid();

    /// <summary>The name of a user; its number if it has none.</summary>
    public static string UserName(uint id) => FindUser(id) ?? Text(id);

    public static string DescribeUser(uint id) => FindUser(id) ?? $"uid {id}";

    /// <summary>The name of a group; its number if it has none.</summary>
    public static string GroupName(uint id) =>
        Find((record, buffer, found) => getgrgid_r(id, record, buffer, BufferBytes, found))?.Name ?? Text(id);

    /// <summary>The id for a result of <see cref="UserName"/>; null if this host has no user of that name.</summary>
    public static uint? UserId(string name) =>
        Find((record, buffer, found) => getpwnam_r(name, record, buffer, BufferBytes, found))?.Id
            ?? Unsigned.Parse<uint>(name);

    /// <summary>The id for a result of <see cref="GroupName"/>; null if this host has no group of that name.</summary>
    public static uint? GroupId(string name) =>
        Find((record, buffer, found) => getgrnam_r(name, record, buffer, BufferBytes, found))?.Id
            ?? Unsigned.Parse<uint>(name);

    /// <summary>A user's id, primary group and home directory; null if this host has no such user.</summary>
    public static (uint Id, uint Group, string Home)? FindLogin(string name)
    {
        var record = stackalloc nint[RecordWords];
        var buffer = stackalloc byte[BufferBytes];
        var ids = (uint*)(record + IdWord);
        nint found = 0;
        return getpwnam_r(name, record, buffer, BufferBytes, &found) != 0 || found == 0
            ? null : (ids[0], ids[1], Marshal.PtrToStringUTF8(record[HomeWord])!);
    }

    /// <summary>Sets the owner, the group and then the mode of a path.</summary>
    public static void SetAccess(string path, uint user, uint group, UnixFileMode mode)
    {
        if (chown(path, user, group) != 0)
            throw new IOException($"cannot set the owner of {path}: {Errno.Text(Marshal.GetLastPInvokeError())}");
        File.SetUnixFileMode(path, mode);
    }

    private static string? FindUser(uint id) =>
        Find((record, buffer, found) => getpwuid_r(id, record, buffer, BufferBytes, found))?.Name;

    private static string Text(uint id) => id.ToString(CultureInfo.InvariantCulture);

    private static (string Name, uint Id)? Find(Lookup lookup)
    {
        var record = stackalloc nint[RecordWords];
        var buffer = stackalloc byte[BufferBytes];
        nint found = 0;
        return lookup(record, buffer, &found) != 0 || found == 0 ? null
            : (Marshal.PtrToStringUTF8(record[0])!, *(uint*)(record + IdWord));
    }

    [LibraryImport(Library)]
    private static partial uint geteuid();

    [LibraryImport(Library)]
    private static partial int getpwuid_r(uint id, nint* record, byte* buffer, nuint size, nint* found);

    [LibraryImport(Library)]
    private static partial int getgrgid_r(uint id, nint* record, byte* buffer, nuint size, nint* found);

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int getpwnam_r(string name, nint* record, byte* buffer, nuint size, nint* found);

    [LibraryImport(Library, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int getgrnam_r(string name, nint* record, byte* buffer, nuint size, nint* found);

    [LibraryImport(Library, SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int chown(string path, uint owner, uint group);
}
