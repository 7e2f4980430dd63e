using Ha.Agent.Linux.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Allows one agent per directory, with two locks that the kernel releases when the process ends. One is a file that
/// names its holder. The other covers a directory that is unusable or mounted over: a privileged port on a loopback
/// address derived from the path.
/// </summary>
internal sealed class AgentLock : IDisposable
{
    private const string FileName = "agent.lock";

    /// <summary>Also assigned to ha-cluster for TCP, where it is unused.</summary>
    private const int Port = 694;

    private const int Stream = 1;
    private const int FreeBind = 15;

    // An agent that was killed holds it until the kernel has taken its memory back.
    private static readonly TimeSpan LockTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private readonly SafeFileHandle? file;
    private readonly SafeFileHandle? number;

    private AgentLock(SafeFileHandle? file, SafeFileHandle? number)
    {
        this.file = file;
        this.number = number;
    }

    /// <summary>Why the lock is only partial, for the log.</summary>
    public string? Warning { get; private init; }

    /// <param name="directory">May be unusable.</param>
    /// <param name="sign">Whether to write the PID into the file; never on a disk that may be slow.</param>
    /// <param name="holder">The current holder; null if the lock was acquired.</param>
    public static AgentLock? Take(string directory, bool sign, out string? holder)
    {
        holder = null;
        var opened = LoopCalls.OpenLockFile(Path.Combine(directory, FileName), out var problem);
        var begin = Stopwatch.GetTimestamp();
        SafeFileHandle? taken = null;
        while ((opened is not null && !LoopCalls.TryLock(opened)) || !TryTakeNumber(directory, out taken))
        {
            if (Stopwatch.GetElapsedTime(begin) < LockTimeout)
            {
                Thread.Sleep(Pause);
                continue;
            }

            holder = $"another agent is already using {directory} ({(sign ? Holder(opened) : "see 'lslocks'")}); " +
                "stop it first, or use separate directories (--runtime-dir, --state-dir)";
            opened?.Dispose();
            return null;
        }

        if (sign && opened is not null) problem = Sign(opened, directory);
        return new AgentLock(opened, taken) { Warning = problem };
    }

    public void Dispose()
    {
        file?.Dispose();
        number?.Dispose();
    }

    private static string? Sign(SafeFileHandle file, string directory)
    {
        try
        {
            RandomAccess.SetLength(file, 0);
            RandomAccess.Write(file, Encoding.ASCII.GetBytes($"{Environment.ProcessId}\n"), 0);
            return null;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"cannot write the process ID to {Path.Combine(directory, FileName)}: {refused.Message}";
        }
    }

    private static string Holder(SafeFileHandle? file)
    {
        if (file is null) return "see 'ss -tanp'";
        Span<byte> text = stackalloc byte[16];
        var length = RandomAccess.Read(file, text, 0);
        return $"process {Encoding.ASCII.GetString(text[..length]).Trim()}";
    }

    /// <summary>False if another agent has the port. An unprivileged process relies on the file alone.</summary>
    private static bool TryTakeNumber(string directory, out SafeFileHandle? number)
    {
        number = null;
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(Path.GetFullPath(directory)));
        var address = new IPAddress([127, hash[0], hash[1], hash[2]]);
        var descriptor = Libc.Socket(Libc.InterNetwork, Stream | Libc.SocketCloseOnExec, 0);
        if (descriptor < 0) return true;
        var socket = new SafeFileHandle(descriptor, ownsHandle: true);
        _ = Libc.SetOption(descriptor, Libc.Ip, FreeBind, 1);
        var errno = Libc.Bind(descriptor, RawSocketAddress.Of(address, Port, 0));
        if (errno == Errno.None) number = socket;
        else socket.Dispose();
        return errno != Errno.AddressInUse;
    }
}
