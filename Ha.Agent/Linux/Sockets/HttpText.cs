using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Sockets;

/// <summary>The HTTP/1 request of a probe, and the status line of its response.</summary>
internal static class HttpText
{
    /// <param name="headers">Further header lines, each with its line end.</param>
    public static string Request(string host, string path, string headers = "") =>
        $"GET {path} HTTP/1.1\r\nHost: {host}\r\nUser-Agent: ha-agent\r\nAccept: */*\r\n{headers}"
        + "Connection: close\r\n\r\n";

    /// <summary>The status code at the start of a response, such as <c>HTTP/1.1 200</c>; null if it has none.</summary>
    public static int? StatusOf(string response) =>
        response is ['H', 'T', 'T', 'P', '/', '1', '.', >= '0' and <= '9', ' ', _, _, _, ..]
        && (response.Length == 12 || response[12] is ' ' or '\r' or '\n')
        && Unsigned.TryParse(response.AsSpan(9, 3), out int status) && status >= 100 ? status : null;
}
