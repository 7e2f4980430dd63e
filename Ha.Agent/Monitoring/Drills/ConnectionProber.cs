using Ha.Agent.Linux.Sockets;

namespace Ha.Agent.Monitoring.Drills;

/// <param name="Failed">Connections that were refused or took more than a second.</param>
/// <param name="Longest">The longest time without a successful connection.</param>
internal readonly record struct ClientCount(int Tried, int Failed, TimeSpan Longest)
{
    /// <summary>Successful connections. Those that have neither succeeded nor failed are pending.</summary>
    public int LetIn { get; init; }
}

/// <summary>
/// Simulates clients: opens and closes a TCP connection every few milliseconds, without waiting for earlier ones.
/// </summary>
internal sealed class ConnectionProber : IDisposable
{
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1);
    private readonly IPEndPoint service;
    private readonly CancellationTokenSource end = new();
    private readonly Lock gate = new();
    private int tried;
    private int failed;
    private int letIn;
    private long lastIn = Stopwatch.GetTimestamp();
    private TimeSpan longest;

    public ConnectionProber(IPEndPoint service)
    {
        this.service = service;
        _ = ComeAsync();
    }

    /// <summary>Returns the counts and resets them.</summary>
    public ClientCount Take()
    {
        lock (gate)
        {
            var waiting = Stopwatch.GetElapsedTime(lastIn);
            var count = new ClientCount(tried, failed, waiting > longest ? waiting : longest) { LetIn = letIn };
            (tried, failed, letIn, longest) = (0, 0, 0, TimeSpan.Zero);
            return count;
        }
    }

    public void Dispose() => end.Cancel(); // also aborts pending connections

    private async Task ComeAsync()
    {
        using var timer = new PeriodicTimer(Pace);
        try
        {
            while (await timer.WaitForNextTickAsync(end.Token)) _ = ConnectAsync();
        }
        catch (OperationCanceledException)
        {
            // The measurement has ended.
        }
    }

    private async Task ConnectAsync()
    {
        lock (gate) tried++;
        try
        {
            using var socket = ProbeSocket.Tcp(service, ConnectTimeout);
            socket.ResetOnClose();
            await socket.ConnectAsync(service, end.Token);
            lock (gate)
            {
                letIn++;
                var waited = Stopwatch.GetElapsedTime(lastIn);
                if (waited > longest) longest = waited;
                lastIn = Stopwatch.GetTimestamp();
            }
        }
        catch (Exception refused) when (refused is SocketException or OperationCanceledException)
        {
            if (end.IsCancellationRequested) return;
            lock (gate) failed++;
        }
    }
}
