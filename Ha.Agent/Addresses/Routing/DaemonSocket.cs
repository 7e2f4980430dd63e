using Ha.Agent.Linux.Sockets;

namespace Ha.Agent.Addresses.Routing;

/// <summary>One command on the control socket of a routing daemon.</summary>
internal static class DaemonSocket
{
    private const int MaxResponseBytes = 4 << 20, BufferBytes = 16 << 10;

    // Longer than a reconfiguration of a busy daemon, because a needless failover resets every connection.
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <param name="isComplete">Whether a response has ended. The daemons keep the connection open.</param>
    /// <exception cref="IOException">The daemon does not run, or does not respond.</exception>
    public static string Exchange(string path, string request, Func<ReadOnlySpan<byte>, bool> isComplete)
    {
        using var socket = new ProbeSocket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified, Timeout);
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
            socket.Send(Encoding.ASCII.GetBytes(request));
            return Receive(socket, isComplete) ?? throw new IOException($"the response on {path} is incomplete");
        }
        catch (Exception error) when (error is SocketException or TimeoutException)
        {
            throw new IOException($"no response on {path}", error);
        }
    }

    private static string? Receive(ProbeSocket socket, Func<ReadOnlySpan<byte>, bool> isComplete)
    {
        var response = new List<byte>();
        Span<byte> buffer = stackalloc byte[BufferBytes];
        while (response.Count < MaxResponseBytes && socket.Receive(buffer) is > 0 and var length)
        {
            response.AddRange(buffer[..length]);
            var received = CollectionsMarshal.AsSpan(response);
            if (isComplete(received)) return Encoding.UTF8.GetString(received);
        }

        return null;
    }
}
