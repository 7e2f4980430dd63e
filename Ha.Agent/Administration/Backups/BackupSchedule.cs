using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Backups;

/// <summary>Writes one backup in each interval to this node's disk, has it copied, and deletes the oldest.</summary>
/// <param name="write">Writes an archive to a path, with an optional passphrase; blocks until it is done.</param>
/// <param name="copy">Runs a command for an archive; blocks until it is done.</param>
internal sealed class BackupSchedule(string node, string directory, Func<ConfigurationDocument?> configuration,
    Action<string, string?> write, Action<string, string> copy, CopyRecord record, TimeProvider clock) : Feature
{
    private const string PlainFormat = "'backup-'yyyyMMdd'T'HHmmss'Z.tar.gz'";

    /// <summary>The space that backups leave for the cluster's state.</summary>
    private const long ReserveBytes = 256 << 20;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(5), RetryDelay = TimeSpan.FromMinutes(5);

    private readonly PeriodicTimer timer = new(CheckInterval, clock);

    // The nodes' copies share a destination.
    private readonly string encryptedFormat = $"'backup-'yyyyMMdd'T'HHmmss'Z-{node}.enc'";

    private volatile Attempt? last;
    private long attemptedAt;

    public static BackupSchedule Of(AgentContext agent) => new(agent.Node,
        agent.Paths.StateDirectory == AgentPaths.DefaultStateDirectory
            ? "/var/backups/ha-appliance" : $"{Path.GetFullPath(agent.Paths.StateDirectory).TrimEnd('/')}.backups",
        () => agent.Store.Current.Current?.Document,
        new ArchiveProcess(agent.Paths with { Node = agent.Node }).WriteBackup,
        new CopyCommand(agent.Programs, agent.Environment.Variables).Run,
        new(Path.Join(agent.Paths.StateDirectory, "last-backup-copy")), TimeProvider.System);

    public override void Start() => _ = Task.Run(async () =>
    {
        while (await timer.WaitForNextTickAsync()) RunIfDue();
    });

    public override IEnumerable<ServiceFinding> FindProblems() => last?.Failure is not { } cause ? [] :
    [
        new(node, node, ServiceFinding.BackupFailed, HostMessages.HostBackupFailed(node, cause).Text,
            HostMessages.HostBackupRemedy(node, Delay).Text),
    ];

    public override void Dispose() => timer.Dispose();

    public StoredBackups Describe()
    {
        var stored = FileErrors.OrDefault(List) ?? [];
        var (options, ended) = (configuration()?.Options, last);
        return new(
            directory, stored.Count, stored.Sum(static one => one.Bytes), stored.FirstOrDefault()?.At, ended?.Failure)
        {
            IntervalSeconds = (int?)options?.BackupInterval?.TotalSeconds,
            IsCopied = options?.BackupCopy?.Command is not null,
            CopiedAt = FileErrors.OrDefault(() => record.Read(options?.BackupCopy))?.CopiedAt,
            IsCopyLocal = ended?.IsCopyLocal == true,
            IsPending = options?.BackupInterval is null ? ended is not null : ended?.Used(options) != true,
        };
    }

    /// <summary>The files are the only record, so an interval that began during an outage is made up for.</summary>
    public void RunIfDue()
    {
        if (configuration()?.Options is not { BackupInterval: { } interval } options)
        {
            last = null;
            return;
        }

        if (last is { Failure: not null } failed && failed.Used(options) && clock.GetElapsedTime(attemptedAt) < Delay)
            return;
        (attemptedAt, var now) = (clock.GetTimestamp(), clock.GetUtcNow());
        try
        {
            var (settings, stored) = (options.BackupCopy, List());
            var (current, state) = (stored.Find(IsCurrent), record.Read(settings));
            if (current is null || state is null)
            {
                Write(now, stored, current, options);
                record.Write(settings, state?.CopiedAt);
                current = List().Find(IsCurrent);
            }

            var isLocal = false;
            if (settings?.Command is { } command && current is not null)
            {
                if (state?.CopiedAt != current.At)
                {
                    copy(command, current.Path);
                    record.Write(settings, current.At);
                }
                // The destination may be a share, which is looked at only once for each archive.
                else if (last is { Failure: null } known && known.Used(options)) return;

                isLocal = CopyCommand.HasLocalCopy(command, current.Path);
            }

            last = new(interval, settings, Failure: null, isLocal);
        }
        catch (Exception e) when (e is BackupException or StateException or IOException or UnauthorizedAccessException)
        {
            // Without the archive's name, a retry is the same problem and sends no new alert.
            last = new(interval, options.BackupCopy,
                e.Message.Replace(PathOf(now, options), directory, StringComparison.Ordinal).Trim().TrimEnd('.'));
        }

        bool IsCurrent(StoredArchive archive) => archive.At.UtcTicks / interval.Ticks == now.UtcTicks / interval.Ticks;
    }

    private TimeSpan Delay =>
        configuration()?.Options?.BackupInterval is { } interval && interval < RetryDelay ? interval : RetryDelay;

    /// <param name="replaced">The archive of this interval, so that trials of settings displace no older one.</param>
    private void Write(
        DateTimeOffset now, List<StoredArchive> stored, StoredArchive? replaced, ConfiguredOptions options)
    {
        var (path, retention) = (PathOf(now, options), options.BackupRetention ?? StoredBackups.DefaultRetention);
        var target = Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
        if (target.UnixFileMode != PrivateFile.DirectoryMode) target.UnixFileMode = PrivateFile.DirectoryMode;
        // Archives from a clock that was ahead would otherwise displace all later ones.
        stored = [.. stored.OrderBy(one => one.At > now)];
        // A lower retention frees space at once. Otherwise no archive is deleted before its successor exists.
        foreach (var surplus in stored.Skip(retention)) File.Delete(surplus.Path);
        foreach (var interrupted in Directory.GetFiles(directory, "*backup-*.new")) File.Delete(interrupted);
        if (new DriveInfo(directory).AvailableFreeSpace < ReserveBytes + (stored.FirstOrDefault()?.Bytes ?? 0))
            throw new BackupException($"it would leave less than {ReserveBytes >> 20} MiB free in {directory}");
        write(path, options.BackupCopy?.Passphrase);
        var others = stored.Where(one => one != replaced).Take(retention - 1);
        foreach (var surplus in stored.Except(others).Where(one => one.Path != path)) File.Delete(surplus.Path);
    }

    private string PathOf(DateTimeOffset time, ConfiguredOptions options) => Path.Join(directory,
        time.ToString(options.BackupCopy is null ? PlainFormat : encryptedFormat, CultureInfo.InvariantCulture));

    // The newest first. Other files belong to the operator.
    private List<StoredArchive> List() => !Directory.Exists(directory) ? [] :
    [
        .. new DirectoryInfo(directory).GetFiles().Select(file => DateTimeOffset.TryParseExact(file.Name,
                [PlainFormat, encryptedFormat], CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal,
                out var at) ? new StoredArchive(file.FullName, at, file.Length) : null)
            .OfType<StoredArchive>().OrderByDescending(static one => one.At),
    ];

    private sealed record StoredArchive(string Path, DateTimeOffset At, long Bytes);

    private sealed record Attempt(TimeSpan Interval, BackupCopy? Settings, string? Failure, bool IsCopyLocal = false)
    {
        public bool Used(ConfiguredOptions options) =>
            Interval == options.BackupInterval && Settings == options.BackupCopy;
    }
}
