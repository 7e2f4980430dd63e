using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Ha.Lab.Probing;

/// <summary>The state of a connection as its client sees it.</summary>
internal enum ConnectionState
{
    /// <summary>The client still waits. After the deadline, this means that the connection hangs.</summary>
    Open,

    /// <summary>Every request got its complete response.</summary>
    Finished,

    /// <summary>The client received a TCP reset.</summary>
    Reset,

    /// <summary>The service closed the connection before a response was complete.</summary>
    Closed,

    /// <summary>A response had another status than 200.</summary>
    ErrorResponse,

    /// <summary>The connection could not be established, or the kernel gave up on it.</summary>
    Unreachable,
}

/// <summary>One HTTP connection to the virtual IP that stays open. It has no timeout of its own.</summary>
internal sealed class OpenConnection : IDisposable
{
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(100);
    private readonly Socket socket;
    private readonly byte[] buffer = new byte[1024];
    private volatile ConnectionState state;
    private volatile bool isSent;
    private volatile bool isServed;
    private volatile bool isFinishing;

    /// <summary>Connects in the background.</summary>
    /// <param name="socket">A socket of the client's namespace; the connection owns it.</param>
    /// <param name="service">The virtual IP and port.</param>
    /// <param name="waitsFor">The path of one slow request; null repeats a quick request until the end.</param>
    internal OpenConnection(Socket socket, IPEndPoint service, string? waitsFor)
    {
        this.socket = socket;
        IsWaiting = waitsFor is not null;
        _ = RunAsync(service, Encoding.ASCII.GetBytes($"GET {waitsFor ?? "/"} HTTP/1.1\r\nHost: service\r\n\r\n"));
    }

    /// <summary>The client sends nothing after its first request, so only the service can end its wait.</summary>
    internal bool IsWaiting { get; }

    internal ConnectionState State => state;

    /// <summary>The connection is established and the first request is sent.</summary>
    internal bool IsSent => isSent;

    /// <summary>The first response has begun, so the request has reached the server behind HAProxy.</summary>
    internal bool IsServed => isServed;

    /// <summary>The client's port, to find the connection in a conntrack table.</summary>
    internal int Port => (socket.LocalEndPoint as IPEndPoint)?.Port ?? 0;

    /// <summary>Makes the next request the last one.</summary>
    internal void Finish() => isFinishing = true;

    public void Dispose() => socket.Dispose();

    private async Task RunAsync(IPEndPoint service, byte[] request)
    {
        try
        {
            await socket.ConnectAsync(service);
            while (true)
            {
                var isLast = IsWaiting || isFinishing;
                await socket.SendAsync(request);
                isSent = true;
                var result = await ReadResponseAsync();
                if (isLast || result != ConnectionState.Finished)
                {
                    state = result;
                    return;
                }
                await Task.Delay(RequestInterval);
            }
        }
        catch (SocketException error)
        {
            // EPIPE (Shutdown) is how a send reports a reset that followed a FIN.
            state = error.SocketErrorCode is SocketError.ConnectionReset or SocketError.Shutdown
                ? ConnectionState.Reset : ConnectionState.Unreachable;
        }
        catch (ObjectDisposedException)
        {
            // The test has ended.
        }
    }

    private async Task<ConnectionState> ReadResponseAsync()
    {
        const int StatusLength = 12;
        var length = 0;
        while (!buffer.AsSpan(0, length).EndsWith("hello\n"u8))
        {
            var received = await socket.ReceiveAsync(buffer.AsMemory(length));
            if (received == 0) return ConnectionState.Closed;
            length += received;
            if (length < StatusLength) continue;
            if (!buffer.AsSpan().StartsWith("HTTP/1.1 200"u8)) return ConnectionState.ErrorResponse;
            isServed = true;
        }
        return ConnectionState.Finished;
    }
}
