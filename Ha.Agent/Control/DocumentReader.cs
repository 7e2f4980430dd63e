using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Agent.Control;

/// <summary>
/// Reads cluster configurations, whoever sent them, an operator or another node: away from the heartbeats, and one at a
/// time, because many large ones at once would cost the memory of all of them.
/// </summary>
/// <param name="facts">The cluster it is for.</param>
/// <param name="present">The configuration that holds; null: none.</param>
internal sealed class DocumentReader(ClusterFacts facts, Func<ConfigurationDocument?> present)
{
    // Of this process, whose memory it saves.
    private static readonly SemaphoreSlim Turn = new(1, 1);

    /// <summary>Reads what an operator wants to hold next.</summary>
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

    /// <summary>Reads what the engine asks for, and hands it the answer. Does not wait.</summary>
    public static void Read(ReadDocument asked, Func<ClusterInput, bool> answer) => ThreadPool.QueueUserWorkItem(_ =>
    {
        Turn.Wait();
        try
        {
            answer(asked.Read());
        }
        finally
        {
            Turn.Release();
        }
    });
}
