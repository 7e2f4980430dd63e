using System.Buffers.Text;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// One process of an HAProxy, held by a descriptor: its number may be used again, the descriptor means this one.
/// </summary>
internal sealed unsafe class RunningProcess : IDisposable
{
    private const int ReadAtOnce = 16 * 1024;
    private const int MaxExecLength = 1000;
    private const int UserTime = 11, BeginTime = 19;

    private RunningProcess(int id, int descriptor, int parent)
    {
        Id = id;
        Descriptor = descriptor;
        Parent = parent;
    }

    public int Id { get; }

    /// <summary>Process id of its parent when it was found.</summary>
    public int Parent { get; }

    /// <summary>Becomes readable when it ends.</summary>
    public int Descriptor { get; }

    /// <summary>Whether it has ended, collected by its parent or not.</summary>
    public bool HasEnded => EndsWithin(TimeSpan.Zero);

    /// <summary>
    /// Whether it is stopped (SIGSTOP) at this moment. Under strace or a debugger it may be so for an instant: only one
    /// that does not answer either stands still.
    /// </summary>
    public bool IsStopped => Stat(Id) is ["T", ..] && !HasEnded;

    /// <summary>Whether it is a master in a reload: it blocks SIGUSR2 until it has loaded its configuration.</summary>
    public bool IsReloading
    {
        get
        {
            Span<byte> buffer = stackalloc byte[ReadAtOnce];
            var status = buffer[..Math.Max(0, Read($"/proc/{Id}/status", buffer))];
            var label = "SigBlk:\t"u8;
            return status.IndexOf(label) is > 0 and var at
                && Utf8Parser.TryParse(status[(at + label.Length)..], out ulong blocked, out _, 'x')
                && (blocked & (1UL << (Libc.SignalUser2 - 1))) != 0 && !HasEnded;
        }
    }

    /// <summary>Processor time that it has used, in ticks.</summary>
    public long Work => Stat(Id) is { } stat ? WorkOf(stat) : 0;

    /// <summary>
    /// Whether it has a reason to answer late: it works, waits for a processor or for the disk, or is being traced.
    /// </summary>
    /// <param name="before">Its <see cref="Work"/> when it was asked.</param>
    public bool IsBusySince(long before) =>
        Stat(Id) is { } stat && (stat[0] is "R" or "D" or "t" || WorkOf(stat) > before);

    /// <summary>The ids of its children as the kernel lists them; only good for noticing a change.</summary>
    public string Children => ReadText($"/proc/{Id}/task/{Id}/children");

    /// <summary>Empty if the kernel does not list them.</summary>
    public static IEnumerable<int> ChildrenOf(int id) => ReadText($"/proc/{id}/task/{id}/children").Split(' ')
        .Select(static word => Unsigned.Parse<int>(word)).OfType<int>();

    public static RunningProcess? Open(int id, HaproxySettings settings)
    {
        int descriptor;
        var isFirst = true;
        while ((descriptor = Libc.OpenProcess(id)) < 0 && MayRetry(isFirst)) isFirst = false;
        if (descriptor < 0) return null;
        // Only what is read after the descriptor was made is about the process that it means.
        if (Belongs(id, CommandLine(id), settings) && Stat(id) is { } stat)
            return new(id, descriptor, int.Parse(stat[1], CultureInfo.InvariantCulture));
        _ = Libc.Close(descriptor);
        return null;
    }

    /// <summary>
    /// Whether a process is a master or worker of an HAProxy. A unit's reload runs a check (<c>-c</c>) with the same
    /// socket, and a container on this host may run the same unit.
    /// </summary>
    public static bool Belongs(int id, string[] arguments, HaproxySettings settings) =>
        NamesSocket(arguments, settings.Socket) && !arguments.Contains("-c")
        && (settings.Unit is not { } unit || IsInUnit(id, unit));

    public static bool IsInUnit(int id, string unit) =>
        ReadText($"/proc/{id}/cgroup").Contains($"/{unit}\n", StringComparison.Ordinal)
        && Link($"/proc/{id}/ns/pid") is var space && (space is null || space == Link("/proc/self/ns/pid"));

    public static bool RunsReplacedProgram(int id) =>
        Link($"/proc/{id}/exe")?.EndsWith(" (deleted)", StringComparison.Ordinal) == true;

    /// <summary>The target of a link below /proc; null if it cannot be read.</summary>
    public static string? Link(string path) => FileErrors.OrDefault(() => new FileInfo(path).LinkTarget);

    private static string ReadText(string path)
    {
        Span<byte> buffer = stackalloc byte[ReadAtOnce];
        return Encoding.UTF8.GetString(buffer[..Math.Max(0, Read(path, buffer))]);
    }

    private static bool NamesSocket(string[] arguments, string socket)
    {
        for (var i = 0; i + 1 < arguments.Length; i++)
        {
            if (arguments[i] == "-S" && (arguments[i + 1] == socket
                || arguments[i + 1].StartsWith(socket + ",", StringComparison.Ordinal))) return true;
        }

        return false;
    }

    /// <summary>Program name and arguments of a process; empty when it has ended or is one of the kernel.</summary>
    public static string[] CommandLine(int id)
    {
        Span<byte> buffer = stackalloc byte[ReadAtOnce];
        for (var round = 0; ; round++)
        {
            var length = Read($"/proc/{id}/cmdline", buffer);
            if (length > 0) return Encoding.UTF8.GetString(buffer[..length]).TrimEnd('\0').Split('\0');
            // A master re-executes itself at each start and reload. Meanwhile it has memory but no command line, which
            // is true of no other process.
            if (round == MaxExecLength || !HasMemory(id)) return [];
            Thread.Sleep(1);
        }
    }

    public static int ParentOf(int id) =>
        Stat(id) is { } stat ? int.Parse(stat[1], CultureInfo.InvariantCulture) : 0;

    /// <summary>When a process began, in hundredths of a second since the machine did; 0 when there is none.</summary>
    public static long BeginOf(int id) =>
        Stat(id) is { } stat ? long.Parse(stat[BeginTime], CultureInfo.InvariantCulture) : 0;

    public bool EndsWithin(TimeSpan limit)
    {
        var entry = new PollEntry { Descriptor = Descriptor, Events = Libc.PollIn };
        return Libc.Poll(&entry, 1, (int)Math.Clamp(limit.TotalMilliseconds, 0, int.MaxValue)) > 0;
    }

    /// <summary>Sends a signal; nothing happens when it has ended.</summary>
    public void Signal(int signal) => _ = Libc.SendSignal(Descriptor, signal);

    public void Dispose() => _ = Libc.Close(Descriptor);

    private static long WorkOf(string[] stat) =>
        long.Parse(stat[UserTime], CultureInfo.InvariantCulture)
            + long.Parse(stat[UserTime + 1], CultureInfo.InvariantCulture);

    /// <summary>State, parent, and what follows up to its begin; null when there is no such process.</summary>
    private static string[]? Stat(int id)
    {
        Span<byte> buffer = stackalloc byte[ReadAtOnce / 16];
        var length = Read($"/proc/{id}/stat", buffer);
        if (length <= 0) return null;
        // Fields are counted after the name, which may hold blanks and brackets itself.
        var text = Encoding.ASCII.GetString(buffer[..length]);
        return text[(text.LastIndexOf(')') + 2)..].Split(' ', BeginTime + 2);
    }

    // The kernel's own and those that have ended have none: "0 0 0 0 0 0 0".
    private static bool HasMemory(int id)
    {
        Span<byte> first = stackalloc byte[1];
        return Read($"/proc/{id}/statm", first) == 1 && first[0] != (byte)'0';
    }

    // A lack of descriptors does not mean that the process is gone.
    private static bool MayRetry(bool isFirst)
    {
        var errno = Marshal.GetLastPInvokeError();
        if (Shortage.Of(errno) is null) return false;
        return isFirst && DescriptorReserve.Release() ? true : throw new IOException(Errno.Text(errno), errno);
    }

    // A search reads hundreds of files, for which .NET's file API costs more than the system calls.
    private static int Read(string path, Span<byte> buffer)
    {
        int file;
        var isFirst = true;
        while ((file = Libc.Open(path, Libc.ReadOnly | Libc.CloseOnExec)) < 0 && MayRetry(isFirst)) isFirst = false;
        if (file < 0) return -1;
        nint length;
        fixed (byte* into = buffer) length = Libc.Read(file, into, (nuint)buffer.Length);
        _ = Libc.Close(file);
        return (int)length;
    }
}
