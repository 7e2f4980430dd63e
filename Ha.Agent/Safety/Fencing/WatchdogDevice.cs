using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Safety.Fencing;

/// <summary>
/// An open watchdog: from the moment it is opened it resets this machine unless it is petted in time, or stopped.
/// </summary>
internal sealed class WatchdogDevice : IDisposable
{
    // struct watchdog_info: options, firmware version, 32 bytes of name.
    private const int InfoBytes = 40;
    private const int NameAt = 8;

    // WDIOF_MAGICCLOSE and WDIOF_ALARMONLY.
    private const uint MagicClose = 0x0100;
    private const uint AlarmOnly = 0x0400;

    // ipmi_watchdog declares no options, but implements the magic close itself.
    private const string Ipmi = "IPMI";

    private static readonly byte[] Petting = [0];
    private static readonly byte[] MagicLetter = "V"u8.ToArray();

    private readonly SafeFileHandle handle;
    private readonly FileStream device;
    private readonly IWatchdogDriver driver;

    private WatchdogDevice(string path, SafeFileHandle handle, IWatchdogDriver driver, string identity)
    {
        Path = path;
        Identity = identity;
        this.handle = handle;
        this.driver = driver;
        device = new FileStream(handle, FileAccess.Write, bufferSize: 0);
    }

    public string Path { get; }

    public string Identity { get; }

    /// <summary>
    /// Whether the watchdog cannot be disarmed (<c>nowayout</c>), so a reset follows when the agent stops.
    /// </summary>
    public bool CannotBeStopped { get; private init; }

    /// <summary>Why it may fail to reset this machine, with the remedy; null when other nodes can count on it.
    /// </summary>
    public Message? Defect => (Options & AlarmOnly) != 0 ? WatchdogMessages.WatchdogOnlyAlarms(Path, Identity)
        : (Options & MagicClose) == 0 && !CannotBeStopped && Identity != Ipmi
            ? WatchdogMessages.WatchdogLacksMagicClose(Path, Identity) : null;

    private uint Options { get; init; }

    /// <summary>Opening the device arms it.</summary>
    /// <exception cref="StateException">The device is unusable. The message names its holder and the
    /// remedy.</exception>
    public static WatchdogDevice Open(string path, IWatchdogDriver driver)
    {
        SafeFileHandle opened;
        try
        {
            opened = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new StateException(Refusal(path, refused), refused);
        }

        Span<byte> info = stackalloc byte[InfoBytes];
        if (driver.Control((int)opened.DangerousGetHandle(), WatchdogRequest.GetSupport, info))
        {
            return new WatchdogDevice(path, opened, driver, Encoding.UTF8.GetString(info[NameAt..]).Split('\0')[0])
            {
                Options = MemoryMarshal.Read<uint>(info), CannotBeStopped = driver.HasNoWayOut(path),
            };
        }

        opened.Dispose();
        throw new StateException($"{path} is not a watchdog device: correct the `watchdog` line in ha.cf (usually "
            + "/dev/watchdog)");
    }

    /// <summary>Disables the pretimeout and sets the timeout.</summary>
    /// <returns>The timeout that the driver runs with, null when it does not say, and its pretimeout.</returns>
    public (TimeSpan? Timeout, TimeSpan Pretimeout) SetTimeout(TimeSpan timeout)
    {
        // First, because hpwdt panics the kernel 9 s before the timeout: one second after each pet with 10 s.
        Exchange(WatchdogRequest.SetPretimeout, 0);
        // A driver may round, and one that cannot be set runs with its own.
        Exchange(WatchdogRequest.SetTimeout, (int)Math.Max(1, Math.Floor(timeout.TotalSeconds)));
        return (Exchange(WatchdogRequest.GetTimeout) is int taken and > 0 ? TimeSpan.FromSeconds(taken) : null,
            TimeSpan.FromSeconds(Math.Max(0, Exchange(WatchdogRequest.GetPretimeout) ?? 0)));
    }

    /// <summary>The machine may run for one more timeout.</summary>
    /// <exception cref="IOException">The driver refuses.</exception>
    public void Pet() => device.Write(Petting);

    /// <summary>Disarms and closes the watchdog, for an intended exit.</summary>
    public void Stop()
    {
        device.Write(MagicLetter);
        Dispose();
    }

    /// <summary>Closes without disarming, so the machine resets unless the device is reopened in time.</summary>
    public void Dispose() => device.Dispose();

    private static string Refusal(string path, Exception refused)
    {
        if (!File.Exists(path))
        {
            // Ubuntu blacklists softdog, and systemd obeys that for /etc/modules.
            return $"{path} does not exist: load the driver of the hardware watchdog, or run `systemctl edit ha-agent` "
                + "and add `ExecStartPre=-modprobe softdog` under [Service] (/etc/modules does not load softdog on "
                + "Ubuntu)";
        }

        if (WatchdogHolder.Find(path) is not { } holder) return $"{path} cannot be opened: {refused.Message}";
        return holder.Process == 1
            ? $"{path} is held by systemd, which feeds it regardless of the cluster's state: set "
                + "`RuntimeWatchdogSec=off` in /etc/systemd/system.conf and run `systemctl daemon-reexec`, or "
                + "configure another device in ha.cf"
            : $"{path} is held by {holder.Name} (PID {holder.Process}), and only one process can open it: stop that "
                + "process, or configure another device in ha.cf";
    }

    // Null when the driver rejects the request.
    private int? Exchange(WatchdogRequest request, int value = 0) =>
        driver.Control((int)handle.DangerousGetHandle(), request, MemoryMarshal.AsBytes(new Span<int>(ref value)))
            ? value : null;
}

/// <summary>A process that has the watchdog open.</summary>
internal sealed record WatchdogHolder(int Process, string Name)
{
    /// <summary>The first process that has a device open, this one aside; null when none is found.</summary>
    public static WatchdogHolder? Find(string path)
    {
        // The first watchdog has two names.
        string[] names = path is "/dev/watchdog" or "/dev/watchdog0" ? ["/dev/watchdog", "/dev/watchdog0"] : [path];
        return ProcessTable.Ids().Where(static process => process != Environment.ProcessId)
            .Select(process => FileErrors.OrDefault(() => ProcessTable.OpenFiles(process).Intersect(names).Any()
                ? new WatchdogHolder(process, File.ReadAllText($"/proc/{process}/comm").Trim()) : null))
            .FirstOrDefault(static holder => holder is not null);
    }
}
