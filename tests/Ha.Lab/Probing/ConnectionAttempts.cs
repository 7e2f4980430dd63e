using System.Net;
using System.Net.Sockets;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Probing;

/// <summary>
/// A client that only connects, every millisecond. Unlike <see cref="Probe"/>, it does not count a connection that is
/// reset after its handshake.
/// </summary>
internal sealed class ConnectionAttempts : IDisposable
{
    private const int MaxAttempts = 300_000;

    // The kernel repeats a lost SYN after one second.
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(900);

    private readonly Thread thread;
    private readonly List<string> failures = [];
    private volatile bool isStopped;

    public ConnectionAttempts(Laboratory lab, string address)
    {
        var service = new IPEndPoint(IPAddress.Parse(address), 80);
        thread = new Thread(() => NetworkNamespace.Run(lab.Client.Namespace, () => Run(service)));
        thread.Start();
    }

    /// <summary>Stops, and returns the attempts that were refused or got no response.</summary>
    public IReadOnlyList<string> Finish()
    {
        isStopped = true;
        thread.Join();
        return failures;
    }

    public void Dispose() => Finish();

    private int Run(IPEndPoint service)
    {
        var attempts = 0;
        for (; !isStopped && attempts < MaxAttempts; attempts++)
        {
            if (Connect(service) is not (SocketError.Success or SocketError.ConnectionReset) and var error)
                failures.Add($"{DateTime.Now:HH:mm:ss.fff} {service}: {error}");
            LabClock.Pause(TimeSpan.FromMilliseconds(1));
        }

        return attempts;
    }

    private static SocketError Connect(IPEndPoint service)
    {
        using var socket = new Socket(service.AddressFamily, SocketType.Stream, ProtocolType.Tcp)
        {
            Blocking = false, LingerState = new(enable: true, seconds: 0),
        };
        try
        {
            socket.Connect(service);
            return SocketError.Success;
        }
        catch (SocketException pending) when (pending.SocketErrorCode == SocketError.WouldBlock)
        {
            List<Socket> writable = [socket], failed = [socket];
            Socket.Select(null, writable, failed, Timeout);
            return writable.Count + failed.Count == 0 ? SocketError.TimedOut
                : (SocketError)(int)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!;
        }
        catch (SocketException refused)
        {
            return refused.SocketErrorCode;
        }
    }
}
