using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.Media;

/// <summary>
/// One medium line of ha.cf at work. Nothing waits or allocates per message. Belongs to the loop thread.
/// </summary>
internal interface IMedium : IDisposable
{
    /// <summary>The line of ha.cf.</summary>
    MediumDefinition Definition { get; }

    /// <summary>For poll; -1 while the medium is closed.</summary>
    int Descriptor { get; }

    /// <summary>Opens a closed medium, or one that fails, anew.</summary>
    /// <param name="problem">Why it did not work; null when it did.</param>
    bool TryReopen(out string? problem);

    /// <summary>Takes one waiting message.</summary>
    /// <param name="buffer">Receives it; 65,507 bytes hold any.</param>
    /// <param name="now">The time.</param>
    Reception Receive(Span<byte> buffer, MonotonicTime now);

    /// <summary>Sends one message, or puts it where it waits for its turn.</summary>
    SendResult Send(ReadOnlySpan<byte> datagram, MonotonicTime now);
}
