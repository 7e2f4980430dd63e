using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Node.Media;

/// <summary>
/// A serial lock file as Heartbeat, modem and terminal programs use it: <c>/var/lock/LCK..ttyS0</c>, with the PID
/// padded to ten characters.
/// </summary>
internal sealed class SerialLock : IDisposable
{
    private const string Folder = "/var/lock";
    private const int Tries = 3;

    private readonly string? path;

    private SerialLock(string? path) => this.path = path;

    /// <exception cref="MediumException">Another process uses the line.</exception>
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
                // Another process won the race.
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // Without a lock directory no program can lock the line, and heartbeats matter more.
                return new SerialLock(null);
            }
        }

        throw new MediumException($"the line is in use: another process keeps recreating {file}");
    }

    public void Dispose()
    {
        // The next user detects the stale lock.
        if (path is not null) FileErrors.Ignore(() => File.Delete(path));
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
