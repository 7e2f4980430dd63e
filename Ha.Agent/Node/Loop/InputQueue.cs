using Ha.Core.Contracts;
using Ha.Core.Driver;
using Microsoft.Win32.SafeHandles;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Queues inputs from other threads for the engine. Operation results, parsed configurations, media changes and
/// shutdown are always accepted, because there is at most one per request, medium or signal. The rest is limited: <see
/// cref="MaxCommands"/> commands, <see cref="MaxReports"/> each of reports and peer messages, <see cref="MaxPings"/>
/// ping results and one load average.
/// </summary>
internal sealed class InputQueue : IDisposable
{
    public const int MaxCommands = 64;

    public const int MaxReports = 64;

    public const int MaxPings = 256;

    private readonly Inbox<ClusterInput> waiting = new();
    private readonly SafeFileHandle wake = LoopCalls.NewEvent();
    private int commands;
    private int reports;
    private int loads;
    private int pings;
    private int peerMessages;

    /// <summary>Readable while something waits or <see cref="Wake"/> was called.</summary>
    public int Descriptor => (int)wake.DangerousGetHandle();

    /// <summary>False if too many inputs of this kind are queued.</summary>
    public bool TryPost(ClusterInput input)
    {
        if (!Admit(input)) return false;
        waiting.Add(input);
        Wake();
        return true;
    }

    /// <summary>Sends a message to other nodes. Returns the error, or null.</summary>
    public string? SendToPeers(PeerMessage message)
    {
        var side = new SendSideMessage(message.Node, message.Topic, message.Text);
        return side.IsConfidential ? $"the topic {message.Topic} is reserved for agents"
            : side.IsTooLong ? $"the message exceeds {side.MaxLength} characters"
            : TryPost(side) ? null : "too many messages are queued; retry later";
    }

    /// <summary>Wakes the loop without an input.</summary>
    public void Wake() => LoopCalls.Signal(wake);

    /// <summary>Loop only: clears the wake-up. Call it before taking the inputs.</summary>
    public void Awake() => LoopCalls.Clear(wake);

    /// <summary>Loop only: the next input.</summary>
    public bool TryTake(out ClusterInput input)
    {
        if (!waiting.TryTake(out input!)) return false;
        switch (input)
        {
            case OperatorCommanded: Interlocked.Decrement(ref commands); break;
            case ShellReported: Interlocked.Decrement(ref reports); break;
            case LoadSampled: Interlocked.Decrement(ref loads); break;
            case PingCompleted: Interlocked.Decrement(ref pings); break;
            case SendSideMessage: Interlocked.Decrement(ref peerMessages); break;
        }

        return true;
    }

    public void Dispose() => wake.Dispose();

    private bool Admit(ClusterInput input) => input switch
    {
        OperatorCommanded => Admit(ref commands, MaxCommands),
        ShellReported => Admit(ref reports, MaxReports),
        LoadSampled => Admit(ref loads, 1),
        PingCompleted => Admit(ref pings, MaxPings),
        SendSideMessage => Admit(ref peerMessages, MaxReports),
        _ => true,
    };

    private static bool Admit(ref int count, int limit)
    {
        if (Interlocked.Increment(ref count) <= limit) return true;
        Interlocked.Decrement(ref count);
        return false;
    }
}
