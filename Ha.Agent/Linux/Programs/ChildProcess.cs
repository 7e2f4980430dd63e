using System.Buffers;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Linux.Programs;

/// <param name="Code">Exit code, or signal number.</param>
/// <param name="HeldOpen">Whether an output pipe had not ended.</param>
internal readonly record struct ChildExit(ChildEnd End, int Code, string Output, bool HeldOpen = false)
{
    /// <summary>Standard output if it was captured separately; otherwise all output.</summary>
    public string Response { get => field ?? Output; init; }
}

internal enum ChildEnd
{
    Exited = 0,

    Killed = 1,

    /// <summary>The process and its descendants were killed.</summary>
    TimedOut = 2,

    /// <summary>The process was reaped elsewhere, so its exit code is unknown.</summary>
    Lost = 3,
}

/// <summary>
/// One running program in a process group of its own. <c>Wait</c> is called once, by one thread.
/// </summary>
internal sealed unsafe class ChildProcess : IDisposable
{
    private const int BufferBytes = 64 * 1024;
    private const int BusyTries = 100;

    private static readonly TimeSpan BusyWait = TimeSpan.FromMilliseconds(10);

    /// <summary>Bounds reading after the exit, because a daemon may keep the pipe open forever.</summary>
    private static readonly TimeSpan AfterExit = TimeSpan.FromMilliseconds(50);

    /// <summary>Bounds the wait after a kill, because a process stuck in the kernel never exits.</summary>
    private static readonly TimeSpan AfterKill = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private readonly OutputExcerpt excerpt;
    private readonly OutputExcerpt? complaints;
    private readonly int exitDescriptor;
    private readonly int process;
    private readonly OperationScope? scope;
    private int pipe;
    private int errorPipe;
    private bool collected;

    private ChildProcess(int process, int exitDescriptor, int pipe, int errorPipe, OperationScope? scope,
        OutputExcerpt excerpt)
    {
        this.errorPipe = errorPipe;
        complaints = errorPipe < 0 ? null : new OutputExcerpt();
        this.excerpt = excerpt;
        this.process = process;
        this.exitDescriptor = exitDescriptor;
        this.pipe = pipe;
        this.scope = scope;
    }

    /// <summary>Both the process id and the process group id.</summary>
    public int Id => process;

    /// <param name="environment">NAME=value entries; the whole environment.</param>
    /// <param name="scope">Also killed on timeout; null: only the process group.</param>
    /// <param name="excerpt">Collects the output; null: an excerpt sized for events.</param>
    /// <param name="apart">Whether to capture standard output separately, for parsing.</param>
    /// <returns>0, or the error number.</returns>
    public static int Start(
        string path, IEnumerable<string> arguments, IEnumerable<string> environment, out ChildProcess? child,
        OperationScope? scope = null, OutputExcerpt? excerpt = null, ProgramInput? input = null, bool apart = false)
    {
        child = null;
        var ends = stackalloc int[2];
        var errno = OpenPipe(ends);
        if (errno != Errno.None) return errno;
        // Without a second pipe both streams share one: mixed output is better than none.
        var errors = stackalloc int[] { -1, ends[1] };
        if (apart && OpenPipe(errors) != Errno.None) (errors[0], errors[1]) = (-1, ends[1]);
        // Reserve a descriptor for the pidfd, so that the process is not started and then killed for lack of one.
        var place = Libc.Duplicate(ends[0]);
        errno = place < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        var started = 0;
        var (output, error) = excerpt == OutputExcerpt.Discarded ? (-1, -1) : (ends[1], errors[1]);
        if (errno == Errno.None)
            errno = SpawnWhenWritten(path, arguments, environment, output, error, out started, input);
        _ = Libc.Close(ends[1]);
        if (errors[0] >= 0) _ = Libc.Close(errors[1]);
        if (place >= 0) _ = Libc.Close(place);
        var exit = -1;
        if (errno == Errno.None)
        {
            RealTime.RemoveShield(started);
            scope?.Enter(started);
            exit = Libc.OpenProcess(started);
            if (exit < 0)
            {
                errno = Marshal.GetLastPInvokeError();
                _ = Libc.Kill(-started, Libc.SignalKill);
                _ = Libc.WaitProcess(started, null, 0);
            }
        }

        if (errno == Errno.None)
        {
            child = new ChildProcess(started, exit, ends[0], errors[0], scope, excerpt ?? new OutputExcerpt());
            return errno;
        }

        _ = Libc.Close(ends[0]);
        if (errors[0] >= 0) _ = Libc.Close(errors[0]);
        return errno;
    }

    private static int OpenPipe(int* ends)
    {
        if (Libc.Pipe(ends, Libc.CloseOnExec) == 0) return Errno.None;
        var errno = Marshal.GetLastPInvokeError();
        if (Shortage.Of(errno) != Shortage.OfDescriptors || !DescriptorReserve.Release()) return errno;
        return Libc.Pipe(ends, Libc.CloseOnExec) == 0 ? Errno.None : Marshal.GetLastPInvokeError();
    }

    /// <summary>
    /// Retries while the executable is open for writing: by an upgrade, or by a forked process that holds the writer's
    /// descriptor until its exec.
    /// </summary>
    private static int SpawnWhenWritten(
        string path, IEnumerable<string> arguments, IEnumerable<string> environment, int output, int errors,
        out int process, ProgramInput? input)
    {
        for (var left = BusyTries; ; left--)
        {
            var errno = SpawnRequest.Start(path, arguments, environment, output, errors, out process, input);
            if (errno != Errno.TextFileBusy || left == 0) return errno;
            Thread.Sleep(BusyWait);
        }
    }

    /// <summary>Reads output until the exit. On timeout, kills the process group and the scope.</summary>
    public ChildExit Wait(TimeSpan limit)
    {
        // Pooled: many monitors run each second, and garbage collection delays heartbeats.
        var buffer = ArrayPool<byte>.Shared.Rent(BufferBytes);
        try
        {
            return Wait(limit, buffer);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    /// <summary>Kills the process group, from any thread. Nothing happens once the program has ended.</summary>
    public void Kill() => Signal(Libc.SignalKill);

    /// <summary>Like <c>Kill</c>, with SIGTERM.</summary>
    public void Terminate() => Signal(Libc.SignalTerminate);

    private void Signal(int signal)
    {
        lock (gate)
        {
            if (!collected) _ = Libc.Kill(-process, signal);
        }
    }

    public void Dispose()
    {
        Close(ref pipe);
        Close(ref errorPipe);
        _ = Libc.Close(exitDescriptor);
    }

    private ChildExit Wait(TimeSpan limit, byte[] buffer)
    {
        if (!ReadUntil(exitDescriptor, limit, buffer))
        {
            Kill();
            scope?.Kill();
            ReadUntil(exitDescriptor, AfterKill, buffer);
            _ = Collect();
            return new(ChildEnd.TimedOut, 0, Printed());
        }

        var (end, code) = Collect();
        ReadUntil(exit: -1, AfterExit, buffer);
        return new(end, code, Printed(), HeldOpen: pipe >= 0 || errorPipe >= 0) { Response = excerpt.ToString() };
    }

    private string Printed() => complaints is null ? excerpt.ToString() : $"{excerpt}\n{complaints}".Trim();

    private static void Close(ref int descriptor)
    {
        if (descriptor >= 0) _ = Libc.Close(descriptor);
        descriptor = -1;
    }

    /// <summary>Reads the pipes. However late this thread runs, it sees what the program has done in time.</summary>
    /// <param name="exit">The descriptor that ends the wait; -1: the end of both pipes does.</param>
    /// <returns>Whether that descriptor has ended it.</returns>
    private bool ReadUntil(int exit, TimeSpan limit, byte[] buffer)
    {
        var start = Stopwatch.GetTimestamp();
        var entries = stackalloc PollEntry[3];
        for (var isLate = false; !isLate && (exit >= 0 || pipe >= 0 || errorPipe >= 0);)
        {
            var left = limit - Stopwatch.GetElapsedTime(start);
            isLate = left <= TimeSpan.Zero;
            entries[0] = new PollEntry { Descriptor = exit, Events = Libc.PollIn };
            entries[1] = new PollEntry { Descriptor = pipe, Events = Libc.PollIn };
            entries[2] = new PollEntry { Descriptor = errorPipe, Events = Libc.PollIn };
            if (Libc.Poll(entries, 3, (int)Math.Clamp(left.TotalMilliseconds + 1, 0, int.MaxValue)) <= 0) continue;
            if (entries[1].Returned != 0) ReadSome(buffer, ref pipe, excerpt);
            if (entries[2].Returned != 0) ReadSome(buffer, ref errorPipe, complaints!);
            if (entries[0].Returned != 0) return true;
        }

        return false;
    }

    private static void ReadSome(byte[] buffer, ref int from, OutputExcerpt excerpt)
    {
        nint length;
        int errno;
        fixed (byte* into = buffer)
        {
            length = Libc.Read(from, into, (nuint)buffer.Length);
            errno = length < 0 ? Marshal.GetLastPInvokeError() : Errno.None;
        }

        if (length > 0) excerpt.Add(buffer.AsSpan(0, (int)length));
        else if (errno != Errno.Interrupted) Close(ref from);
    }

    /// <summary>Reaps the process, after which its id may be reused.</summary>
    private (ChildEnd End, int Code) Collect()
    {
        lock (gate)
        {
            int status;
            var response = Libc.WaitProcess(process, &status, Libc.WaitNoHang);
            collected = true;
            if (response != process) return (ChildEnd.Lost, 0);
            var signal = status & 0x7F;
            return signal == 0 ? (ChildEnd.Exited, (status >> 8) & 0xFF) : (ChildEnd.Killed, signal);
        }
    }
}
