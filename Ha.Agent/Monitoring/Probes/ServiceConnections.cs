using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// TCP connections that show whether a process runs on a peer. Its kernel completes the handshake, but only a process
/// can then send data, or close its side in turn, whatever its protocol. No call blocks.
/// </summary>
internal sealed class ServiceConnections(Action answered) : IDisposable
{
    public const int Max = 8;

    /// <summary>Shorter than the kernel's pause before it repeats a SYN.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(900);

    private readonly List<Attempt> attempts = [];
    private MonotonicTime lastUntil = MonotonicTime.LongAgo;
    private bool isLastConnected;
    private bool isLastAccepted;

    /// <summary>The peer has accepted the SYN that was sent as a frame beside the last connection.</summary>
    public void NoteAcceptance() => isLastAccepted = true;

    public void Open(IPEndPoint port, MonotonicTime now)
    {
        // Only this node's own firewall or routes stop the socket and not the frame, and they must cause no failover.
        if (isLastAccepted && !isLastConnected && now < lastUntil) answered();
        (lastUntil, isLastConnected, isLastAccepted) = (now + Timeout, false, false);
        if (attempts.Count == Max) Close(attempts[0]);
        ProbeSocket? connection = null;
        try
        {
            connection = ProbeSocket.Tcp(port, Timeout);
            connection.ResetOnClose();
            connection.EndAtNode(atProcess: true);
            connection.BeginConnect(port);
            attempts.Add(new(connection, lastUntil));
        }
        catch (SocketException)
        {
            connection?.Dispose();
        }
    }

    /// <summary>Writes what to wait for into <see cref="Max"/> entries.</summary>
    public void Describe(Span<PollEntry> waits)
    {
        waits.Fill(new PollEntry { Descriptor = -1 });
        for (var i = 0; i < attempts.Count; i++)
        {
            waits[i].Descriptor = (int)attempts[i].Connection.Socket.Handle;
            waits[i].Events = attempts[i].IsConnected ? Libc.PollIn : Libc.PollOut;
        }
    }

    public void Advance(MonotonicTime now)
    {
        for (var i = attempts.Count - 1; i >= 0; i--)
        {
            if (now >= attempts[i].Until || HasEnded(attempts[i])) Close(attempts[i]);
        }
    }

    public void Dispose()
    {
        while (attempts is [var first, ..]) Close(first);
    }

    private bool HasEnded(Attempt attempt)
    {
        var socket = attempt.Connection.Socket;
        try
        {
            if (attempt.IsConnected)
            {
                if (!socket.Poll(0, SelectMode.SelectRead)) return false;
                answered();
                return true;
            }

            if (!socket.Poll(0, SelectMode.SelectWrite) && !socket.Poll(0, SelectMode.SelectError)) return false;
            attempt.Connection.EndConnect();
            (attempt.IsConnected, isLastConnected) = (true, true);
            socket.Shutdown(SocketShutdown.Send);
            return false;
        }
        catch (SocketException e)
        {
            // An access rule of the service rejects this node at once.
            if (attempt.IsConnected || e.SocketErrorCode == SocketError.ConnectionReset) answered();
            return true;
        }
    }

    private void Close(Attempt attempt)
    {
        attempts.Remove(attempt);
        attempt.Connection.Dispose();
    }

    private sealed record Attempt(ProbeSocket Connection, MonotonicTime Until)
    {
        public bool IsConnected { get; set; }
    }
}
