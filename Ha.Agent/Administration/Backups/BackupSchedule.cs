using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Backups;

/// <summary>Writes one backup in each interval to this node's disk, and deletes the oldest.</summary>
/// <param name="write">Writes an archive to a path; blocks until it is done.</param>
internal sealed class BackupSchedule(
    string node, string directory, Func<ConfigurationDocument?> configuration, Action<string> write, TimeProvider clock)
    : Feature
{
    private const string NameFormat = "'backup-'yyyyMMdd'T'HHmmss'Z.tar.gz'";

    /// <summary>The space that backups leave for the cluster's state.</summary>
    private const long ReserveBytes = 256 << 20;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5), RetryDelay = TimeSpan.FromMinutes(5);

    private readonly PeriodicTimer timer = new(CheckInterval, clock);
    private volatile string? failure;
    private long attemptedAt;

    public static BackupSchedule Of(AgentContext agent) => new(agent.Node,
        agent.Paths.StateDirectory == AgentPaths.DefaultStateDirectory
            ? "/var/backups/ha-appliance" : $"{Path.GetFullPath(agent.Paths.StateDirectory).TrimEnd('/')}.backups",
        () => agent.Store.Current.Current?.Document,
        new ArchiveProcess(agent.Paths with { Node = agent.Node }).WriteBackup, TimeProvider.System);

    public override void Start() => _ = Task.Run(async () =>
    {
        while (await timer.WaitForNextTickAsync()) RunIfDue();
    });

    public override IEnumerable<ServiceFinding> FindProblems() => failure is not { } cause ? [] :
    [
        new(node, node, ServiceFinding.BackupFailed, HostMessages.HostBackupFailed(node, cause).Text,
            HostMessages.HostBackupRemedy(node, Delay).Text),
    ];

    public override void Dispose() => timer.Dispose();

    public StoredBackups Describe()
    {
        var stored = FileErrors.OrDefault(List) ?? [];
        return new(directory, stored.Count, stored.Sum(static one => one.Bytes), stored.FirstOrDefault()?.At, failure)
        {
            IntervalSeconds = (int?)configuration()?.Options?.BackupInterval?.TotalSeconds,
        };
    }

    /// <summary>The archives are the only record, so an interval that began during an outage is made up for.</summary>
    public void RunIfDue()
    {
        if (configuration()?.Options is not { BackupInterval: { } interval } options)
        {
            failure = null;
            return;
        }

        if (failure is not null && clock.GetElapsedTime(attemptedAt) < Delay) return;
        (attemptedAt, var now) = (clock.GetTimestamp(), clock.GetUtcNow());
        try
        {
            var stored = List();
            if (!stored.Exists(one => one.At.UtcTicks / interval.Ticks == now.UtcTicks / interval.Ticks))
                Write(now, stored, options.BackupRetention ?? StoredBackups.DefaultRetention);
            failure = null;
        }
        catch (Exception e) when (e is BackupException or IOException or UnauthorizedAccessException)
        {
            // Without the archive's name, a retry is the same problem and sends no new alert.
            failure = e.Message.Replace(PathOf(now), directory, StringComparison.Ordinal).Trim().TrimEnd('.');
        }
    }

    private TimeSpan Delay =>
        configuration()?.Options?.BackupInterval is { } interval && interval < RetryDelay ? interval : RetryDelay;

    private void Write(DateTimeOffset now, List<StoredArchive> stored, int retention)
    {
        var target = Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
        if (target.UnixFileMode != PrivateFile.DirectoryMode) target.UnixFileMode = PrivateFile.DirectoryMode;
        // Archives from a clock that was ahead would otherwise displace all later ones.
        stored = [.. stored.OrderBy(one => one.At > now)];
        // A lower retention frees space at once. Otherwise no archive is deleted before its successor exists.
        foreach (var surplus in stored.Skip(retention)) File.Delete(surplus.Path);
        foreach (var interrupted in Directory.GetFiles(directory, "*backup-*.new")) File.Delete(interrupted);
        if (new DriveInfo(directory).AvailableFreeSpace < ReserveBytes + (stored.FirstOrDefault()?.Bytes ?? 0))
            throw new BackupException($"it would leave less than {ReserveBytes >> 20} MiB free in {directory}");
        write(PathOf(now));
        foreach (var surplus in stored.Skip(retention - 1)) File.Delete(surplus.Path);
    }

    private string PathOf(DateTimeOffset time) =>
        Path.Join(directory, time.ToString(NameFormat, CultureInfo.InvariantCulture));

    // The newest first. Other files belong to the operator.
    private List<StoredArchive> List() => !Directory.Exists(directory) ? [] :
    [
        .. new DirectoryInfo(directory).GetFiles().Select(static file => DateTimeOffset.TryParseExact(
                file.Name, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
                ? new StoredArchive(file.FullName, at, file.Length) : null)
            .OfType<StoredArchive>().OrderByDescending(static one => one.At),
    ];

    private sealed record StoredArchive(string Path, DateTimeOffset At, long Bytes);
}
