namespace Ha.Agent.State;

/// <summary>
/// Small files that this node must find again after a reboot, written by a thread of its own: a disk that is full,
/// read-only or slow holds up nothing. What could not be written is told once and tried again until it can.
/// </summary>
internal sealed class BackgroundFileWriter : IDisposable
{
    private const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite;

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

    /// <summary>Nothing is written yet.</summary>
    /// <param name="directory">Where the files are.</param>
    /// <param name="report">Told once when the disk stops working and once when it works again; must not throw.</param>
    /// <param name="prepare">Makes the directory when it is missing; may throw what the disk says.</param>
    /// <param name="retryPause">Time between two attempts; null: 5 s.</param>
    public BackgroundFileWriter(
        string directory, Action<StorageReport> report, Action? prepare = null, TimeSpan? retryPause = null)
    {
        this.directory = directory;
        this.report = report;
        this.prepare = prepare ?? (static () => { });
        this.retryPause = retryPause ?? TimeSpan.FromSeconds(5);
        thread = new Thread(Work) { Name = "ha-state", IsBackground = true };
        thread.Start();
    }

    /// <summary>
    /// Replaces a file as soon as the disk lets it; of several contents the last one. Returns at once.
    /// </summary>
    public void Write(string name, byte[] content)
    {
        lock (gate)
        {
            unwritten[name] = content;
            Monitor.Pulse(gate);
        }
    }

    /// <summary>Waits a moment for what is not written yet: a disk may hang.</summary>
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
                DurableFile.Replace(Path.Combine(directory, name), content, Mode);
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
