namespace Ha.Agent.Node.Media;

/// <param name="Length">Bytes in the buffer; 0 is a real, empty datagram when the status is <see
/// cref="ReceiveStatus.Datagram"/>.</param>
/// <param name="Source">The sender's address, IPv4 mapped into IPv6.</param>
/// <param name="ToAll">True when it was sent to a broadcast or multicast address.</param>
/// <param name="Local">The local address that received it; 0 if that is unknown.</param>
internal readonly record struct Reception(
    ReceiveStatus Status, int Length = 0, UInt128 Source = default, bool ToAll = false, UInt128 Local = default);

internal enum ReceiveStatus
{
    Datagram = 0,

    /// <summary>Nothing more is waiting.</summary>
    Nothing = 1,

    /// <summary>A datagram larger than the buffer: its rest is lost, it cannot be authenticated.</summary>
    Oversized = 2,

    /// <summary>A one-time socket error; the medium may still work.</summary>
    Failed = 3,
}

/// <param name="ErrorNumber">The errno; 0 on success.</param>
internal readonly record struct SendResult(SendStatus Status, int ErrorNumber = 0);

internal enum SendStatus
{
    /// <summary>Handed to the kernel.</summary>
    Sent = 0,

    /// <summary>This datagram is lost (buffer full, filtered, too long); the medium works.</summary>
    Lost = 1,

    /// <summary>The medium cannot send: reopen it.</summary>
    MediumFailed = 2,

    /// <summary>Queued on a slow link.</summary>
    Waits = 3,
}
