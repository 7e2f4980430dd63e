using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Lab.Hosts;

namespace Ha.Lab.Running;

/// <summary>Requests from the lab's client to the demo's services, at a changing rate and with some errors.</summary>
internal sealed class DemoTraffic : IDisposable
{
    /// <summary>While this many requests to a service are open, as in an outage, further ones are skipped.</summary>
    private const int MaxOpenRequests = 24;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    private readonly CancellationTokenSource stop = new();
    private readonly IPAddress address;
    private readonly HttpClient http;
    private readonly Task sending;

    internal DemoTraffic(Laboratory lab)
        : this(Laboratory.VirtualAddress, lab.Client.Namespace)
    {
    }

    /// <param name="virtualIp">The address of the services.</param>
    /// <param name="fromNamespace">The client's network namespace; null: that of this process.</param>
    internal DemoTraffic(string virtualIp, string? fromNamespace)
    {
        address = IPAddress.Parse(virtualIp);
        http = new(new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            // Short-lived connections leave the former owner soon after a switchover.
            PooledConnectionLifetime = TimeSpan.FromSeconds(3),
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(2),
            ConnectTimeout = TimeSpan.FromSeconds(1),
            ConnectCallback = async (context, cancel) => new NetworkStream(await PortForward.ConnectAsync(
                fromNamespace, new(address, context.DnsEndPoint.Port), cancel), ownsSocket: true),
        }) { Timeout = TimeSpan.FromSeconds(2) };
        sending = Task.WhenAll(DemoService.All.Select(service => Task.Run(() => SendAsync(service))));
    }

    public void Dispose()
    {
        stop.Cancel();
        sending.Wait();
        http.Dispose();
        stop.Dispose();
    }

    // Server errors become frequent only near the peaks of the load.
    private static string PathAt(double load) => Random.Shared.NextDouble() switch
    {
        < 0.03 => "/status/404",
        < 0.09 => "/status/302",
        var draw when draw < 0.094 + (0.05 * Math.Max(0, load - 1.2)) => "/status/500",
        _ => "/",
    };

    private async Task SendAsync(DemoService service)
    {
        using var timer = new PeriodicTimer(Tick);
        var clock = Stopwatch.StartNew();
        List<Task> open = [];
        var due = 0.0;
        while (!stop.IsCancellationRequested && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            var load = service.Load(clock.Elapsed);
            open.RemoveAll(static request => request.IsCompleted);
            for (due += service.Rate * load * Tick.TotalSeconds; due >= 1; due--)
            {
                if (open.Count < MaxOpenRequests) open.Add(RequestAsync(service, PathAt(load)));
            }
        }

        await Task.WhenAll(open);
    }

    private async Task RequestAsync(DemoService service, string path)
    {
        try
        {
            using var response = await http.GetAsync($"http://{address}:{service.Port}{path}", stop.Token);
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            // Outages are part of the demo, and the narrator reports them.
        }
    }
}
