using Ha.Core.Model;
using Ha.Core.Primitives;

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
        using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        var response = RuntimeSocket.Exchange(socket, new IPEndPoint(address, url.Port),
            Text($"{host}:{url.Port}", url.Path),
            limit, name, static read => read.Span.Contains((byte)'\n'), MaxResponseLength);
        return response.Problem is null
            ? response with { Problem = Evaluate(name, response.Text), IsReached = true }
            : response with { IsReached = response.IsReached || socket.Connected };
    }

    /// <param name="headers">Further header lines, each with its line end.</param>
    public static string Text(string host, string path, string headers = "") =>
        $"GET {path} HTTP/1.1\r\nHost: {host}\r\nUser-Agent: ha-agent\r\nAccept: */*\r\n{headers}"
        + "Connection: close\r\n\r\n";

    /// <summary>The status code at the start of a response; null if it is not HTTP/1.</summary>
    public static int? StatusOf(string response) =>
        response.Split('\n', 2)[0].Trim().Split(' ', 3) is [var version, var code, ..]
        && version.StartsWith("HTTP/1.", StringComparison.Ordinal)
        && Unsigned.TryParse(code, out int status) ? status : null;

    private static string? Evaluate(string name, string response) => StatusOf(response) switch
    {
        >= 200 and < 400 => null,
        { } status => $"{name} returned HTTP {status}",
        _ when response.Length == 0 => $"{name} closed the connection without a response",
        _ => $"{name} did not return an HTTP/1 response",
    };
}
