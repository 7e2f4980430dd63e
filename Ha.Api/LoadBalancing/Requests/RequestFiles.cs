using System.Buffers;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>
/// The request lines of one node, in append-only files that are named after their first line's time. The oldest file
/// is deleted when the limit is reached. One thread appends, and any number may read.
/// </summary>
internal sealed class RequestFiles(string directory, long maxBytes, TimeSpan maxAge, TimeProvider clock) : IDisposable
{
    private const int Segments = 16;
    private const int BlockBytes = 64 << 10;
    private const string Extension = ".log";

    private static readonly TimeSpan MaxSegmentAge = TimeSpan.FromHours(6);

    private FileStream? current;
    private long openedAt, lastMicros;

    /// <summary>Returns false to stop the reading.</summary>
    /// <param name="lines">Whole lines, each with its line feed.</param>
    public delegate bool BlockReader(ReadOnlySpan<byte> lines);

    /// <param name="lines">Whole lines, each with its line feed.</param>
    /// <exception cref="IOException">The lines are lost.</exception>
    public void Append(ReadOnlySpan<byte> lines)
    {
        var first = new RequestLine(lines).Micros;
        // After a step of the clock, too, so that the lines of each file stay in order.
        if (current?.Position >= maxBytes / Segments || clock.GetElapsedTime(openedAt) >= MaxSegmentAge
            || first < lastMicros) Dispose();
        lastMicros = first;
        try
        {
            (current ??= Open(first)).Write(lines);
        }
        catch (IOException)
        {
            // The next file begins with a whole line.
            Dispose();
            throw;
        }
    }

    /// <summary>Deletes the files that are too old, and the oldest ones beyond the size limit.</summary>
    public void Prune()
    {
        var (kept, oldest) = (maxBytes / Segments, clock.GetUtcNow().UtcDateTime - maxAge);
        foreach (var file in NewestFirst())
        {
            if ((kept += file.Length) > maxBytes || file.LastWriteTimeUtc < oldest) file.Delete();
        }
    }

    /// <summary>Reads the files that begin before a time, from the newest line to the oldest.</summary>
    public void ReadBackwards(long beforeMicros, BlockReader read, CancellationToken cancel)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(BlockBytes);
        try
        {
            foreach (var file in NewestFirst().Where(file => StartOf(file) < beforeMicros))
            {
                if (!ReadBackwards(file, buffer, read, cancel)) return;
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    public void Dispose()
    {
        current?.Dispose();
        current = null;
    }

    private static long StartOf(FileInfo file) =>
        long.TryParse(Path.GetFileNameWithoutExtension(file.Name), out var micros) ? micros : 0;

    private static bool ReadBackwards(FileInfo file, byte[] buffer, BlockReader read, CancellationToken cancel)
    {
        try
        {
            using var handle = File.OpenHandle(file.FullName, share: FileShare.ReadWrite | FileShare.Delete);
            for (var end = RandomAccess.GetLength(handle); end > 0;)
            {
                cancel.ThrowIfCancellationRequested();
                var start = Math.Max(0, end - buffer.Length);
                var block = buffer.AsSpan(0, RandomAccess.Read(handle, buffer.AsSpan(0, (int)(end - start)), start));
                // The next block has the first line. A last line without its end is being written, or was torn.
                var (first, last) = (start == 0 ? 0 : block.IndexOf((byte)'\n') + 1, block.LastIndexOf((byte)'\n') + 1);
                if (!read(block[first..last])) return false;
                end = first < block.Length ? start + first : start;
            }
        }
        catch (FileNotFoundException)
        {
            // It was pruned.
        }

        return true;
    }

    private List<FileInfo> NewestFirst() => !Directory.Exists(directory) ? []
        : [.. new DirectoryInfo(directory).EnumerateFiles("*" + Extension).OrderByDescending(StartOf)];

    private FileStream Open(long micros)
    {
        const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Directory.CreateDirectory(Path.GetDirectoryName(directory)!, OwnerOnly | UnixFileMode.UserExecute);
        Directory.CreateDirectory(directory, OwnerOnly | UnixFileMode.UserExecute);
        Prune();
        openedAt = clock.GetTimestamp();
        return new(Path.Join(directory, $"{micros}{Extension}"), new FileStreamOptions
        {
            Mode = FileMode.Append, Access = FileAccess.Write, Share = FileShare.ReadWrite | FileShare.Delete,
            BufferSize = 0, UnixCreateMode = OwnerOnly,
        });
    }
}
