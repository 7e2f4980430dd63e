using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Records the running scripts in a file, one per line. A start or stop survives a killed agent, so the next agent
/// process must kill it before probing, or the probe's result would go stale. Daemons that scripts have started are not
/// recorded and keep running.
/// </summary>
/// <remarks>
/// Hundreds of scripts may run each second. Adding or removing a record is one write to a fixed slot, so a killed agent
/// leaves no partial record.
/// </remarks>
/// <param name="path">In the runtime directory: like the processes, it lasts until a reboot.</param>
internal sealed class RunningScripts(string path) : IDisposable
{
    /// <summary>Includes the newline; longer commands are truncated.</summary>
    internal const int LineBytes = 256;

    private static readonly TimeSpan MaxEnd = TimeSpan.FromSeconds(2);
    private static readonly byte[] NoLine = Line("");

    private readonly Lock gate = new();
    private readonly List<int> lines = [];
    private SafeFileHandle? file;

    /// <summary>The process must lead its own process group.</summary>
    public void Add(int process, string command)
    {
        int line;
        lock (gate)
        {
            line = lines.IndexOf(0);
            if (line < 0)
            {
                line = lines.Count;
                lines.Add(0);
            }

            lines[line] = process;
        }

        Write(line, Line(string.Create(CultureInfo.InvariantCulture, $"{process} {StartTime(process)} {command}")));
    }

    public void Remove(int process)
    {
        int line;
        lock (gate) line = lines.IndexOf(process);
        if (line < 0) return;
        // Clear the slot before another thread can reuse it.
        Write(line, NoLine);
        lock (gate) lines[line] = 0;
    }

    /// <summary>Kills the process groups left by an earlier agent process and waits for them.</summary>
    /// <returns>The killed scripts, for the log.</returns>
    public ImmutableArray<string> EndLeftOvers()
    {
        var ended = ImmutableArray.CreateBuilder<string>();
        foreach (var line in Lines())
        {
            if (line.TrimEnd().Split(' ', 3) is [var process, var started, var command]
                && int.TryParse(process, CultureInfo.InvariantCulture, out var number) && End(number, started))
                ended.Add(command);
        }

        // A stale line is harmless because it includes the process's start time.
        FileErrors.Ignore(() => File.Delete(path));

        return ended.ToImmutable();
    }

    private string[] Lines()
    {
        // A broken runtime directory must not keep the node from serving.
        return FileErrors.OrDefault(() => File.Exists(path) ? File.ReadAllLines(path) : []) ?? [];
    }

    public void Dispose() => file?.Dispose();

    private static byte[] Line(string text)
    {
        var line = new byte[LineBytes];
        Array.Fill(line, (byte)' ');
        line[^1] = (byte)'\n';
        var bytes = Encoding.UTF8.GetBytes(text.Replace('\n', ' '));
        bytes.AsSpan(0, Math.Min(bytes.Length, LineBytes - 1)).CopyTo(line);
        return line;
    }

    private void Write(int line, byte[] text)
    {
        try
        {
            RandomAccess.Write(Opened(), text, (long)line * LineBytes);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException
            or ObjectDisposedException)
        {
            // A stop must work on a full or read-only disk and during shutdown. The record only matters if the agent is
            // killed, and a stale one is harmless because it includes the start time.
        }
    }

    private SafeFileHandle Opened()
    {
        lock (gate) return file ??= File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
    }

    private static bool End(int process, string startTime)
    {
        // Process ids are reused.
        if (process <= 1 || StartTime(process) != startTime) return false;
        var exit = Libc.OpenProcess(process);
        _ = Libc.Kill(-process, Libc.SignalKill);
        if (exit >= 0) AwaitEnd(exit);
        return true;
    }

    private static unsafe void AwaitEnd(int exit)
    {
        var entry = new PollEntry { Descriptor = exit, Events = Libc.PollIn };
        _ = Libc.Poll(&entry, 1, (int)MaxEnd.TotalMilliseconds);
        _ = Libc.Close(exit);
    }

    /// <summary>In clock ticks; null if there is no such process.</summary>
    private static string? StartTime(int process)
    {
        const int longest = 1024;
        Span<byte> stat = stackalloc byte[longest];
        try
        {
            using var status = File.OpenHandle(string.Create(CultureInfo.InvariantCulture, $"/proc/{process}/stat"));
            // Field 22, counted from after the name, which may contain spaces and parentheses.
            var text = Encoding.ASCII.GetString(stat[..RandomAccess.Read(status, stat, 0)]);
            return text[(text.LastIndexOf(')') + 2)..].Split(' ')[19];
        }
        catch (IOException)
        {
            return null;
        }
    }
}
