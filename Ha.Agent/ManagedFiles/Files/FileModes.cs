using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>The permissions of managed files.</summary>
internal static class FileModes
{
    public const int Private = 0b110_000_000;

    private const int Public = 0b110_100_100, PermissionBits = 0b111_111_111;

    public static int Of(ManagedFile file) =>
        file.Mode is { } octal ? Convert.ToInt32(octal, 8) & PermissionBits : file.IsSecret ? Private : Public;

    public static int Of(FileStatus status) => status.Mode & PermissionBits;

    public static string Text(int mode) => Convert.ToString(mode, 8).PadLeft(4, '0');

    /// <summary>The file without the permissions that a mode lacks.</summary>
    public static ManagedFile NoWiderThan(this ManagedFile file, int mode) =>
        (Of(file) & ~mode) == 0 ? file : file with { Mode = Text(Of(file) & mode) };

    /// <summary>The file without the permissions that the one it replaces lacks.</summary>
    public static ManagedFile NoWiderThan(this ManagedFile file, ManagedFile? replaced) =>
        replaced is null ? file : file.NoWiderThan(Of(replaced));
}
