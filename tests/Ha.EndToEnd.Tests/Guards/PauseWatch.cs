using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests.Guards;

/// <summary>How late a node's heartbeat was at most, as its agent measures it and tells each second.</summary>
internal sealed class PauseWatch : IDisposable
{
    private static readonly TimeSpan Again = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);
    private readonly CancellationTokenSource stop = new();
    private readonly Thread thread;
    private readonly Lock gate = new();
    private double longest;
    private int received;

    internal PauseWatch(HaNode node)
    {
        thread = new Thread(() =>
        {
            do ControlClient.Follow(node.Node, Take, stop.Token);
            while (!stop.Token.WaitHandle.WaitOne(Again));
        }) { IsBackground = true, Name = "pauses of " + node.Node.Name };
        thread.Start();
    }

    /// <summary>Begins anew. What the agent tells covers the minute before as well.</summary>
    internal void Begin()
    {
        lock (gate) longest = 0;
    }

    /// <summary>The longest so far, with what happened just now: milliseconds.</summary>
    internal double Longest()
    {
        int before;
        lock (gate) before = received;
        // The next sign may have been made before.
        LabClock.WaitUntil(() =>
        {
            lock (gate) return received >= before + 2;
        }, WaitTimeout, () => "the agent gives no sign of life");
        lock (gate) return longest;
    }

    public void Dispose()
    {
        stop.Cancel();
        thread.Join();
        stop.Dispose();
    }

    private void Take(ControlPush reported)
    {
        if (reported is not AlivePush(var sign)) return;
        lock (gate)
        {
            longest = Math.Max(longest, Math.Max(sign.WorstLatenessMs, sign.LastLoopMs));
            received++;
        }
    }
}
