using Ha.Agent.Linux.Hosting;

namespace Ha.Agent.Linux.Programs;

/// <summary>
/// Gives each operation a cgroup (v2) below the agent's. A process can leave its process group and session, but not its
/// cgroup. Without cgroup v2 or permission to create groups, only the <see cref="OperationMark"/> identifies
/// descendants.
/// </summary>
internal sealed class ControlGroup
{
    private const string Prefix = "ha-operation-";
    private const int SweptAtOnce = 16;

    // Static, so that two operations never share a group.
    private static long last;

    private readonly Lock gate = new();
    private readonly Queue<string> populated = new();
    private readonly string parent;

    private ControlGroup(string parent) => this.parent = parent;

    /// <summary>The control group of this process; null when no groups can be made in it.</summary>
    public static ControlGroup? Open()
    {
        if (OwnDirectory() is not { } directory) return null;
        SweepStaleGroups(directory);
        var group = new ControlGroup(directory);
        if (group.Create() is not { } trial) return null;
        var kills = File.Exists(Path.Combine(trial, "cgroup.kill"));
        group.Remove(trial);
        return kills ? group : null;
    }

    /// <summary>Returns the directory of a new group, or null on failure.</summary>
    public string? Create()
    {
        var number = Interlocked.Increment(ref last);
        var directory = Path.Combine(
            parent, string.Create(CultureInfo.InvariantCulture, $"{Prefix}{Environment.ProcessId}-{number}"));
        try
        {
            Directory.CreateDirectory(directory);
            return directory;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Moves a process, and so its future descendants, into a group.</summary>
    /// <returns>False if the process has exited or the kernel rejects the move.</returns>
    public static bool Enter(string directory, int process) =>
        Write(Path.Combine(directory, "cgroup.procs"), process.ToString(CultureInfo.InvariantCulture));

    /// <summary>Kills all processes in a group, including those being forked.</summary>
    public static bool Kill(string directory) => Write(Path.Combine(directory, "cgroup.kill"), "1");

    /// <summary>A group stays while a daemon runs in it. Each call also sweeps a few such groups.</summary>
    public void Remove(string directory)
    {
        if (!TryRemove(directory))
        {
            lock (gate) populated.Enqueue(directory);
        }

        Sweep();
    }

    /// <summary>Removes groups whose last process has ended, a few at once.</summary>
    public void Sweep()
    {
        lock (gate)
        {
            for (var left = Math.Min(populated.Count, SweptAtOnce); left > 0; left--)
            {
                var oldest = populated.Dequeue();
                if (!TryRemove(oldest)) populated.Enqueue(oldest);
            }
        }
    }

    private static bool TryRemove(string directory)
    {
        try
        {
            Directory.Delete(directory);
            return true;
        }
        catch (DirectoryNotFoundException)
        {
            return true;
        }
        catch (Exception busy) when (busy is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    /// <summary>Removes the empty groups of earlier agent processes.</summary>
    private static void SweepStaleGroups(string directory)
    {
        foreach (var group in Directory.EnumerateDirectories(directory, Prefix + "*").ToList())
        {
            var owner = Path.GetFileName(group)[Prefix.Length..].Split('-')[0];
            if (!Directory.Exists($"/proc/{owner}")) TryRemove(group);
        }
    }

    private static bool Write(string file, string text) =>
        FileErrors.Catch(() => File.WriteAllText(file, text)) is null;

    /// <summary>Mount point of cgroup v2 and the path of this process in it, joined; null without cgroup v2.</summary>
    private static string? OwnDirectory()
    {
        const string unified = "0::";
        var own = File.ReadLines("/proc/self/cgroup")
            .FirstOrDefault(static line => line.StartsWith(unified, StringComparison.Ordinal));
        // Fields: id parent device root mount-point options… - type source options.
        var mount = File.ReadLines("/proc/self/mountinfo")
            .Select(static line => line.Split(' '))
            .FirstOrDefault(static fields => fields.SkipWhile(static f => f != "-").ElementAtOrDefault(1) == "cgroup2");
        if (own is null || mount is null) return null;
        var path = own[unified.Length..];
        if (mount[3] != "/" && path.StartsWith(mount[3], StringComparison.Ordinal)) path = path[mount[3].Length..];
        var directory = Path.Join(mount[4], path);
        return Directory.Exists(directory) ? directory : null;
    }
}
