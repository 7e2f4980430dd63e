using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Journal;

/// <summary>
/// This node's bounded event journal. Appending never blocks: entries go to a ring buffer that a separate thread writes
/// to disk. During a disk failure, entries overwritten in the ring are counted and reported.
/// </summary>
internal sealed class EventJournal : IDisposable
{
    private const int MaxBatch = 256;

    private readonly Lock gate = new();
    private readonly JournalEntry?[] ring;
    private readonly JournalOptions options;
    private readonly JournalFiles files;
    private readonly Action<StorageReport> report;
    private readonly AutoResetEvent work = new(initialState: false);
    private readonly Thread writer;
    private long firstInMemory;
    private long last;
    private long written;
    private long lost;
    private long lostBefore;
    private bool failed;
    private volatile bool closed;

    /// <summary>Positions continue from the stored journal, also after a crash.</summary>
    /// <param name="report">Called once when the disk fails and once when it recovers; must not throw.</param>
    public EventJournal(JournalOptions options, Action<StorageReport> report)
    {
        this.options = options;
        this.report = report;
        ring = new JournalEntry?[options.MemoryEntries];
        files = new JournalFiles(options);
        last = written = Recover();
        firstInMemory = last + 1;
        writer = BackgroundThread.Start("journal", Write);
    }

    /// <summary>Position of the newest entry; 0 when there has never been one.</summary>
    public long LastPosition
    {
        get
        {
            lock (gate) return last;
        }
    }

    /// <summary>Never blocks or touches the disk, so any thread may call it, including the loop.</summary>
    /// <param name="wasMissed">Whether it was fetched from another node afterwards.</param>
    public void Append(ClusterEvent happened, bool wasMissed = false)
    {
        lock (gate)
        {
            last++;
            ring[last % ring.Length] = new JournalEntry(last, happened) { WasMissed = wasMissed };
            firstInMemory = Math.Max(firstInMemory, last - ring.Length + 1);
        }

        if (!closed) work.Set();
    }

    /// <summary>Entries after a position, oldest first; empty when there is nothing newer.</summary>
    /// <param name="after">The last position already known; 0 is before the oldest kept.</param>
    /// <exception cref="StateException">Older entries are wanted and the disk cannot be read.</exception>
    public ImmutableArray<JournalEntry> Read(long after, int limit)
    {
        while (true)
        {
            long boundary;
            lock (gate)
            {
                boundary = firstInMemory;
                if (after + 1 >= boundary) return FromMemory_NeedsLock(after, limit);
            }

            var older = files.Read(after, boundary, limit);
            // A caller takes a short page for the end, so it must be filled from memory.
            if (older.Count == limit) return [.. older];
            if (older.Count > 0) return [.. older, .. NewestAfter(older[^1].Position, boundary, limit - older.Count)];

            // Rotated away or never written: continue from memory, unless the ring has advanced meanwhile.
            after = boundary - 1;
        }
    }

    private ImmutableArray<JournalEntry> NewestAfter(long position, long boundary, int limit)
    {
        lock (gate)
        {
            // Memory has moved on meanwhile: the rest comes with the next page.
            return boundary == firstInMemory || position + 1 >= firstInMemory
                ? FromMemory_NeedsLock(Math.Max(position, firstInMemory - 1), limit) : [];
        }
    }

    public void Dispose()
    {
        if (closed) return;
        closed = true;
        work.Set();
        var ended = writer.Join(options.FlushAtEnd);

        // The writer is stuck on a hung disk; its descriptors close with the process.
        if (!ended) return;
        work.Dispose();
        files.Dispose();
    }

    // Positions must never decrease, or readers would take new events for old ones. The clock exceeds any journal's
    // count.
    private long Recover()
    {
        try
        {
            return files.Recover();
        }
        catch (StateException unreadable)
        {
            failed = true;
            report(new StorageReport("journal", Works: false,
                StorageMessages.StorageJournalUnreadable(ring.Length, unreadable.Message)));
            return DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        }
    }

    private ImmutableArray<JournalEntry> FromMemory_NeedsLock(long after, int limit)
    {
        var count = (int)Math.Clamp(last - after, 0, limit);
        var entries = ImmutableArray.CreateBuilder<JournalEntry>(count);
        for (var position = after + 1; position <= after + count; position++)
            entries.Add(ring[position % ring.Length]!);
        return entries.MoveToImmutable();
    }

    private void Write()
    {
        while (true)
        {
            work.WaitOne(failed ? options.RetryInterval : Timeout.InfiniteTimeSpan);
            var ending = closed;
            while (TakeBatch() is { Count: > 0 } batch && Store(batch))
            {
                // One batch after the other.
            }

            if (ending) return;
        }
    }

    /// <summary>
    /// The oldest entries that are not on disk; those that fell out of memory meanwhile are counted as lost.
    /// </summary>
    private List<JournalEntry> TakeBatch()
    {
        lock (gate)
        {
            if (written + 1 < firstInMemory)
            {
                lost += firstInMemory - written - 1;
                lostBefore = firstInMemory;
                written = firstInMemory - 1;
            }

            return [.. FromMemory_NeedsLock(written, MaxBatch)];
        }
    }

    private bool Store(List<JournalEntry> batch)
    {
        try
        {
            files.Append(batch, batch.Any(entry => entry.Event.Severity >= EventSeverity.Warning));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (!failed)
            {
                report(new StorageReport("journal", Works: false,
                    StorageMessages.StorageJournalUnwritable(options.Directory, ring.Length, failure.Message)));
            }

            failed = true;
            return false;
        }

        written = batch[^1].Position;
        if (!failed && lost == 0) return true;
        if (!failed)
            report(new StorageReport("journal", Works: false, StorageMessages.StorageJournalOverrun(lost, lostBefore)));
        failed = true;
        // More may have fallen out of memory while this batch was written: report one recovery, with one count.
        if (written < LastPosition) return true;
        report(new StorageReport("journal", Works: true, lost == 0
            ? StorageMessages.StorageJournalRecovered(options.Directory)
            : StorageMessages.StorageJournalRecoveredWithLoss(options.Directory, lost, lostBefore)));
        failed = false;
        lost = 0;
        return true;
    }
}
