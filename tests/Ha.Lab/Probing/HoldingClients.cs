using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Watching;

namespace Ha.Lab.Probing;

/// <summary>A connection that its client keeps using.</summary>
/// <param name="Via">The address from which a node has reached the server.</param>
internal sealed record HeldConnection(string Via, string Server, long OpenedAt)
{
    public long RespondedAt { get; set; } = OpenedAt;

    public long? CutAt { get; set; }
}

/// <summary>Clients of <see cref="WebServers"/> that open connections at a fixed rate, and keep every tenth.</summary>
internal sealed class HoldingClients : IDisposable
{
    private const int MaxAttempts = 6_000, KeptEvery = 10;

    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromMilliseconds(900);

    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentQueue<HeldConnection> held = new(), served = new();
    private readonly IPEndPoint service;
    private readonly byte[] request;
    private readonly TimeSpan interval;
    private readonly int maxHeld;
    private readonly Thread thread;

    /// <param name="service">Port 443 gets TLS.</param>
    /// <param name="padding">The bytes of a cookie in each request.</param>
    internal HoldingClients(
        LabHost client, IPEndPoint service, int perSecond = 20, int maxHeld = MaxAttempts, int padding = 0)
    {
        request = Encoding.ASCII.GetBytes(
            $"GET / HTTP/1.1\r\nHost: site.test\r\nCookie: a={new string('a', padding)}\r\n\r\n");
        (this.service, interval, this.maxHeld) = (service, TimeSpan.FromSeconds(1) / perSecond, maxHeld);
        thread = new(() => Task.WaitAll(NetworkNamespace.Run(client.Namespace, Open))) { IsBackground = true };
        thread.Start();
    }

    internal IReadOnlyList<HeldConnection> Held => [.. held];

    /// <summary>Every connection that has got its first response.</summary>
    internal IEnumerable<HeldConnection> Served => served;

    /// <summary>The longest time after an instant in which no new client was served.</summary>
    internal Stretch LongestOutage(long from)
    {
        List<long> times =
            [from, .. served.Select(static one => one.OpenedAt).Where(at => at > from).Order(), LabClock.Now];
        return times.Zip(times.Skip(1), static (a, b) => new Stretch(a, b)).MaxBy(static gap => gap.Milliseconds);
    }

    public void Dispose()
    {
        stop.Cancel();
        thread.Join();
        stop.Dispose();
    }

    private List<Task> Open()
    {
        List<Task> clients = [];
        while (clients.Count < MaxAttempts && !stop.Token.WaitHandle.WaitOne(interval))
        {
            var socket = new Socket(service.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            clients.Add(Use(socket, isKept: clients.Count % KeptEvery == 0));
        }

        return clients;
    }

    private async Task Use(Socket socket, bool isKept)
    {
        HeldConnection? kept = null;
        using var timeout = new CancellationTokenSource(AttemptTimeout);
        try
        {
            await using var stream = await Connect(socket, timeout.Token);
            var first = await Ask(stream, timeout.Token);
            served.Enqueue(first);
            if (!isKept || held.Count >= maxHeld) return;
            held.Enqueue(kept = first);
            while (true)
            {
                await Task.Delay(RequestInterval, stop.Token);
                kept.RespondedAt = (await Ask(stream, stop.Token)).OpenedAt;
            }
        }
        catch (Exception e) when (e is IOException or SocketException or OperationCanceledException
            or AuthenticationException)
        {
            if (!stop.IsCancellationRequested) kept?.CutAt = LabClock.Now;
        }
        finally
        {
            socket.Dispose();
        }
    }

    private async Task<Stream> Connect(Socket socket, CancellationToken timeout)
    {
        await socket.ConnectAsync(service, timeout);
        if (service.Port != 443) return new NetworkStream(socket);
        var tls = new SslStream(new NetworkStream(socket), leaveInnerStreamOpen: false,
            static (_, certificate, _, _) => certificate is not null);
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions { TargetHost = "site.test" }, timeout);
        return tls;
    }

    // The response is small enough for one segment.
    private async Task<HeldConnection> Ask(Stream stream, CancellationToken timeout)
    {
        var buffer = new byte[1024];
        await stream.WriteAsync(request, timeout);
        var lines = Encoding.ASCII.GetString(buffer, 0, await stream.ReadAsync(buffer, timeout)).Split("\r\n");
        return Array.Find(lines, static line => line.StartsWith("x-peer: ", StringComparison.Ordinal)) is { } via
            ? new(via.Split(' ')[1], lines[^1], LabClock.Now) : throw new IOException($"response: {lines[0]}");
    }
}
