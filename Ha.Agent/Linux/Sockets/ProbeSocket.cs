using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Linux.Sockets;

/// <summary>
/// The client socket of every health check and probe. All its waits share one timeout, after which they throw
/// <see cref="TimeoutException"/>.
/// </summary>
internal sealed class ProbeSocket(AddressFamily family, SocketType type, ProtocolType protocol, TimeSpan timeout)
    : IDisposable
{
    private readonly long began = Stopwatch.GetTimestamp();
    private TimeSpan allowed = timeout;

    /// <summary>It never blocks, so a caller can wait for many at once.</summary>
    public Socket Socket { get; } = new(family, type, protocol) { Blocking = false };

    private TimeSpan Left => allowed - Stopwatch.GetElapsedTime(began);

    public static ProbeSocket Tcp(IPEndPoint to, TimeSpan timeout) =>
        new(to.AddressFamily, SocketType.Stream, ProtocolType.Tcp, timeout);

    /// <summary>Makes the close send a reset, which leaves no TIME_WAIT state.</summary>
    public void ResetOnClose() => Socket.LingerState = new LingerOption(enable: true, seconds: 0);

    /// <summary>
    /// As in HAProxy's own check: the kernel withholds the final ACK for 200 ms, and the close sends a reset before
    /// that. The application's accept() never sees the connection.
    /// </summary>
    public void HideFromService()
    {
        const int TcpLevel = 6, QuickAck = 12;
        Socket.SetRawSocketOption(TcpLevel, QuickAck, BitConverter.GetBytes(0));
        ResetOnClose();
    }

    /// <summary>On the port of a forwarded service, lets the node itself respond, and not one of the servers.</summary>
    /// <param name="atProcess">Whether HAProxy must respond, instead of the kernel.</param>
    public void EndAtNode(bool atProcess = false)
    {
        const int TcpLevel = 6, MaxSegment = 2;
        Socket.SetRawSocketOption(TcpLevel, MaxSegment,
            BitConverter.GetBytes(atProcess ? ForwardRules.ProcessProbeSize : ForwardRules.KernelProbeSize));
    }

    /// <summary>Replaces what is left of the timeout.</summary>
    public void EndIn(TimeSpan left) => allowed = Stopwatch.GetElapsedTime(began) + left;

    public void Connect(EndPoint to)
    {
        if (BeginConnect(to)) return;
        Wait(SelectMode.SelectWrite);
        EndConnect();
    }

    /// <exception cref="OperationCanceledException">It was canceled, or the timeout has passed.</exception>
    public async Task ConnectAsync(EndPoint to, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(allowed);
        await Socket.ConnectAsync(to, limit.Token);
    }

    /// <returns>False if <see cref="EndConnect"/> must follow when the socket is writable.</returns>
    public bool BeginConnect(EndPoint to)
    {
        try
        {
            Socket.Connect(to);
            return true;
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress)
        {
            return false;
        }
    }

    public void EndConnect()
    {
        var error = (int)Socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
        if (error != 0) throw new SocketException(error);
    }

    /// <summary>A network error appears at the next receive.</summary>
    public void SendTo(ReadOnlySpan<byte> datagram, IPEndPoint to) => Socket.SendTo(datagram, SocketFlags.None, to);

    public void Send(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            Wait(SelectMode.SelectWrite);
            bytes = bytes[Socket.Send(bytes)..];
        }
    }

    /// <summary>Returns 0 when the peer has closed the connection.</summary>
    public int Receive(Span<byte> buffer)
    {
        Wait(SelectMode.SelectRead);
        return Socket.Receive(buffer);
    }

    /// <summary>Whether data arrives within the given time, which may have passed, and before the timeout.</summary>
    public bool Arrives(TimeSpan within) => within > TimeSpan.Zero && Left is { Ticks: > 0 } left
        && Socket.Poll(within < left ? within : left, SelectMode.SelectRead);

    /// <summary>Whether a datagram or an ICMP error arrives within the given time.</summary>
    public bool Reacts(TimeSpan within)
    {
        List<Socket> readable = [Socket], failed = [Socket];
        Socket.Select(readable, checkWrite: null, failed, within);
        return readable.Count + failed.Count > 0;
    }

    /// <summary>Takes what <see cref="Reacts"/> has found.</summary>
    /// <exception cref="SocketException">It is an ICMP error.</exception>
    public int ReceiveNow(Span<byte> buffer) => Socket.Receive(buffer);

    public void Dispose() => Socket.Dispose();

    private void Wait(SelectMode mode)
    {
        if (Left is not { Ticks: > 0 } left || !Socket.Poll(left, mode)) throw new TimeoutException();
    }
}
