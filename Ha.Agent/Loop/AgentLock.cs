using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using Ha.Agent.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Loop;

/// <summary>
/// One agent per directory: locks that the kernel releases when its process ends, however it ends. A file in the
/// directory, which names the process that holds it, for people; and for a directory in which nothing can be opened, or
/// that something else was mounted over, a number of this machine: an address of the loopback network made of the
/// directory's path, with a port that only root may take.
/// </summary>
internal sealed class AgentLock : IDisposable
{
    private const string FileName = "agent.lock";

    /// <summary>Assigned to ha-cluster for TCP too, where nobody uses it.</summary>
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

    /// <summary>What keeps this lock from being whole, for the log; null when nothing.</summary>
    public string? Warning { get; private init; }

    /// <summary>Takes the lock of a directory.</summary>
    /// <param name="directory">A directory; it need not work.</param>
    /// <param name="sign">Whether the process writes its number into the file:
    /// never on a disk that may be slow.</param>
    /// <param name="holder">Who holds it; null when it was taken.</param>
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

    /// <inheritdoc/>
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

    /// <summary>False when another agent has it. Who may not take such a port has the file only.</summary>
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
