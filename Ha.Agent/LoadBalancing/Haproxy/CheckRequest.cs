using Ha.Agent.Linux.Sockets;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A request through HAProxy. A stopped or hung process accepts connections but does not respond.</summary>
internal static class CheckRequest
{
    private const int MaxResponseLength = 64 * 1024;

    /// <returns>Its problem is null for a 2xx or 3xx response.</returns>
    public static SocketResponse Send(HaproxyCheckUrl url, TimeSpan limit)
    {
        var address = IPAddress.Parse(url.Address);
        var host = address.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{url.Address}]" : url.Address;
        var name = $"http://{host}:{url.Port}{url.Path}";
        var to = new IPEndPoint(address, url.Port);
        using var socket = ProbeSocket.Tcp(to, limit);
        var response = RuntimeSocket.Exchange(socket, to, HttpText.Request($"{host}:{url.Port}", url.Path),
            limit, name, static read => read.Span.Contains((byte)'\n'), MaxResponseLength);
        return response.Problem is null
            ? response with { Problem = Evaluate(name, response.Text), IsReached = true }
            : response with { IsReached = response.IsReached || socket.Socket.Connected };
    }

    private static string? Evaluate(string name, string response) => HttpText.StatusOf(response) switch
    {
        >= 200 and < 400 => null,
        { } status => $"{name} returned HTTP {status}",
        _ when response.Length == 0 => $"{name} closed the connection without a response",
        _ => $"{name} did not return an HTTP/1 response",
    };
}
