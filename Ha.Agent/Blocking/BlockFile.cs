using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Blocking;

/// <summary>
/// Stores the table as one page a line, each after its checksum. A change appends a line, so that it costs the same
/// with any number of blocks. The file is rewritten when half of it is outdated.
/// </summary>
internal sealed class BlockFile(string stateDirectory)
{
    private const int Slack = 1000, ChecksumBytes = 4;

    private readonly string path = Path.Combine(stateDirectory, "blocks");
    private int stored;
    private bool isBehind;

    public bool Exists => File.Exists(path);

    /// <returns>The number of damaged lines, which it has skipped.</returns>
    public int Load(BlockTable table)
    {
        var damaged = 0;
        foreach (var line in Exists ? File.ReadLines(path) : [])
        {
            var bytes = new byte[line.Length];
            if (Convert.TryFromBase64String(line, bytes, out var length) && length >= ChecksumBytes
                && bytes[ChecksumBytes..length] is var page && bytes.AsSpan().StartsWith(Checksum(page))
                && BlockPages.Read(page) is { } entries)
            {
                entries.ForEach(table.Merge);
                stored += entries.Count;
            }
            else damaged++;
        }

        _ = table.TakeChanges();
        isBehind = damaged > 0;
        return damaged;
    }

    /// <summary>After a failure, the next call writes the whole table.</summary>
    public void Save(BlockTable table, List<BlockEntry> changes)
    {
        var isWhole = isBehind || stored + changes.Count > (2 * table.Count) + Slack;
        if (!isWhole && changes.Count == 0) return;
        isBehind = true;
        if (isWhole || !Exists)
        {
            DurableFile.Replace(path, PrivateFile.Mode, file => Write(file, table.All));
            stored = table.Count;
        }
        else
        {
            using var file = new FileStream(path, FileMode.Append);
            Write(file, changes);
            file.Flush(flushToDisk: true);
            stored += changes.Count;
        }

        isBehind = false;
    }

    private static byte[] Checksum(byte[] page) => SHA256.HashData(page)[..ChecksumBytes];

    private static void Write(FileStream file, IEnumerable<BlockEntry> entries)
    {
        foreach (var (page, _) in BlockPages.Write(entries))
            file.Write(Encoding.ASCII.GetBytes(Convert.ToBase64String([.. Checksum(page), .. page]) + "\n"));
    }
}
