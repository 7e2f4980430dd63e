using Ha.Agent.Linux.Hosting;
using Ha.Core.Catalog;

namespace Ha.Agent.Node.State;

/// <summary>
/// Writes small persistent files on a dedicated thread, so that a full, read-only or slow disk blocks nothing. A failed
/// write is reported once and retried until it succeeds.
/// </summary>
internal sealed class BackgroundFileWriter : IDisposable
{
    private static readonly TimeSpan MaxFlush = TimeSpan.FromSeconds(2);

    private readonly string directory;
    private readonly Action<StorageReport> report;
    private readonly Action prepare;
    private readonly TimeSpan retryPause;
    private readonly object gate = new();
    private readonly Dictionary<string, byte[]> unwritten = new(StringComparer.Ordinal);
    private readonly Thread thread;
    private bool failed;
    private bool ended;

    /// <param name="report">Called once when the disk fails and once when it recovers; must not throw.</param>
    /// <param name="prepare">Creates the directory if it is missing; may throw I/O errors.</param>
    /// <param name="retryPause">Default: 5 s.</param>
    public BackgroundFileWriter(
        string directory, Action<StorageReport> report, Action? prepare = null, TimeSpan? retryPause = null)
    {
        this.directory = directory;
        this.report = report;
        this.prepare = prepare ?? (static () => { });
        this.retryPause = retryPause ?? TimeSpan.FromSeconds(5);
        thread = BackgroundThread.Start("ha-state", Work);
    }

    /// <summary>Queues the replacement of a file without blocking. The latest content wins.</summary>
    public void Write(string name, byte[] content)
    {
        lock (gate)
        {
            unwritten[name] = content;
            Monitor.Pulse(gate);
        }
    }

    /// <summary>Waits only briefly for pending writes, because the disk may hang.</summary>
    public void Dispose()
    {
        lock (gate)
        {
            ended = true;
            Monitor.Pulse(gate);
        }

        thread.Join(MaxFlush);
    }

    private void Work()
    {
        while (true)
        {
            List<KeyValuePair<string, byte[]>> now;
            lock (gate)
            {
                if (!ended && unwritten.Count == 0) Monitor.Wait(gate);
                else if (!ended && failed) Monitor.Wait(gate, retryPause);
                now = [.. unwritten];
                if (now.Count == 0 && ended) return;
            }

            if (now.Count > 0 && !TryWrite(now) && ended) return;
        }
    }

    private bool TryWrite(List<KeyValuePair<string, byte[]>> files)
    {
        try
        {
            prepare();
            foreach (var (name, content) in files)
            {
                StateFile.Replace(Path.Combine(directory, name), content, PrivateFile.Mode);
                lock (gate)
                    if (ReferenceEquals(unwritten.GetValueOrDefault(name), content)) unwritten.Remove(name);
            }
        }
        catch (Exception refused) when (refused is StateException or IOException or UnauthorizedAccessException)
        {
            if (!failed) report(new StorageReport(directory, Works: false,
                StorageMessages.StorageDirectoryUnwritable(directory, refused.Message)));
            failed = true;
            return false;
        }

        if (failed) report(new StorageReport(directory, Works: true, StorageMessages.StorageWritable(directory)));
        failed = false;
        return true;
    }
}
