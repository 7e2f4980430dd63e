namespace Ha.Agent.Control;

/// <summary>Parses cluster configurations off the heartbeat thread, one at a time to bound memory use.</summary>
internal sealed class DocumentReader(ClusterFacts facts, Func<ConfigurationDocument?> present)
{
    // Static, because it bounds the memory of the whole process.
    private static readonly SemaphoreSlim Turn = new(1, 1);

    public async Task<ProposedConfiguration> ReadAsync(ReadOnlyMemory<byte> text, CancellationToken cancellation)
    {
        await Turn.WaitAsync(cancellation);
        try
        {
            return ProposedConfiguration.Read(text, facts, present());
        }
        finally
        {
            Turn.Release();
        }
    }

    /// <summary>Parses for the engine in the background, and posts the result.</summary>
    public static void Read(ReadDocument request, Func<ClusterInput, bool> post) => ThreadPool.QueueUserWorkItem(_ =>
    {
        Turn.Wait();
        try
        {
            post(request.Read());
        }
        finally
        {
            Turn.Release();
        }
    });
}
