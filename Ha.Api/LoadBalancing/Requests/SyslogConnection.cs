using System.Net;
using System.Net.Sockets;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>Sends messages of RFC 5424, each as a datagram, or as a line over TCP.</summary>
internal sealed class SyslogConnection(SyslogTarget target, string node) : IDisposable
{
    // The facility local0, as in Debian's haproxy.cfg, and the severity info.
    private const int Priority = 134;
    private const string Program = "ha-requests";

    private readonly Socket socket = target.IsTcp
        ? new(SocketType.Stream, ProtocolType.Tcp) : new(SocketType.Dgram, ProtocolType.Udp);

    /// <summary>Whether a message can still arrive there. TCP would accept one more after the server has closed.
    /// </summary>
    public bool Reaches(SyslogTarget wanted) =>
        wanted == target && !(target.IsTcp && socket.Poll(TimeSpan.Zero, SelectMode.SelectRead));

    public async Task OpenAsync(CancellationToken cancel) => await socket.ConnectAsync(
        await Dns.GetHostAddressesAsync(target.Address.Host, cancel), target.Address.Port, cancel);

    /// <param name="kind">The MSGID.</param>
    public async Task SendAsync(DateTimeOffset at, string kind, string json, CancellationToken cancel) =>
        await socket.SendAsync(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture,
            $"<{Priority}>1 {at.UtcDateTime:yyyy-MM-ddTHH:mm:ss.ffffff}Z {node} {Program} - {kind} - {json}\n")),
            cancel);

    public void Dispose() => socket.Dispose();
}
