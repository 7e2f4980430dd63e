using System.Net;
using System.Net.Sockets;
using Ha.Lab.Interop;

namespace Ha.Machines.Tests;

/// <summary>One TCP connection from the rack's client to a <see cref="RealServer"/>. It never reconnects.</summary>
/// <param name="rack">The rack whose client connects.</param>
/// <param name="service">The virtual service.</param>
internal sealed class WebConnection(Rack rack, IPEndPoint service) : IDisposable
{
    private const string Marker = "fine ";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Socket socket = NetworkNamespace.Run(rack.Network,
        static () => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));

    /// <summary>The client's address and port; null before the first request.</summary>
    public EndPoint? Source { get; private set; }

    /// <summary>Sends a request. Returns the address of the real server that responded, or null on a failure.</summary>
    public string? Request()
    {
        try
        {
            socket.ReceiveTimeout = socket.SendTimeout = (int)Timeout.TotalMilliseconds;
            using var timeout = new CancellationTokenSource(Timeout);
            if (Source is null) socket.ConnectAsync(service, timeout.Token).AsTask().GetAwaiter().GetResult();
            Source = socket.LocalEndPoint;
            socket.Send("GET / HTTP/1.1\r\nHost: web\r\n\r\n"u8);
            using var response = new StreamReader(new NetworkStream(socket));
            while (response.ReadLine() is { } line)
                if (line.StartsWith(Marker, StringComparison.Ordinal)) return line[Marker.Length..];
            return null;
        }
        catch (Exception failure) when (failure is SocketException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => socket.Dispose();
}
