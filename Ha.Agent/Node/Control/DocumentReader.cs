using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Control;

/// <summary>Parses cluster configurations off the heartbeat thread, one at a time to bound memory use.</summary>
internal sealed class DocumentReader(ClusterFacts facts, Func<ConfigurationDocument?> present)
{
    // Static, because it bounds the memory of the whole process.
    private static readonly SemaphoreSlim Turn = new(1, 1);

    public Task<ProposedConfiguration> ReadAsync(ReadOnlyMemory<byte> text, CancellationToken cancellation) =>
        InTurnAsync(() => ProposedConfiguration.Read(text, facts, present()), cancellation);

    /// <summary>Parses the configuration that a command submits, or derives the one that it chooses.</summary>
    public async Task<ReadCommand> ReadAsync(OperatorCommand command, CancellationToken cancellation) =>
        command.Kind != CommandKind.Configure ? new(command)
            : await InTurnAsync(() => ReadCommand.Of(command, facts, present()), cancellation);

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

    private static async Task<T> InTurnAsync<T>(Func<T> read, CancellationToken cancellation)
    {
        await Turn.WaitAsync(cancellation);
        try
        {
            return read();
        }
        finally
        {
            Turn.Release();
        }
    }
}
