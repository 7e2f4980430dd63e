using Ha.Web.Security;
using Microsoft.AspNetCore.Connections;

namespace Ha.Web.Activation;

/// <summary>Stops the web server after a time without connections, once all sign-outs are reported.</summary>
internal sealed class IdleExit(
    TimeSpan timeout, ListeningSockets sockets, ClusterSignOuts signOuts, IHostApplicationLifetime program)
    : BackgroundService
{
    // A start without a visitor only shows that the settings work.
    private static readonly TimeSpan MaxFirstWait = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private int open;
    private long accepted;

    /// <summary>Whether the server has stopped for this reason.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Kestrel's middleware for each connection.</summary>
    public ConnectionDelegate Count(ConnectionDelegate next) => async connection =>
    {
        Interlocked.Increment(ref open);
        Interlocked.Increment(ref accepted);
        try
        {
            await next(connection);
        }
        finally
        {
            Interlocked.Decrement(ref open);
        }
    };

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(CheckInterval);
        var (left, seen) = (sockets.IsActivated || timeout < MaxFirstWait ? timeout : MaxFirstWait, 0L);
        while (left > TimeSpan.Zero && await timer.WaitForNextTickAsync(stoppingToken))
        {
            var (before, isStarted) = (seen, program.ApplicationStarted.IsCancellationRequested);
            seen = Interlocked.Read(ref accepted);
            if (seen != before || Volatile.Read(ref open) > 0 || signOuts.ArePending) left = timeout;
            else if (isStarted) left -= CheckInterval;
        }

        IsIdle = true;
        program.StopApplication();
    }
}
