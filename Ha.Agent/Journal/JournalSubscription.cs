using System.Threading.Channels;

namespace Ha.Agent.Journal;

/// <summary>
/// Notifies one reader of new entries. Notifications coalesce, so after <see cref="News"/>, read the journal to its
/// end.
/// </summary>
internal sealed class JournalSubscription : IDisposable
{
    private readonly EventJournal journal;
    private readonly Channel<long> channel = Channel.CreateBounded<long>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest, SingleReader = true });

    internal JournalSubscription(EventJournal journal) => this.journal = journal;

    /// <summary>The last position, whenever it has grown; completed when the journal is closed.</summary>
    public ChannelReader<long> News => channel.Reader;

    internal void Notify(long position) => channel.Writer.TryWrite(position);

    internal void End() => channel.Writer.TryComplete();

    public void Dispose() => journal.Remove(this);
}
