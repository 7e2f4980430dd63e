using System.Net;
using System.Net.Sockets;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;

namespace Ha.Lab.Troubles;

/// <summary>Clients that connect, send half a request and wait: together they use up what HAProxy may have.</summary>
internal static class IdleClients
{
    /// <summary>
    /// maxconn of HAProxy in the clusters of the ring: more than the ring's own client can leave behind half open when
    /// 30 % of all packets are lost.
    /// </summary>
    internal const int Connections = 400;

    private const int More = 30;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>They come, and come again when they are sent away.</summary>
    /// <returns>They go.</returns>
    internal static Action Hold(LabHost client)
    {
        var stop = new CancellationTokenSource();
        var held = Enumerable.Range(0, Connections + More)
            .Select(_ => Task.Run(() => Sit(client, stop.Token))).ToArray();
        return () =>
        {
            stop.Cancel();
            Task.WaitAll(held);
            stop.Dispose();
        };
    }

    private static async Task Sit(LabHost client, CancellationToken stop)
    {
        var service = new IPEndPoint(IPAddress.Parse(client.Lab.Topology.VirtualAddress), 80);
        var response = new byte[1];
        while (!stop.IsCancellationRequested)
        {
            using var socket = NetworkNamespace.Run(client.Namespace,
                () => new Socket(service.AddressFamily, SocketType.Stream, ProtocolType.Tcp));
            try
            {
                await socket.ConnectAsync(service, stop);
                await socket.SendAsync("GET / HTTP/1.1\r\n"u8.ToArray(), stop);
                await socket.ReceiveAsync(response, stop);
            }
            catch (Exception e) when (e is SocketException or OperationCanceledException)
            {
                // Sent away, or told to go.
            }
            await Task.Delay(Pause, CancellationToken.None);
        }
    }
}
