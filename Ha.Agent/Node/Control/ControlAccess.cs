using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Control;

/// <summary>The kernel's credentials for the peer of a control connection.</summary>
/// <param name="Gid">Primary group id.</param>
/// <param name="Name">User name, or the number when it has none.</param>
internal sealed record ControlPeer(uint Uid, uint Gid, string Name);

/// <summary>
/// Restricts the control socket to root, the agent's user and the group <see cref="GroupName"/>. It repeats the file
/// mode's rule, in case the mode has been changed.
/// </summary>
/// <param name="groupId">Id of the group <see cref="GroupName"/>; null when there is none on this machine.</param>
internal sealed partial class ControlAccess(uint ownUid, uint? groupId)
{
    public const string GroupName = "ha";

    private const string Library = "libc.so.6";
    private const int SolSocket = 1;
    private const int SoPeerCred = 17;
    private const int SoPeerGroups = 59;
    private const UnixFileMode OwnerAndGroup = UnixFileMode.UserRead | UnixFileMode.UserWrite
        | UnixFileMode.UserExecute | UnixFileMode.GroupRead | UnixFileMode.GroupExecute;

    public static ControlAccess OfThisMachine() => new(Accounts.OwnUserId, Accounts.GroupId(GroupName));

    public static ControlPeer PeerOf(Socket connection)
    {
        // struct ucred: pid, uid, gid.
        Span<byte> credentials = stackalloc byte[12];
        connection.GetRawSocketOption(SolSocket, SoPeerCred, credentials);
        var uid = MemoryMarshal.Read<uint>(credentials[4..]);
        return new ControlPeer(uid, MemoryMarshal.Read<uint>(credentials[8..]), Accounts.DescribeUser(uid));
    }

    public bool Allows(Socket connection, ControlPeer peer) =>
        peer.Uid == 0 || peer.Uid == ownUid ||
        (groupId is { } group && (peer.Gid == group || SupplementaryGroups(connection).Contains(group)));

    /// <summary>Gives a file or directory to the group, when there is one, with the mode that fits.</summary>
    public void Protect(string path, UnixFileMode withGroup, UnixFileMode withoutGroup)
    {
        // An unprivileged agent cannot change owners, so only its user has access.
        if (groupId is { } group && ownUid == 0)
        {
            if (chown(path, 0, group) != 0)
            {
                var error = Marshal.GetLastPInvokeError();
                throw new IOException($"cannot change the group of {path} to {GroupName}: {Errno.Text(error)}");
            }

            File.SetUnixFileMode(path, withGroup);
            return;
        }

        File.SetUnixFileMode(path, withoutGroup);
    }

    /// <summary>An existing directory keeps its owner and mode, because it may have been named by mistake.</summary>
    public void CreateDirectory(string directory)
    {
        if (Directory.Exists(directory)) return;
        Directory.CreateDirectory(directory);
        Protect(directory, OwnerAndGroup, OwnerAndGroup);
    }

    private static uint[] SupplementaryGroups(Socket connection)
    {
        // NGROUPS_MAX is 65,536.
        var buffer = new byte[65_536 * sizeof(uint)];
        var length = connection.GetRawSocketOption(SolSocket, SoPeerGroups, buffer);
        return MemoryMarshal.Cast<byte, uint>(buffer.AsSpan(0, length)).ToArray();
    }

    [LibraryImport(Library, SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int chown(string path, uint owner, uint group);
}
