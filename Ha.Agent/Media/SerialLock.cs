using Ha.Agent.Interop;

namespace Ha.Agent.Media;

/// <summary>
/// The lock file of a serial line, as Heartbeat, modem and terminal programs keep it: <c>/var/lock/LCK..ttyS0</c> with
/// the number of the process that uses the line, in ten places.
/// </summary>
internal sealed class SerialLock : IDisposable
{
    private const string Folder = "/var/lock";
    private const int Tries = 3;

    private readonly string? path;

    private SerialLock(string? path) => this.path = path;

    /// <summary>Locks a line.</summary>
    /// <param name="device">Its path.</param>
    /// <param name="folder">Where the lock files are.</param>
    /// <exception cref="MediumException">Another process uses it.</exception>
    public static SerialLock Take(string device, string folder = Folder)
    {
        const string devices = "/dev/";
        var name = device.StartsWith(devices, StringComparison.Ordinal)
            ? device[devices.Length..] : device.TrimStart('/');
        var file = Path.Combine(folder, "LCK.." + name.Replace('/', '_'));
        var text = string.Create(CultureInfo.InvariantCulture, $"{Environment.ProcessId,10}\n");
        for (var tried = 0; tried < Tries; tried++)
        {
            if (Holder(file) is { } other)
            {
                throw new MediumException($"the line is in use: {file} is locked by process {other}; stop it, or "
                    + "use a dedicated line for heartbeats");
            }

            try
            {
                File.Delete(file);
                using var stream = new FileStream(file, FileMode.CreateNew, FileAccess.Write);
                stream.Write(System.Text.Encoding.ASCII.GetBytes(text));
                return new SerialLock(file);
            }
            catch (IOException) when (File.Exists(file))
            {
                // Another one was quicker.
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // Without a place for lock files nobody keeps any: heartbeats are worth more.
                return new SerialLock(null);
            }
        }

        throw new MediumException($"the line is in use: another process keeps recreating {file}");
    }

    public void Dispose()
    {
        try
        {
            if (path is not null) File.Delete(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The next one sees that its process is gone.
        }
    }

    /// <summary>The living process, other than this one, that a lock file names; null when there is none.</summary>
    private static int? Holder(string path)
    {
        try
        {
            if (!File.Exists(path) || !int.TryParse(File.ReadAllText(path), out var process)
                || process <= 0 || process == Environment.ProcessId) return null;
            return Libc.Kill(process, 0) == 0 || System.Runtime.InteropServices.Marshal.GetLastPInvokeError()
                != Errno.NoProcess ? process : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
