using System.Buffers;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>Pushes the latest snapshot (a slow client skips some), every event in order, and keepalives.</summary>
internal sealed class Subscription(ControlSources sources, Func<ReadOnlyMemory<byte>, CancellationToken, Task> send)
{
    private const int Page = 100;

    // The runtime's timers use a coarse clock, and may fire this much too early.
    private static readonly TimeSpan TimerError = TimeSpan.FromMilliseconds(10);

    /// <summary>Pushes until it is cancelled or sending fails.</summary>
    public async Task RunAsync(long? after, CancellationToken cancellation)
    {
        using var updates = sources.Publication.Subscribe();
        var position = after is { } given ? sources.Position(given) : sources.NewestEvent();
        long sent = 0;
        var received = sources.Messages.Last;
        var nextAlive = LoopClocks.Monotonic;
        while (true)
        {
            if (sources.Publication.Current is { } published && published.Number != sent)
            {
                await send(published.PushLine, cancellation);
                sent = published.Number;
            }

            (var messages, received) = sources.Messages.After(received);
            foreach (var message in messages)
                await send(ControlLine.Of(new MessagePush(message)), cancellation);
            var more = await PushEventsAsync(position, cancellation);
            var all = more == position;
            position = more;
            if (nextAlive - LoopClocks.Monotonic <= TimerError)
            {
                nextAlive = LoopClocks.Monotonic + LoopClocks.UntilPoll(ControlProtocol.AliveInterval);
                await send(ControlLine.Of(new AlivePush(sources.AliveSign())), cancellation);
            }

            if (all) await updates.WaitAsync(Left(nextAlive), cancellation);
        }
    }

    private static TimeSpan Left(Core.Primitives.MonotonicTime until)
    {
        var left = until - LoopClocks.Monotonic;
        return left > TimeSpan.Zero ? left : TimeSpan.Zero;
    }

    private async Task<long> PushEventsAsync(long position, CancellationToken cancellation)
    {
        var entries = sources.ReadEvents(position, Page);
        if (entries.Length == 0) return position;
        var lines = new ArrayBufferWriter<byte>();
        foreach (var entry in entries) lines.Write(ControlLine.Of(new EntryPush(entry)));
        await send(lines.WrittenMemory, cancellation);
        return entries[^1].Position;
    }
}
