using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Sockets;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The point at which an attempt ended.</summary>
internal enum AttemptOutcome
{
    /// <summary>A fault of this node prevented the attempt.</summary>
    NotRun,

    NotConnected,

    /// <summary>The port accepted the connection, but the response was missing or invalid.</summary>
    NoResponse,

    /// <summary>The response was HTTP 502, 503 or 504: no server behind the proxy responds.</summary>
    GatewayError,

    /// <summary>The port accepted the connection, and no request was sent.</summary>
    Connected,

    /// <summary>The response was valid.</summary>
    Responded,
}

internal sealed record AttemptResult(AttemptOutcome Outcome, string? Problem = null);

/// <summary>One connection of a probe. No call blocks.</summary>
internal sealed class ProbeAttempt : IDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private const byte TlsAlert = 21;
    private const byte TlsHandshake = 22;

    /// <summary>The length of <c>HTTP/1.1 200</c> and the following separator.</summary>
    private const int StatusBytes = 13;

    // TLS 1.3 and 1.2 without a key share (RFC 8446, 4.1.4): a TLS 1.3 server replies with a HelloRetryRequest, which
    // costs it no cryptography. An alert also shows that the server is alive.
    private static readonly byte[] ClientHello = Convert.FromHexString(
        "1603010062" + "0100005e" + "0303" + new string('0', 64) + "00" // record, handshake, random, session
        + "000a13011302c02bc02fc030" + "0100" + "002b" // cipher suites, compression, length of the extensions
        + "000a00060004001d0017" + "000b00020100" + "000d00080006040308040401" // groups, point formats, signatures
        + "002b00050403040303" + "003300020000"); // versions, key shares

    private readonly IPEndPoint endPoint;
    private readonly string protocol;
    private readonly ProbeSocket connection;
    private readonly byte[] response = new byte[StatusBytes];
    private int received;

    /// <param name="protocol">A <see cref="ProbeProtocol"/>.</param>
    /// <exception cref="SocketException">No socket is available.</exception>
    public ProbeAttempt(IPEndPoint endPoint, string protocol)
    {
        (this.endPoint, this.protocol) = (endPoint, protocol);
        connection = ProbeSocket.Tcp(endPoint, Timeout);
    }

    /// <summary>The socket to wait for: for writing until <see cref="IsConnected"/>, then for reading.</summary>
    public Socket Socket => connection.Socket;

    /// <summary>Whether the request has been sent.</summary>
    public bool IsConnected { get; private set; }

    private string Name => protocol == ProbeProtocol.Http ? $"http://{endPoint}/" : $"{protocol}://{endPoint}";

    /// <returns>The result; null while it is pending.</returns>
    public AttemptResult? Start()
    {
        try
        {
            if (protocol == ProbeProtocol.Tcp) connection.HideFromService();
            connection.EndAtNode();
            connection.BeginConnect(endPoint);
            return null;
        }
        catch (SocketException e)
        {
            return Failure(e);
        }
    }

    /// <summary>Continues when the socket is ready.</summary>
    /// <returns>The result; null while it is pending.</returns>
    public AttemptResult? Continue()
    {
        try
        {
            return IsConnected ? Receive() : Send();
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode == SocketError.WouldBlock ? null : Failure(e);
        }
    }

    public AttemptResult TimedOut() => IsConnected
        ? new(AttemptOutcome.NoResponse, ProbeMessages.ProbeResponseTimedOut(Name, Timeout).Text)
        : new(AttemptOutcome.NotConnected, ProbeMessages.ProbeConnectTimedOut(Name, Timeout).Text);

    public void Dispose() => connection.Dispose();

    private AttemptResult? Send()
    {
        connection.EndConnect();
        if (protocol == ProbeProtocol.Tcp) return new(AttemptOutcome.Connected);
        IsConnected = true;
        // The send buffer of a new socket takes the whole request.
        Socket.Send(protocol == ProbeProtocol.Tls ? ClientHello
            : Encoding.ASCII.GetBytes(HttpText.Request(endPoint.ToString(), "/", $"{ProxyNames.ProbeHeader}: 1\r\n")));
        return null;
    }

    private AttemptResult? Receive()
    {
        var count = Socket.Receive(response.AsSpan(received));
        received += count;
        if (received == 0) return new(AttemptOutcome.NoResponse, ProbeMessages.ProbeClosed(Name).Text);
        if (protocol == ProbeProtocol.Tls)
            return response[0] is TlsHandshake or TlsAlert ? new(AttemptOutcome.Responded) : Invalid();
        if (count > 0 && received < StatusBytes) return null;
        return HttpText.StatusOf(Encoding.ASCII.GetString(response, 0, received)) switch
        {
            null => Invalid(),
            int status and >= 502 and <= 504 =>
                new(AttemptOutcome.GatewayError, ProbeMessages.ProbeGatewayError(Name, status).Text),
            _ => new(AttemptOutcome.Responded),
        };
    }

    private AttemptResult Invalid() => new(AttemptOutcome.NoResponse, ProbeMessages.ProbeInvalidResponse(Name).Text);

    private AttemptResult Failure(SocketException e)
    {
        if (Shortage.Of(e) is not null || e.SocketErrorCode is SocketError.NetworkUnreachable
            or SocketError.NetworkDown or SocketError.AddressNotAvailable or SocketError.AccessDenied)
            return new(AttemptOutcome.NotRun);
        return IsConnected ? new(AttemptOutcome.NoResponse, ProbeMessages.ProbeClosed(Name).Text)
            : new(AttemptOutcome.NotConnected, (e.SocketErrorCode == SocketError.ConnectionRefused
                ? ProbeMessages.ProbeRefused(Name) : ProbeMessages.ProbeUnreachable(Name)).Text);
    }
}
