using Ha.Core.Catalog;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>
/// A probe's socket, bound as the check specifies. A call that exceeds the probe's deadline throws
/// <c>TimeoutException</c>.
/// </summary>
internal sealed class CheckSocket : IDisposable
{
    private const int SocketLevel = 1;
    private const int BindToDevice = 25;

    private readonly CheckAttempt attempt;
    private readonly Socket socket;

    private CheckSocket(CheckAttempt attempt, Socket socket)
    {
        this.attempt = attempt;
        this.socket = socket;
    }

    /// <exception cref="SocketException">The source address is not there.</exception>
    /// <exception cref="IOException">The interface is not there.</exception>
    public static CheckSocket Open(CheckAttempt attempt, IPAddress address, SocketType type, ProtocolType protocol)
    {
        var opened = new Socket(address.AddressFamily, type, protocol) { Blocking = false };
        try
        {
            if (attempt.Parameter(CheckParameters.Interface) is { Length: > 0 } name) Bind(opened, name);
            if (attempt.Parameter(CheckParameters.Source) is { Length: > 0 } source)
                opened.Bind(new IPEndPoint(IPAddress.Parse(source), 0));
            return new CheckSocket(attempt, opened);
        }
        catch (Exception e) when (e is SocketException or IOException)
        {
            opened.Dispose();
            throw;
        }
    }

    public void Connect(IPEndPoint to)
    {
        try
        {
            socket.Connect(to);
            return;
        }
        catch (SocketException e) when (e.SocketErrorCode is SocketError.WouldBlock or SocketError.InProgress)
        {
            // Expected for a non-blocking connect.
        }

        Wait(SelectMode.SelectWrite);
        var error = (int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
        if (error != 0) throw new SocketException(error);
    }

    /// <summary>A network error appears at the next receive.</summary>
    public void SendTo(ReadOnlySpan<byte> datagram, IPEndPoint to) =>
        socket.SendTo(datagram, SocketFlags.None, to);

    public void Send(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            Wait(SelectMode.SelectWrite);
            bytes = bytes[socket.Send(bytes)..];
        }
    }

    /// <summary>Returns 0 when the peer has closed the connection.</summary>
    public int Receive(Span<byte> buffer)
    {
        Wait(SelectMode.SelectRead);
        return socket.Receive(buffer);
    }

    /// <summary>Whether data arrives within the given time and before the probe's deadline.</summary>
    public bool Arrives(TimeSpan within)
    {
        var left = within < attempt.Left ? within : attempt.Left;
        return left > TimeSpan.Zero && socket.Poll(left, SelectMode.SelectRead);
    }

    /// <summary>Whether a datagram or an ICMP error arrives within the given time.</summary>
    public bool Reacts(TimeSpan within)
    {
        List<Socket> readable = [socket], failed = [socket];
        Socket.Select(readable, checkWrite: null, failed, within);
        return readable.Count + failed.Count > 0;
    }

    /// <summary>Takes what <see cref="Reacts"/> has found.</summary>
    /// <exception cref="SocketException">It is an ICMP error.</exception>
    public int ReceiveNow(Span<byte> buffer) => socket.Receive(buffer);

    public void Dispose() => socket.Dispose();

    private static void Bind(Socket opened, string name)
    {
        try
        {
            opened.SetRawSocketOption(SocketLevel, BindToDevice, Encoding.UTF8.GetBytes(name + "\0"));
        }
        catch (SocketException e)
        {
            // The framework's message does not name the cause.
            throw new IOException(CheckResultMessages.CheckInterfaceMissing(name).Text, e);
        }
    }

    private void Wait(SelectMode mode)
    {
        var left = attempt.Left;
        if (left == TimeSpan.Zero || !socket.Poll(left, mode)) throw new TimeoutException();
    }
}
