using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// Copies an SQLite database and its write-ahead log while ha-api uses them, without a lock and without parsing them as
/// root. Only a checkpoint changes the database file, and only with pages that stay in the log until the log restarts
/// with a new salt in its header. So if the header is the same before the database and after the log were copied,
/// replaying the copied log yields one committed state (sqlite.org/fileformat2.html, "The Write-Ahead Log").
/// </summary>
internal static class DatabaseCopy
{
    /// <summary>Appended to the name of a database, the name of its log.</summary>
    public const string LogSuffix = "-wal";

    private const int LogHeaderBytes = 32;
    private const int MaxAttempts = 50;
    private static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(20);

    /// <param name="copy">Copies the file with a suffix: first none, then <see cref="LogSuffix"/>.</param>
    public static void Run(string path, Action<string> copy)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            var (header, before) = (LogHeader(path), FileStatus.Of(path));
            copy("");
            copy(LogSuffix);
            var sameLog = header.AsSpan().SequenceEqual(LogHeader(path));
            // Without a log, a whole log may have come and gone meanwhile.
            if (sameLog && (header.Length == LogHeaderBytes || before == FileStatus.Of(path))
                && !File.Exists(path + "-journal")) return;
            Thread.Sleep(Backoff);
        }

        throw new BackupException($"{path} changed during each of {MaxAttempts} attempts to copy it; retry, or stop "
            + "ha-api during the backup");
    }

    private static byte[] LogHeader(string path)
    {
        if (FileStatus.Of(path + LogSuffix, follow: false) is not { IsFile: true }) return [];
        using var log = FileCollector.TryOpen(path + LogSuffix);
        var header = new byte[LogHeaderBytes];
        return header[..(log?.ReadAtLeast(header, header.Length, throwOnEndOfStream: false) ?? 0)];
    }
}
