using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Running;

/// <summary>
/// The backend servers of the demo, on the gateway. They slow down under load. <c>/status/CODE</c> responds with that
/// status, and any other path with 200.
/// </summary>
internal sealed class DemoServers : IDisposable
{
    private const int MaxRequestBytes = 4096;
    private const int MaxConnectionsPerServer = 16;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource stop = new();
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly List<Socket> listeners = [];
    private readonly List<Task> workers = [];

    internal DemoServers(Laboratory lab)
        : this(Laboratory.VirtualAddress, lab.Gateway.Namespace)
    {
    }

    /// <param name="virtualIp">Determines the servers' subnet.</param>
    /// <param name="inNamespace">The gateway's network namespace; null: that of this process.</param>
    internal DemoServers(string virtualIp, string? inNamespace)
    {
        string[] ip = inNamespace is null ? ["ip"] : ["ip", "-n", inNamespace];
        Command.Run([.. ip, "-batch", "-"], string.Concat(DemoService.All
            .SelectMany(service => service.Hosts(virtualIp))
            .Select(static host => $"addr replace {host}/24 dev eth0\n")));
        foreach (var service in DemoService.All)
        {
            var body = Encoding.ASCII.GetBytes($"{service.Id}\n".PadRight(service.ResponseBytes));
            foreach (var host in service.Hosts(virtualIp))
            {
                var listener = NetworkNamespace.Run(inNamespace,
                    static () => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));
                listeners.Add(listener);
                listener.Bind(new IPEndPoint(IPAddress.Parse(host), service.Port));
                listener.Listen();
                for (var i = 0; i < MaxConnectionsPerServer; i++)
                    workers.Add(Task.Run(() => ServeAsync(listener, service, body)));
            }
        }
    }

    public void Dispose()
    {
        stop.Cancel();
        Task.WaitAll(workers);
        listeners.ForEach(static listener => listener.Dispose());
        stop.Dispose();
    }

    private async Task ServeAsync(Socket listener, DemoService service, byte[] body)
    {
        var request = new byte[MaxRequestBytes];
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var client = await listener.AcceptAsync(stop.Token);
                using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
                timeout.CancelAfter(RequestTimeout);
                var path = await ReadPathAsync(client, request, timeout.Token);
                var isCheck = path == "/health";
                var delay = service.ResponseMs * service.Load(clock.Elapsed) * (0.5 + Random.Shared.NextDouble());
                if (!isCheck) await Task.Delay(TimeSpan.FromMilliseconds(delay), timeout.Token);
                var status = path.Split('/') is ["", "status", var text] && int.TryParse(text, out var code)
                    && code is >= 200 and < 600 ? code : 200;
                var length = status == 200 && !isCheck ? body.Length : 0;
                var head = $"HTTP/1.1 {status} Demo\r\nContent-Length: {length}\r\nConnection: close\r\n\r\n";
                await client.SendAsync(Encoding.ASCII.GetBytes(head), timeout.Token);
                await client.SendAsync(body.AsMemory(0, length), timeout.Token);
            }
            catch (Exception error) when (error is SocketException or OperationCanceledException)
            {
                // A node was powered off or disconnected, or the demo ends.
            }
        }
    }

    private static async Task<string> ReadPathAsync(Socket client, byte[] buffer, CancellationToken cancel)
    {
        int length = 0, received;
        do
        {
            length += received = await client.ReceiveAsync(buffer.AsMemory(length), cancel);
        }
        while (received > 0 && length < buffer.Length && buffer.AsSpan(0, length).IndexOf("\r\n\r\n"u8) < 0);
        return Encoding.ASCII.GetString(buffer, 0, length).Split(' ').ElementAtOrDefault(1) ?? "";
    }
}
