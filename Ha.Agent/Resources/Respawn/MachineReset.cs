using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Resources.Respawn;

/// <summary>Resets the machine without stopping or flushing anything. In a container, ends the container.</summary>
internal static class MachineReset
{
    private const int Restart = 0x01234567;

    /// <summary>Returns only on failure.</summary>
    /// <returns>The error.</returns>
    public static string Now()
    {
        _ = Libc.Reboot(Restart);
        return Errno.Text(Marshal.GetLastPInvokeError());
    }
}
