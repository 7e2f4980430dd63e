using System.Net;
using Ha.Api.Hosting;
using Microsoft.AspNetCore.Connections;

namespace Ha.Api.Security;

/// <summary>
/// Who may have how many connections at a time, counted before TLS. One address has a limit; the last places are kept
/// for this machine (its probes, its dashboard, its administrators) and for addresses that have shown the right token.
/// Who has shown none is let go when he asks nothing for a while.
/// </summary>
internal sealed class ConnectionLimiter(ApiOptions options, TimeProvider clock, ILogger<ConnectionLimiter> log)
{
    private const int Kept = 200;
    private const int MaxKnown = 1000;
    private static readonly TimeSpan TellEvery = TimeSpan.FromMinutes(1);

    private readonly Lock gate = new();
    private readonly Dictionary<string, int> taken = new(StringComparer.Ordinal);
    private readonly HashSet<string> known = new(StringComparer.Ordinal);
    private int all;
    private long? toldAt;

    /// <summary>Serves a connection when there is a place for it; ends it without a word when there is none.</summary>
    public async Task ServeAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        var remote = (connection.RemoteEndPoint as IPEndPoint)?.Address;
        var address = RefusedTokens.NameOf(remote);
        // Who asks this machine by its own address comes with that address, too.
        if (!Take(address, isHere: remote is null || IPAddress.IsLoopback(remote)
            || remote.Equals((connection.LocalEndPoint as IPEndPoint)?.Address)))
        {
            connection.Abort(new ConnectionAbortedException("The connection limit is reached."));
            return;
        }
        var place = new ConnectionPlace(this, address, connection, clock);
        connection.Features.Set(place);
        var look = TimeSpan.FromSeconds(options.AnonymousIdleSeconds / 2.0);
        using var timer = clock.CreateTimer(static state => ((ConnectionPlace)state!).EndWhenIdle(), place, look, look);
        try
        {
            await next(connection);
        }
        finally
        {
            Leave(address);
        }
    }

    /// <summary>How long somebody without a token may ask nothing.</summary>
    internal TimeSpan AnonymousIdle => TimeSpan.FromSeconds(options.AnonymousIdleSeconds);

    /// <summary>An address has shown the right token.</summary>
    internal void Know(string address)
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
            if (toldAt is not { } told || clock.GetElapsedTime(told) > TellEvery)
            {
                toldAt = clock.GetTimestamp();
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

/// <summary>One connection's place.</summary>
internal sealed class ConnectionPlace(
    ConnectionLimiter places, string address, ConnectionContext connection, TimeProvider clock)
{
    private long lastAsked = clock.GetTimestamp();
    private int underWay;
    private volatile bool isKnown;

    /// <summary>Notes each request, and whether it came with the right token.</summary>
    public static async Task NoteAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Features.Get<ConnectionPlace>() is not { } place)
        {
            await next(context);
            return;
        }
        if (!place.isKnown && context.User.Identity is { IsAuthenticated: true })
        {
            place.isKnown = true;
            place.Tell();
        }
        Interlocked.Increment(ref place.underWay);
        try
        {
            await next(context);
        }
        finally
        {
            Volatile.Write(ref place.lastAsked, place.Now);
            Interlocked.Decrement(ref place.underWay);
        }
    }

    /// <summary>Ends the connection when nobody known has asked anything for long.</summary>
    public void EndWhenIdle()
    {
        if (isKnown || Volatile.Read(ref underWay) > 0
            || clock.GetElapsedTime(Volatile.Read(ref lastAsked)) < places.AnonymousIdle) return;
        connection.Abort(new ConnectionAbortedException("The connection timed out without an authenticated request."));
    }

    private long Now => clock.GetTimestamp();

    private void Tell() => places.Know(address);
}
