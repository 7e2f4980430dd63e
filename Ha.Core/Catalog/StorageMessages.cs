namespace Ha.Core.Catalog;

public static class StorageMessages
{
    public static Message StorageLogUnwritable(string path, string detail) =>
        Message.Of($"Cannot write the log to {path}: {detail.TrimEnd('.')}. Log lines are dropped until it recovers.");

    public static Message StorageWritable(string path) => Message.Of($"Writing to {path} works again.");

    public static Message StorageJournalUnreadable(int capacity, string detail) =>
        Message.Of($"The event journal is unavailable: {detail.TrimEnd('.')}. "
            + $"Only the last {capacity} events are kept, in memory.");

    public static Message StorageJournalUnwritable(string path, int capacity, string detail) =>
        Message.Of($"Cannot write the event journal in {path}: {detail.TrimEnd('.')}. "
            + $"Only the last {capacity} events are kept, in memory. Free disk space or repair the disk.");

    public static Message StorageJournalOverrun(long lost, long position) =>
        Message.Of($"The event journal could not keep up and lost {lost} {Events(lost)} before position {position}.");

    public static Message StorageJournalRecovered(string path) =>
        Message.Of($"The event journal in {path} is being written again. No events were lost.");

    public static Message StorageJournalRecoveredWithLoss(string path, long lost, long position) =>
        Message.Of($"The event journal in {path} is being written again. "
            + $"It lost {lost} {Events(lost)} before position {position}.");

    public static Message StorageStateUnsaved(string detail) =>
        Message.Of($"Cannot save the cluster state on this node: {detail.TrimEnd('.')}. The agent keeps retrying.");

    public static Message StorageVersionUnsaved(string node) =>
        Message.Of($"The configuration is active, but {node} cannot write it to its disk, so a restart may lose it. "
            + $"The agent keeps retrying; fix the cause that `ha-agent status` shows.");

    public static Message StorageDirectoryUnwritable(string path, string detail) =>
        Message.Of($"Cannot write to the state directory {path}: {detail.TrimEnd('.')}. "
            + $"The node stays in service and keeps retrying.");

    private static string Events(long count) => count == 1 ? "event" : "events";
}
