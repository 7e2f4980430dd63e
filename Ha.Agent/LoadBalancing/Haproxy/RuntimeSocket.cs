using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A response of HAProxy or a backend, or the reason for its absence.</summary>
/// <param name="Problem">What went wrong, without a full stop; null when nothing.</param>
/// <param name="IsLate">Whether that is only that no answer came in time.</param>
internal readonly record struct SocketResponse(string Text, string? Problem, bool IsLate = false)
{
    /// <summary>Whether the other side is there: it took the connection, or refused it.</summary>
    public bool IsReached { get; init; }
}

/// <summary>Request and response over non-blocking sockets, bounded in time and size.</summary>
internal static class RuntimeSocket
{
    /// <summary>Longest answer that is read: some ten thousand servers.</summary>
    public const int MaxResponseLength = 16 * 1024 * 1024;

    /// <param name="read">Takes a large response, of which only the first line then becomes a text.</param>
    public static SocketResponse QueryMaster(
        string path, TimeSpan limit, string line, Action<ReadOnlySpan<byte>>? read = null)
    {
        using var socket = new ProbeSocket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified, limit);
        return Exchange(socket, new UnixDomainSocketEndPoint(path), line + "\n", limit, path,
            static _ => false, MaxResponseLength, read);
    }

    public static SocketResponse Late(string name, TimeSpan limit) =>
        new("", $"{name} did not respond within {limit.TotalSeconds:0.###} s", IsLate: true);

    /// <summary>Sends a short line without waiting, and without a timeout that a stall could use up.</summary>
    /// <returns>The connection on which the response arrives; null if the master takes none.</returns>
    public static Socket? TrySend(string path, string line)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified) { Blocking = false };
        try
        {
            socket.Connect(new UnixDomainSocketEndPoint(path));
            socket.Send(Encoding.UTF8.GetBytes(line + "\n"));
            socket.Shutdown(SocketShutdown.Send);
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }

    /// <summary>One exchange: connects, sends, reads until the other side closes or enough was read.</summary>
    /// <param name="name">The destination as error messages name it.</param>
    public static SocketResponse Exchange(ProbeSocket socket, EndPoint place, string request, TimeSpan limit,
        string name, Func<ReadOnlyMemory<byte>, bool> isEnough, int longest, Action<ReadOnlySpan<byte>>? read = null)
    {
        try
        {
            socket.Connect(place);
            socket.Send(Encoding.UTF8.GetBytes(request));
            // The master takes the end of our side for "that was all", and a web server for a client that went away.
            if (place is UnixDomainSocketEndPoint) socket.Socket.Shutdown(SocketShutdown.Send);
            using var response = new PooledBuffer();
            while (!isEnough(response.Written) && socket.Receive(response.GetSpan()) is > 0 and var length)
            {
                response.Advance(length);
                if (response.Written.Length > longest)
                    return new("", $"{name} returned more than {longest / 1024} KiB");
            }

            var text = response.Written.Span;
            read?.Invoke(text);
            if (read is not null && text.IndexOf((byte)'\n') is >= 0 and var end) text = text[..(end + 1)];
            return new(Encoding.UTF8.GetString(text), null);
        }
        catch (TimeoutException)
        {
            return Late(name, limit);
        }
        catch (SocketException refused)
        {
            return new("", $"{name} did not respond: {refused.Message}")
            {
                IsReached = refused.SocketErrorCode is SocketError.ConnectionRefused or SocketError.ConnectionReset,
            };
        }
    }
}
