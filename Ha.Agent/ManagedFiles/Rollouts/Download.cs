using System.IO.Compression;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Assembles and verifies the missing blobs of one <see cref="BlobTransfer.Fetch"/>.</summary>
internal sealed class Download(IStoreDisk disk, string peer, IEnumerable<IEnumerable<string>> stages, bool isOptional)
{
    private readonly IEnumerator<IEnumerable<string>> _stages = stages.GetEnumerator();
    private readonly HashSet<string> _listed = [];
    private readonly Queue<string> _missing = new();
    private byte[] _buffer = [];
    private int _offset;
    private string? _failure;

    /// <summary>Whether it skips the blobs that the peer lacks.</summary>
    public bool IsOptional => isOptional;

    /// <summary>Whether nothing is left to request, after <see cref="Advance"/>.</summary>
    public bool IsDone => _missing.Count == 0;

    /// <summary>Whether the current step has asked for it.</summary>
    public bool IsWanted { get; set; }

    /// <summary>When the next request is due.</summary>
    public MonotonicTime RequestAt { get; set; } = MonotonicTime.LongAgo;

    public static string Lacks(string node) =>
        $"the content of a file is missing or damaged in the store of {node}; check its disk, and put the file again";

    /// <summary>Lists the next stage when the previous one is stored, and returns whether all are.</summary>
    public bool Advance()
    {
        if (_failure is not null) throw new IOException(_failure);
        while (_missing.Count == 0 && _stages.MoveNext())
        {
            foreach (var hash in _stages.Current)
            {
                if (_listed.Add(hash) && !disk.HasBlob(hash)) _missing.Enqueue(hash);
            }
        }

        return IsDone;
    }

    public BlobRequest NextRequest() => new([.. _missing.Take(BlobTransfer.MaxBlobsPerChunk)], _offset);

    /// <summary>Ignores a part that is out of order.</summary>
    public void Receive(BlobPart part)
    {
        if (!_missing.TryPeek(out var hash) || part.Hash != hash) return;
        if (part.Data is null)
        {
            if (!isOptional) _failure = Lacks(peer);
        }
        else
        {
            if (part.Offset != _offset || part.Length is < 0 or > FileSet.MaxFileBytes) return;
            if (_offset == 0) _buffer = new byte[part.Length];
            if (!part.Data.AsSpan().TryCopyTo(_buffer.AsSpan(_offset))) return;
            (_offset, RequestAt) = (_offset + part.Data.Length, MonotonicTime.LongAgo);
            if (_offset < _buffer.Length) return;
            // Damaged data fails the comparison of the hash.
            if (part.Unpacked is > 0 and <= FileSet.MaxFileBytes && new byte[part.Unpacked.Value] is var content
                && BrotliDecoder.TryDecompress(_buffer, content, out _)) _buffer = content;
            Store(hash);
        }

        _missing.Dequeue();
        (_buffer, _offset, RequestAt) = ([], 0, MonotonicTime.LongAgo);
    }

    private void Store(string hash)
    {
        try
        {
            if (disk.AddBlob(_buffer) != hash) _failure = Lacks(peer);
        }
        catch (Exception error) when (RevisionStore.IsFailure(error))
        {
            _failure = error.Message;
        }
    }
}
