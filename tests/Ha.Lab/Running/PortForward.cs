using System.Net;
using System.Net.Sockets;
using Ha.Lab.Interop;

namespace Ha.Lab.Running;

/// <summary>
/// A port of this machine (127.0.0.1 only) that leads into the lab: the browser of the machine reaches the nodes, and
/// the machine's own network, which may well be 192.168.1.0/24 too, never meets the lab's.
/// </summary>
internal sealed class PortForward : IDisposable
{
    private const int MaxConnections = 256;
    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(1);
    private readonly TcpListener listener;
    private readonly string? networkNamespace;
    private readonly IPEndPoint[] targets;
    private readonly SemaphoreSlim free = new(MaxConnections);
    private readonly CancellationTokenSource stop = new();
    private readonly Task accepting;
    private int lastGood;

    /// <summary>Begins to listen.</summary>
    /// <param name="port">Port of this machine; 0: the kernel chooses one.</param>
    /// <param name="viaNamespace">Namespace from which the targets are reached.</param>
    /// <param name="targets">Tried in turn, the one that answered last first.</param>
    internal PortForward(int port, string viaNamespace, params IPEndPoint[] targets)
        : this(new IPEndPoint(IPAddress.Loopback, port), viaNamespace, targets)
    {
    }

    private PortForward(IPEndPoint local, string? viaNamespace, IPEndPoint[] targets)
    {
        networkNamespace = viaNamespace;
        this.targets = targets;
        listener = new TcpListener(local);
        listener.Start();
        accepting = AcceptAsync();
    }

    /// <summary>The port of this machine.</summary>
    internal int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>Listens on all addresses of a container, whose engine publishes the port on 127.0.0.1.</summary>
    internal static PortForward InContainer(int port, params IPEndPoint[] targets) =>
        new(new IPEndPoint(IPAddress.Any, port), viaNamespace: null, targets);

    public void Dispose()
    {
        stop.Cancel();
        listener.Dispose();
        accepting.Wait();
        stop.Dispose();
        free.Dispose();
    }

    /// <summary>A connection into the lab.</summary>
    /// <exception cref="SocketException">The target does not answer.</exception>
    internal static async Task<Socket> ConnectAsync(
        string? viaNamespace, IPEndPoint target, CancellationToken cancellation)
    {
        var socket = NetworkNamespace.Run(viaNamespace,
            () => new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp));
        try
        {
            socket.NoDelay = true;
            await socket.ConnectAsync(target, cancellation);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task AcceptAsync()
    {
        var connections = new List<Task>();
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await free.WaitAsync(stop.Token);
                var client = await listener.AcceptSocketAsync(stop.Token);
                connections.RemoveAll(task => task.IsCompleted);
                connections.Add(CarryAsync(client));
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException or SocketException)
            {
                if (stop.IsCancellationRequested)
                {
                    break;
                }
                free.Release();
            }
        }
        await Task.WhenAll(connections);
    }

    private async Task CarryAsync(Socket client)
    {
        try
        {
            using (client)
            {
                client.NoDelay = true;
                using var target = await FirstThatAnswersAsync();
                if (target is not null)
                {
                    using var there = new NetworkStream(target);
                    using var here = new NetworkStream(client);
                    // When one side ends, the other is closed with it; a client first hears that this was all.
                    var request = here.CopyToAsync(there, stop.Token);
                    if (await Task.WhenAny(request, there.CopyToAsync(here, stop.Token)) != request)
                    {
                        client.Shutdown(SocketShutdown.Send);
                        await Task.WhenAny(request, Task.Delay(ConnectLimit, stop.Token));
                    }
                }
            }
        }
        catch (Exception e)
            when (e is IOException or SocketException or OperationCanceledException or ObjectDisposedException)
        {
            var names = string.Join(" or ", targets.AsEnumerable());
            Console.Error.WriteLine($"the forwarded connection to {names} was closed: {e.Message}");
        }
        finally
        {
            free.Release();
        }
    }

    private async Task<Socket?> FirstThatAnswersAsync()
    {
        for (var i = 0; i < targets.Length; i++)
        {
            var index = (lastGood + i) % targets.Length;
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
            limit.CancelAfter(ConnectLimit);
            try
            {
                var socket = await ConnectAsync(networkNamespace, targets[index], limit.Token);
                lastGood = index;
                return socket;
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                continue; // the next target is tried; when none answers the caller closes the connection
            }
        }
        return null;
    }
}
