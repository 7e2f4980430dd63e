using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Core.Primitives;

namespace Ha.Agent.Resources.Agents;

/// <summary>A process that a start left running, and whose parent is not from that start.</summary>
/// <param name="Mark">Identifies the start.</param>
/// <param name="Started">Its start time in clock ticks.</param>
/// <param name="Group">Its process group, which its workers share.</param>
internal sealed record StartedDaemon(OperationMark Mark, int Id, long Started, int Group)
{
    /// <summary>The same daemon with its current process group; null if it has ended.</summary>
    public StartedDaemon? Refresh() =>
        ProcessStatus.Read(Id) is { } now && now.Started == Started ? this with { Group = now.Group } : null;
}

/// <summary>
/// The daemons of one resource, a line each, in a file that outlives the agent. A file that cannot be read or written
/// only means that no orphan is ended.
/// </summary>
internal static class DaemonFile
{
    private const int MaxDaemons = 1024;

    /// <summary>Reads the file; skips damaged lines.</summary>
    public static List<StartedDaemon> Read(string path)
    {
        try
        {
            if (!File.Exists(path)) return [];
            var lines = Encoding.ASCII.GetString(File.ReadAllBytes(path)).Split('\n');
            return [.. lines.Select(Parse).OfType<StartedDaemon>()];
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>Replaces the file; removes it if there is no daemon, or too many to record them all.</summary>
    public static void Write(string path, List<StartedDaemon> daemons)
    {
        try
        {
            if (daemons.Count is 0 or > MaxDaemons)
            {
                if (File.Exists(path)) File.Delete(path);
                return;
            }

            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            var text = string.Concat(daemons.Select(static daemon => string.Create(
                CultureInfo.InvariantCulture, $"{daemon.Mark.Value} {daemon.Id} {daemon.Started} {daemon.Group}\n")));
            // A partial list would turn a living daemon into an orphan.
            DurableFile.ReplaceWithoutSync(path, PrivateFile.Mode, file => file.Write(Encoding.ASCII.GetBytes(text)));
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            // A full or read-only disk must not fail the operation.
        }
    }

    private static StartedDaemon? Parse(string line) =>
        line.Split(' ').Select(Number).ToArray() is [> 0 and var mark, > 1 and var id, > 0 and var started, var group]
        && group > 1 ? new(new(mark), (int)id, started, (int)group) : null;

    private static long Number(string text) => Unsigned.Parse<long>(text) ?? 0;
}
