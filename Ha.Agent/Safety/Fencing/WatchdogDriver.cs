using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Safety.Fencing;

/// <summary>The ioctl requests of <c>linux/watchdog.h</c> that the agent uses.</summary>
internal enum WatchdogRequest : uint
{
    /// <summary>Reads <c>struct watchdog_info</c>.</summary>
    GetSupport = 0x80285700,

    SetTimeout = 0xC0045706,

    GetTimeout = 0x80045707,

    /// <summary>Sets how many seconds before the timeout the driver raises an interrupt; 0: never.</summary>
    SetPretimeout = 0xC0045708,

    GetPretimeout = 0x80045709,
}

/// <summary>The kernel's watchdog interface; tests have a fake.</summary>
internal interface IWatchdogDriver
{
    /// <summary>Sends an ioctl request to an open device.</summary>
    /// <returns>False when the driver rejects it.</returns>
    bool Control(int descriptor, WatchdogRequest request, Span<byte> argument);

    /// <summary>Whether the kernel never stops the watchdog at a path (<c>nowayout</c>).</summary>
    bool HasNoWayOut(string path);
}

internal sealed unsafe class WatchdogDriver : IWatchdogDriver
{
    public bool Control(int descriptor, WatchdogRequest request, Span<byte> argument)
    {
        fixed (byte* pointer = argument) return Libc.Control(descriptor, (uint)request, pointer) == 0;
    }

    public bool HasNoWayOut(string path)
    {
        var name = Path.GetFileName(File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path);
        // /dev/watchdog is the first device under its old name.
        var folder = $"/sys/class/watchdog/{(name == "watchdog" ? "watchdog0" : name)}";
        try
        {
            return File.Exists($"{folder}/nowayout") && File.ReadAllText($"{folder}/nowayout").Trim() == "1";
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
