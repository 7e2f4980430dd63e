namespace Ha.Core.Configuration.Versions;

/// <summary>
/// Downloads a configuration from one peer, with retries. It requests a few chunks at a time, so that they never crowd
/// out heartbeats.
/// </summary>
internal sealed class ConfigurationFetch
{
    /// <summary>The number of chunks in flight.</summary>
    public const int Window = 8;

    private readonly ConfigurationTransfer transfer = new(maxPeers: 1);
    private int awaited;

    public ConfigurationFetch(string peer, ConfigurationVersion version, string hash, MonotonicTime now)
    {
        (Peer, Version, Hash, Progress) = (peer, version, hash, now);
    }

    public string Peer { get; }

    public ConfigurationVersion Version { get; }

    /// <summary>SHA-256 of its text.</summary>
    public string Hash { get; }

    /// <summary>When the last chunk arrived, or the download began.</summary>
    public MonotonicTime Progress { get; private set; }

    /// <summary>When to request the missing chunks again.</summary>
    public MonotonicTime RetryAt { get; private set; }

    /// <summary>The number of the <see cref="Driver.ReadDocument"/> that validates it; 0 during the download.</summary>
    public long Reading { get; private set; }

    /// <summary>Stops the retries, because the download is complete.</summary>
    public void BeginReading(long number) => (Reading, RetryAt) = (number, MonotonicTime.Never);

    /// <summary>Whether all requested chunks have arrived.</summary>
    public bool IsAnswered => awaited == 0;

    /// <summary>Creates the next request.</summary>
    public ConfigurationRequest NextRequest(MonotonicTime now, TimeSpan pause)
    {
        var all = transfer.Fetch(Peer, Version, Hash);
        var request = all with { Missing = [.. all.Missing.Take(Window)] };
        awaited = request.Missing.Length;
        RetryAt = now + pause;
        return request;
    }

    public bool Awaits(string peer, ConfigurationChunk chunk) =>
        Peer == peer && Version == chunk.Version && Hash == chunk.Hash;

    public ChunkResult Take(ConfigurationChunk chunk, MonotonicTime now)
    {
        var result = transfer.Receive(Peer, chunk);
        if (result.Outcome == ChunkOutcome.Kept)
        {
            Progress = now;
            awaited = Math.Max(0, awaited - 1);
        }

        return result;
    }
}
