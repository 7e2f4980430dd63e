using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Node.State;

/// <summary>
/// Records that this node has seen all others since boot (wait-for-all). The file contains the boot id in case the
/// runtime directory survives a reboot.
/// </summary>
internal sealed class FullViewFile(string path, string bootId)
{
    private const int MaxBytes = 64;

    public static FullViewFile Of(string runtimeDirectory) => new(Path.Combine(runtimeDirectory, "full-view"),
        Encoding.ASCII.GetString(StateFile.Read("/proc/sys/kernel/random/boot_id", MaxBytes) ?? []).Trim());

    /// <summary>Whether a full view was recorded since boot; false if the file is unreadable.</summary>
    public bool Read()
    {
        try
        {
            return bootId.Length > 0 && StateFile.Read(path, MaxBytes) is { } content
                && Encoding.ASCII.GetString(content).Trim() == bootId;
        }
        catch (StateException)
        {
            return false;
        }
    }

    public void Write()
    {
        if (bootId.Length > 0) StateFile.Replace(path, Encoding.ASCII.GetBytes(bootId + "\n"), PrivateFile.Mode);
    }
}
