using System.Net;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.AspNetCore.Connections;

namespace Ha.Api.Access.Security;

/// <summary>
/// Limits concurrent connections per address, before TLS. The last slots are reserved for this machine (probes,
/// dashboard, administrators) and for addresses that have authenticated. Idle anonymous connections are closed.
/// </summary>
internal sealed class ConnectionLimiter(ApiOptions options, TimeProvider clock, ILogger<ConnectionLimiter> log)
{
    private const int Kept = 200;
    private const int MaxKnown = 1000;
    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private readonly Lock gate = new();
    private readonly Dictionary<string, int> taken = new(StringComparer.Ordinal);
    private readonly HashSet<string> known = new(StringComparer.Ordinal);
    private int all;
    private long? loggedAt;

    /// <summary>Closes the connection silently if no slot is free.</summary>
    public async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var remote = (connection.RemoteEndPoint as IPEndPoint)?.Address;
        var address = RefusedTokens.NameOf(remote);
        // A local client that connects to one of this machine's addresses also has it as its source.
        if (!Take(address, isHere: remote is null || IPAddress.IsLoopback(remote)
            || remote.Equals((connection.LocalEndPoint as IPEndPoint)?.Address)))
        {
            connection.Abort(new ConnectionAbortedException("The connection limit is reached."));
            return;
        }
        var place = new ConnectionSlot(this, address, connection, clock);
        connection.Features.Set(place);
        var interval = TimeSpan.FromSeconds(options.AnonymousIdleSeconds / 2.0);
        using var timer = clock.CreateTimer(static state => ((ConnectionSlot)state!).EndWhenIdle(), place, interval,
            interval);
        try
        {
            await next(connection);
        }
        finally
        {
            Leave(address);
        }
    }

    internal TimeSpan AnonymousIdle => TimeSpan.FromSeconds(options.AnonymousIdleSeconds);

    /// <summary>Records that an address has presented a valid token.</summary>
    internal void MarkAuthenticated(string address)
    {
        lock (gate)
        {
            if (known.Count >= MaxKnown) known.Clear();
            known.Add(address);
        }
    }

    private bool Take(string address, bool isHere)
    {
        lock (gate)
        {
            var own = taken.GetValueOrDefault(address);
            if (all < ApiOptions.MaxConnections && (isHere || (own < options.ConnectionsPerAddress
                && (all < ApiOptions.MaxConnections - Kept || known.Contains(address)))))
            {
                taken[address] = own + 1;
                all++;
                return true;
            }
            if (loggedAt is not { } reportedAt || clock.GetElapsedTime(reportedAt) > LogInterval)
            {
                loggedAt = clock.GetTimestamp();
                log.ConnectionsRefused(address, own, all);
            }
            return false;
        }
    }

    private void Leave(string address)
    {
        lock (gate)
        {
            all--;
            if (--taken[address] == 0) taken.Remove(address);
        }
    }
}

/// <summary>One connection's slot.</summary>
internal sealed class ConnectionSlot(
    ConnectionLimiter places, string address, ConnectionContext connection, TimeProvider clock)
{
    private long lastRequestAt = clock.GetTimestamp();
    private int underWay;
    private volatile bool isKnown;

    /// <summary>Records each request, and whether it was authenticated.</summary>
    public static async Task NoteAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Features.Get<ConnectionSlot>() is not { } place)
        {
            await next(context);
            return;
        }
        if (!place.isKnown && context.User.Identity is { IsAuthenticated: true })
        {
            place.isKnown = true;
            place.MarkAuthenticated();
        }
        Interlocked.Increment(ref place.underWay);
        try
        {
            await next(context);
        }
        finally
        {
            Volatile.Write(ref place.lastRequestAt, place.Now);
            Interlocked.Decrement(ref place.underWay);
        }
    }

    /// <summary>Closes an anonymous connection after the idle timeout.</summary>
    public void EndWhenIdle()
    {
        if (isKnown || Volatile.Read(ref underWay) > 0
            || clock.GetElapsedTime(Volatile.Read(ref lastRequestAt)) < places.AnonymousIdle) return;
        connection.Abort(new ConnectionAbortedException("The connection timed out without an authenticated request."));
    }

    private long Now => clock.GetTimestamp();

    private void MarkAuthenticated() => places.MarkAuthenticated(address);
}
