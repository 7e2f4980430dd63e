using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// The hash of the configuration that a worker has loaded. It is stored beside the master's socket, because the files
/// may have changed when the agent restarts. For a worker that the agent did not start, it is derived from file times.
/// </summary>
internal static class LoadedContent
{
    private const int Rounds = 3;

    /// <summary>Times of files and processes are measured by two clocks that tick this coarsely.</summary>
    private static readonly TimeSpan Coarseness = TimeSpan.FromMilliseconds(20);

    public static void Keep(HaproxySettings settings, int worker, string hash)
    {
        // The next generation of the agent then uses the file times.
        FileErrors.Ignore(() =>
            File.WriteAllText(PathOf(settings), $"{worker} {RunningProcess.BeginOf(worker)} {hash}\n"));
    }

    /// <summary>If the files are newer than the worker, its content is unknown, and the hash equals no other.</summary>
    /// <param name="started">When HAProxy began to load its configuration; null if it does not report that.</param>
    /// <returns>Null when that has ended, or nothing can be read.</returns>
    public static string? Find(
        HaproxySettings settings, IEnumerable<string> environment, int worker, DateTimeOffset? started)
    {
        var begin = RunningProcess.BeginOf(worker);
        if (begin == 0) return null;
        if (Kept(settings) is { } kept && kept.Worker == worker) return kept.Hash;
        for (var round = 1; ; round++)
        {
            var files = HaproxyFiles.Find(settings.Config, environment);
            var hash = files.Hash();
            if (files.HaveChanged && round < Rounds) continue;
            if (hash is null || AreOlder(files, started ?? EstimateStart(begin))) return hash;
            return Unknown(hash);
        }
    }

    /// <summary>Stands for content that precedes the files with a hash.</summary>
    public static string Unknown(string hash) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"older than {hash}")));

    /// <summary>What was kept of a worker that still lives; null when there is none.</summary>
    public static (int Worker, string Hash)? Kept(HaproxySettings settings)
    {
        try
        {
            return File.ReadAllText(PathOf(settings)).Split(' ', '\n')
                    is [var worker, var since, { Length: > 0 } hash, ..]
                && Unsigned.TryParse(worker, out int id)
                && RunningProcess.BeginOf(id) is > 0 and var begin
                && since == begin.ToString(CultureInfo.InvariantCulture) ? (id, hash) : null;
        }
        catch (Exception missing) when (missing is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    public static void Forget(HaproxySettings settings)
    {
        // It names a worker that will not come again.
        FileErrors.Ignore(() => File.Delete(PathOf(settings)));
    }

    private static string PathOf(HaproxySettings settings) => settings.Socket + ".loaded";

    // Too late by design: a reload right after an edit must not look like a file that was not loaded.
    private static DateTimeOffset EstimateStart(long begin)
    {
        var up = double.Parse(File.ReadAllText("/proc/uptime").Split(' ')[0], CultureInfo.InvariantCulture);
        return DateTimeOffset.UtcNow - TimeSpan.FromSeconds(up - (begin / 100.0)) + Coarseness;
    }

    private static bool AreOlder(HaproxyFiles files, DateTimeOffset started)
    {
        var limit = (started - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        return files.Paths.All(path => FileStatus.LastChange(path) <= limit);
    }
}
