using Ha.Agent.Linux.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.State;

/// <summary>The configurations that this node has.</summary>
/// <param name="Written">The history that is on disk.</param>
/// <param name="Sides">Set while this node runs another node's configuration instead of its own.</param>
internal readonly record struct NodeConfigurations(
    ConfigurationHistory History, ConfigurationHistory Written, ConfigurationSides? Sides = null)
{
    public bool HasWritten(ConfigurationVersion version) => Written.Current?.Version >= version;
}

/// <summary>
/// Persists the cluster configuration, operator intents and wait-for-all state on a dedicated thread, so that the loop
/// never waits. A failed write is reported once and retried.
/// </summary>
internal sealed class ConfigurationStore : IDisposable
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxFlush = TimeSpan.FromSeconds(2);

    private readonly string directory;
    private readonly Action<StorageReport> report;
    private readonly SemaphoreSlim wake = new(0);
    private readonly Thread thread;
    private ConfigurationHistory? unwritten;
    private ClusterIntents? unwrittenIntents;
    private bool unwrittenFullView;
    private volatile ConfigurationHistory current;
    private volatile ConfigurationHistory written;
    private volatile ConfigurationHistory? unwritable;
    private volatile ConfigurationSides? sides;
    private volatile bool ended;
    private bool failed;

    public ConfigurationStore(string directory, ConfigurationHistory start, Action<StorageReport> report)
    {
        this.directory = directory;
        this.report = report;
        (current, written) = (start, start);
        thread = BackgroundThread.Start("ha-config", Write);
    }

    public ConfigurationHistory Current => current;

    public NodeConfigurations State => new(current, written, sides);

    /// <summary>Whether the current history is on disk; null until the first attempt to write it has ended.</summary>
    public bool? IsStored => current is var history && ReferenceEquals(history, written) ? true
        : ReferenceEquals(history, unwritable) ? false : null;

    /// <summary>Called on the store's thread when <see cref="IsStored"/> may have changed.</summary>
    public required Action Attempted { get; init; }

    /// <summary>Loop thread only.</summary>
    public void Store(ConfigurationHistory history, ConfigurationSides? diverged = null)
    {
        (current, sides) = (history, diverged);
        Volatile.Write(ref unwritten, history);
        wake.Release();
    }

    /// <summary>Loop thread only.</summary>
    public void Store(ClusterIntents intents)
    {
        Volatile.Write(ref unwrittenIntents, intents);
        wake.Release();
    }

    public required FullViewFile FullView { get; init; }

    /// <summary>Records that this node has seen all others since boot. Loop thread only.</summary>
    public void RememberFullView()
    {
        Volatile.Write(ref unwrittenFullView, true);
        wake.Release();
    }

    public void Dispose()
    {
        ended = true;
        wake.Release();
        if (thread.Join(MaxFlush)) wake.Dispose();
    }

    private void Write()
    {
        do
        {
            wake.Wait(failed ? RetryPause : Timeout.InfiniteTimeSpan);
            WriteNewest();
        }
        while (!ended);
    }

    private void WriteNewest()
    {
        var history = Interlocked.Exchange(ref unwritten, null);
        var intents = Interlocked.Exchange(ref unwrittenIntents, null);
        var fullView = Interlocked.Exchange(ref unwrittenFullView, false);
        if (history is null && intents is null && !fullView) return;
        try
        {
            if (history is not null) ConfigurationFiles.Write(directory, history);
            written = history ?? written;
            if (intents is not null) ConfigurationFiles.Write(directory, intents);
            if (fullView) FullView.Write();
            if (failed) report(new StorageReport(directory, Works: true, StorageMessages.StorageWritable(directory)));
            failed = false;
        }
        catch (StateException e)
        {
            unwritable = history;
            // A newer value that has arrived in the meantime takes precedence.
            Interlocked.CompareExchange(ref unwritten, history, null);
            Interlocked.CompareExchange(ref unwrittenIntents, intents, null);
            if (fullView) Volatile.Write(ref unwrittenFullView, true);
            if (!failed) report(new StorageReport(directory, Works: false,
                StorageMessages.StorageStateUnsaved(e.Message)));
            failed = true;
        }

        if (history is not null) Attempted();
    }
}
