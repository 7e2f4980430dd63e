using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Media;

/// <summary>A medium of ha.cf. Never blocks or allocates per message. Belongs to the loop thread.</summary>
internal interface IMedium : IDisposable
{
    MediumDefinition Definition { get; }

    /// <summary>For poll; -1 while the medium is closed.</summary>
    int Descriptor { get; }

    /// <summary>Reopens a closed or failing medium.</summary>
    bool TryReopen(out string? problem);

    /// <summary>Takes one waiting message.</summary>
    /// <param name="buffer">Receives it; 65,507 bytes hold any.</param>
    Reception Receive(Span<byte> buffer, MonotonicTime now);

    /// <summary>Sends or queues one message.</summary>
    SendResult Send(ReadOnlySpan<byte> datagram, MonotonicTime now);
}
