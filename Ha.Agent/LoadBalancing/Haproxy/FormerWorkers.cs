using Ha.Core.Catalog;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Each reload leaves a former worker until its last connection ends, and the master keeps a descriptor for each. The
/// master of HAProxy 2.6 has room for about 214. Beyond that it cannot reach the current worker, which serves all the
/// same, so a restart would only drop the connections. A few reloads later it stops serving.
/// </summary>
internal static class FormerWorkers
{
    private const int Many = 200;
    private const string NoConnection = "Can't connect to the target CLI";

    /// <summary>The problem and its remedy, without a final period.</summary>
    public static readonly Message Problem = HaproxyMessages.HaproxyTooManyOldWorkers();

    /// <summary>Whether a query may have failed for that reason.</summary>
    public static bool MayExplain(SocketResponse response) =>
        response.Problem is not null || string.IsNullOrWhiteSpace(response.Text)
        || response.Text.StartsWith(NoConnection, StringComparison.Ordinal);

    /// <summary>The current worker if the query failed for that reason; otherwise null.</summary>
    public static RunningProcess? UnreachableWorker(this HaproxyProcesses found, SocketResponse response)
    {
        if (!MayExplain(response) || found.Master is not { IsStopped: false, IsReloading: false } master)
            return null;
        // The worker keeps its descriptor, and so stays unreachable, after the former ones have ended.
        if (found.Workers.Count() < Many && !(response.Text.StartsWith(NoConnection, StringComparison.Ordinal)
            && HasHighDescriptor(master))) return null;
        return found.NewestWorker is { IsStopped: false } newest ? newest : null;
    }

    /// <summary>Whether a reload would add to too many former workers, because the files set no limit.</summary>
    public static bool ForbidReload(HaproxySettings settings, IReadOnlyList<string> environment)
    {
        using var found = HaproxyProcesses.Find(settings);
        return found.Workers.Count() >= Many && !HaproxyFiles.Lines(HaproxyFiles.Parsed(settings.Config))
            .Select(new ConfigurationTokenizer(environment).Cut)
            .Any(static words => words is ["mworker-max-reloads", var text]
                && int.TryParse(text, CultureInfo.InvariantCulture, out var limit) && limit < Many);
    }

    private static bool HasHighDescriptor(RunningProcess master)
    {
        try
        {
            return Directory.EnumerateFileSystemEntries($"/proc/{master.Id}/fd")
                .Any(static path => int.Parse(Path.GetFileName(path), CultureInfo.InvariantCulture) >= Many);
        }
        catch (Exception gone) when (HaproxyFiles.IsUnreadable(gone))
        {
            return false;
        }
    }
}
