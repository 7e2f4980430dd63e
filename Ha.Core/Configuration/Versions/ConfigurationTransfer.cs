using Ha.Core.Configuration.Reading;

namespace Ha.Core.Configuration.Versions;

/// <summary>A part of a configuration's text in transit between nodes.</summary>
/// <param name="Hash">SHA-256 of the whole text, in lower-case hexadecimal digits.</param>
/// <param name="Index">Zero-based.</param>
/// <param name="Data"><see cref="ConfigurationTransfer.ChunkBytes"/> bytes; the last chunk may be shorter.</param>
public sealed record ConfigurationChunk(
    ConfigurationVersion Version, string Hash, int Index, int Count, ReadOnlyMemory<byte> Data);

/// <param name="Hash">SHA-256 of its text.</param>
/// <param name="Missing">Ascending chunk indices, at most <see cref="ConfigurationTransfer.MaxRequested"/>.</param>
public sealed record ConfigurationRequest(ConfigurationVersion Version, string Hash, ImmutableArray<int> Missing);

public enum ChunkOutcome
{
    /// <summary>It was kept; others are missing.</summary>
    Kept,

    Repeated,

    /// <summary>All chunks have arrived, and the text has the announced hash.</summary>
    Complete,

    /// <summary>The hash is wrong, or duplicates of a chunk differ. All chunks were discarded.</summary>
    Corrupt,

    /// <summary>The chunk is invalid or unsolicited, and was ignored.</summary>
    Refused,
}

/// <param name="Text">The whole text; empty unless complete.</param>
/// <param name="Detail">Why it was rejected or found corrupt, for diagnosis; empty otherwise.</param>
public readonly record struct ChunkResult(ChunkOutcome Outcome, ReadOnlyMemory<byte> Text, string Detail);

/// <summary>
/// Transfers configurations in packet-sized chunks, which may be lost, duplicated or reordered. Keeps one transfer of
/// at most 4 MiB per peer. It has no timers: the engine repeats requests and abandons transfers.
/// </summary>
public sealed class ConfigurationTransfer
{
    /// <summary>The last chunk may be shorter.</summary>
    public const int ChunkBytes = 1000;

    public const int MaxChunks = (ConfigurationReader.MaxBytes + ChunkBytes - 1) / ChunkBytes;

    /// <summary>Keeps a request within one packet.</summary>
    public const int MaxRequested = 64;

    private readonly SortedDictionary<string, Assembly> assemblies = new(StringComparer.Ordinal);
    private readonly int maxPeers;

    public ConfigurationTransfer(int maxPeers) => this.maxPeers = maxPeers;

    public static int CountOf(int bytes) => Math.Max(1, (bytes + ChunkBytes - 1) / ChunkBytes);

    /// <param name="text">The text; not empty, at most 4 MiB.</param>
    public static ConfigurationChunk GetChunk(
        ConfigurationVersion version, string hash, ReadOnlyMemory<byte> text, int index)
    {
        if (text.Length is 0 or > ConfigurationReader.MaxBytes)
            throw new ArgumentException($"Cannot transfer a configuration of {text.Length} bytes.", nameof(text));
        var count = CountOf(text.Length);
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(index, count);
        var start = index * ChunkBytes;
        return new ConfigurationChunk(
            version, hash, index, count, text.Slice(start, Math.Min(ChunkBytes, text.Length - start)));
    }

    /// <summary>The requested chunks; empty if the request is for another text.</summary>
    public static ImmutableArray<ConfigurationChunk> GetRequestedChunks(
        ConfigurationRequest request, ConfigurationVersion version, string hash, ReadOnlyMemory<byte> text)
    {
        if (request.Version != version || request.Hash != hash) return [];
        var count = CountOf(text.Length);
        return [.. request.Missing.Take(MaxRequested).Where(index => index >= 0 && index < count).Distinct()
            .Select(index => GetChunk(version, hash, text, index))];
    }

    /// <summary>Starts or continues a download from a peer.</summary>
    /// <returns>The next request to send.</returns>
    public ConfigurationRequest Fetch(string peer, ConfigurationVersion version, string hash)
    {
        if (!assemblies.TryGetValue(peer, out var assembly) || assembly.Version != version || assembly.Hash != hash)
        {
            if (assembly is null && assemblies.Count >= maxPeers)
                throw new InvalidOperationException($"More than {maxPeers} peers are sending at the same time.");
            assemblies[peer] = assembly = new Assembly(version, hash);
        }

        return new ConfigurationRequest(version, hash, assembly.Missing());
    }

    public bool IsFetching(string peer) => assemblies.ContainsKey(peer);

    /// <summary>Accepts only chunks of a download that <see cref="Fetch"/> started.</summary>
    public ChunkResult Receive(string peer, ConfigurationChunk chunk)
    {
        if (!assemblies.TryGetValue(peer, out var assembly) || assembly.Version != chunk.Version
            || assembly.Hash != chunk.Hash)
        {
            return new ChunkResult(
                ChunkOutcome.Refused, default, $"version {chunk.Version} was not requested from {peer}");
        }

        var result = assembly.Add(chunk);
        if (result.Outcome is ChunkOutcome.Complete or ChunkOutcome.Corrupt) assemblies.Remove(peer);
        return result;
    }

    private sealed class Assembly(ConfigurationVersion version, string hash)
    {
        private byte[]?[] pieces = [];
        private int received;

        public ConfigurationVersion Version => version;

        public string Hash => hash;

        // The count is unknown until the first chunk arrives.
        public ImmutableArray<int> Missing()
        {
            if (pieces.Length == 0) return [0];
            var missing = ImmutableArray.CreateBuilder<int>();
            for (var i = 0; i < pieces.Length && missing.Count < MaxRequested; i++)
                if (pieces[i] is null) missing.Add(i);
            return missing.ToImmutable();
        }

        public ChunkResult Add(ConfigurationChunk chunk)
        {
            if (Validate(chunk) is { } problem) return new ChunkResult(ChunkOutcome.Refused, default, problem);
            if (pieces.Length == 0) pieces = new byte[chunk.Count][];
            if (pieces[chunk.Index] is { } known)
            {
                return known.AsSpan().SequenceEqual(chunk.Data.Span)
                    ? new ChunkResult(ChunkOutcome.Repeated, default, "")
                    : new ChunkResult(ChunkOutcome.Corrupt, default,
                        $"chunk {chunk.Index} of version {version} arrived twice with different content");
            }

            pieces[chunk.Index] = chunk.Data.ToArray();
            received++;
            if (received < pieces.Length) return new ChunkResult(ChunkOutcome.Kept, default, "");
            var text = Joined();
            return ConfigurationText.Hash(text) == hash ? new ChunkResult(ChunkOutcome.Complete, text, "")
                : new ChunkResult(ChunkOutcome.Corrupt, default,
                    $"version {version} does not match the announced hash {hash}");
        }

        private string? Validate(ConfigurationChunk chunk)
        {
            if (chunk.Count is < 1 or > MaxChunks) return $"chunk count {chunk.Count} is outside 1 to {MaxChunks}";
            if (pieces.Length > 0 && chunk.Count != pieces.Length)
                return $"chunk count {chunk.Count} differs from the earlier count {pieces.Length}";
            if (chunk.Index < 0 || chunk.Index >= chunk.Count) return $"chunk index {chunk.Index} is out of range";
            var isLast = chunk.Index == chunk.Count - 1;
            var good = isLast ? chunk.Data.Length is > 0 and <= ChunkBytes : chunk.Data.Length == ChunkBytes;
            return good ? null : $"chunk {chunk.Index} has an invalid size of {chunk.Data.Length} bytes";
        }

        private byte[] Joined()
        {
            var text = new byte[pieces.Sum(piece => piece!.Length)];
            var at = 0;
            foreach (var piece in pieces)
            {
                piece!.CopyTo(text, at);
                at += piece.Length;
            }

            return text;
        }
    }
}
