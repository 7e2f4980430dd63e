using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Resources;

/// <summary>Who works for the heartbeat loop, which waits for none of them.</summary>
public sealed class WorkerThreadsTests
{
    [Fact]
    public void MorePiecesThanThreads_AsManyAtOnceAsAllowed_AndAllAreDone()
    {
        const int MaxThreads = 5;
        using var end = new ManualResetEventSlim();
        var (begun, done) = (0, 0);
        using var threads = new WorkerThreads("test", MaxThreads, () =>
        {
            Interlocked.Increment(ref begun);
            end.Wait();
            Interlocked.Increment(ref done);
        });

        for (var piece = 0; piece < 2 * MaxThreads; piece++) threads.Offer();
        Wait.Until(() => Volatile.Read(ref begun) == MaxThreads, "every thread is at work");
        end.Set();

        Wait.Until(() => Volatile.Read(ref done) == 2 * MaxThreads, "all is done");
    }

    [Fact]
    public void AllAreAtWork_TheNextPieceFindsAThreadWithoutWaitingForAny()
    {
        using var end = new ManualResetEventSlim();
        var begun = 0;
        using var threads = new WorkerThreads("test", 16, () =>
        {
            Interlocked.Increment(ref begun);
            end.Wait();
        });

        for (var piece = 1; piece <= 16; piece++)
        {
            threads.Offer();
            Wait.Until(() => Volatile.Read(ref begun) == piece, $"piece {piece} has begun");
        }

        end.Set();
    }
}
