using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Monitoring.Incidents;

namespace Ha.Agent.Monitoring.Incidents;

/// <summary>
/// Stores the incidents on a thread of its own, so that a hung disk does not stop their tracking. The file's
/// modification time shows when the agent last ran, which is the end of its open observations.
/// </summary>
internal sealed class IncidentFile : IDisposable
{
    public const string Name = "incidents.json";

    private const int MaxBytes = 16 << 20;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The time of a file that lacks later observations. Setting it needs no free space.</summary>
    private static readonly DateTime Outdated = DateTime.UnixEpoch;

    private readonly string path;
    private readonly string bootMark;
    private readonly ManualResetEvent closed = new(initialState: false);
    private readonly Thread thread;
    private StoredIncidents? unwritten;
    private volatile bool isObserving;
    private long writingSince;

    public IncidentFile(string stateDirectory, string runtimeDirectory)
    {
        // A boot empties the runtime directory.
        bootMark = Path.Combine(runtimeDirectory, "observed");
        HasRebooted = !File.Exists(bootMark);
        path = Path.Combine(stateDirectory, Name);
        thread = BackgroundThread.Start("incident file", Work);
    }

    /// <summary>Whether the machine has restarted since the state was stored.</summary>
    public bool HasRebooted { get; }

    /// <summary>How long the write that is in progress has taken; zero if there is none.</summary>
    public TimeSpan PendingWrite =>
        Volatile.Read(ref writingSince) is > 0 and var since ? Stopwatch.GetElapsedTime(since) : TimeSpan.Zero;

    /// <summary>The stored state and the time of the last sign of life; null if there is no usable file.</summary>
    public (StoredIncidents Stored, DateTimeOffset LastAlive)? Read()
    {
        try
        {
            var file = new FileInfo(path);
            if (file is not { Exists: true, Length: <= MaxBytes }) return null;
            var stored = JsonSerializer.Deserialize(File.ReadAllBytes(path), IncidentJson.Default.StoredIncidents);
            // Incomplete observations would withdraw the outages that the peers have recorded since.
            if (stored is not null && file.LastWriteTimeUtc == Outdated)
                stored = stored with { State = stored.State with { Tracks = [] } };
            return stored is null ? null : (stored, new DateTimeOffset(file.LastWriteTimeUtc));
        }
        catch (Exception error) when (error is JsonException or IOException or UnauthorizedAccessException)
        {
            return null; // the other nodes supply the incidents
        }
    }

    /// <summary>Stores a state soon. From the first call on, the file's time follows the clock.</summary>
    public void Write(StoredIncidents stored)
    {
        Volatile.Write(ref unwritten, stored);
        isObserving = true;
    }

    public void Dispose()
    {
        closed.Set();
        if (thread.Join(Interval)) closed.Dispose();
    }

    private void Work()
    {
        for (var isLast = false; !isLast;)
        {
            Volatile.Write(ref writingSince, 0);
            isLast = closed.WaitOne(LoopClocks.UntilPoll(Interval));
            Volatile.Write(ref writingSince, Stopwatch.GetTimestamp());
            var stored = Interlocked.Exchange(ref unwritten, null);
            try
            {
                if (stored is not null)
                {
                    if (!File.Exists(bootMark)) File.WriteAllBytes(bootMark, []);
                    StateFile.Replace(
                        path, JsonSerializer.SerializeToUtf8Bytes(stored, IncidentJson.Default.StoredIncidents),
                        PrivateFile.Mode);
                }
                else if (isObserving)
                {
                    File.SetLastWriteTimeUtc(path, DateTime.UtcNow);
                }
            }
            catch (Exception error) when (error is StateException or IOException or UnauthorizedAccessException)
            {
                // The journal reports a disk that cannot be written. The next round retries.
                Interlocked.CompareExchange(ref unwritten, stored, null);
                FileErrors.Ignore(() => File.SetLastWriteTimeUtc(path, Outdated));
            }
        }
    }
}
