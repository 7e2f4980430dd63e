using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>A port of a virtual IP.</summary>
/// <param name="Peer">The standby or holder whose own address is probed; null for the virtual IP itself.</param>
internal readonly record struct PortKey(string Resource, int Port, string? Peer = null);

/// <summary>What the prober's frames show of one port on one node.</summary>
/// <param name="At">When this became its result.</param>
internal sealed record PortSighting(string Node, Sight Sight, bool IsRefused, MonotonicTime At);

/// <summary>
/// The state of a port in the <see cref="PortScan"/>. Other threads may read <see cref="Sighting"/>,
/// <see cref="AnsweredAt"/> and <see cref="HasClients"/>. Reads no clock.
/// </summary>
internal sealed class ScannedPort
{
    private volatile PortSighting? sighting;
    private volatile bool hasClients;
    private long answeredAt = MonotonicTime.LongAgo.Microseconds;
    private MonotonicTime silentSince;

    /// <summary>Null while frames have no destination, as for an address without a holder.</summary>
    public PortSighting? Sighting => sighting;

    public MonotonicTime AnsweredAt => new(Volatile.Read(ref answeredAt));

    /// <summary>Whether this node, as the holder, answers clients on a port whose probes it does not answer.</summary>
    public bool HasClients => hasClients;

    public ProbeSeries Series { get; } = new();

    /// <summary>The clients' handshakes, while this node is the holder.</summary>
    public OwnSighting Clients { get; } = new();

    public AddressCopy? Destination { get; private set; }

    /// <summary>Whether the last probe got a reset.</summary>
    public bool IsRefused { get; set; }

    /// <summary>The peers' SYNs since one was served; null if none was, as on a port that is closed to them.</summary>
    public int? Unanswered { get; private set; }

    public void NoteAnswer(MonotonicTime now)
    {
        Series.NoteAnswer(now);
        (silentSince, IsRefused) = (now, false);
        Volatile.Write(ref answeredAt, now.Microseconds);
        Show(Sight.Served, now);
    }

    /// <summary>Applies a peer's probe of this node: its SYN, or the reset that follows if it was served.</summary>
    public void NoteProbe(bool isReset)
    {
        if (isReset) (Unanswered, hasClients) = (0, false);
        else if (Unanswered < ProbeSeries.MaxMisses) Unanswered++;
    }

    /// <param name="isHeld">Whether the port is one of a virtual IP on this node.</param>
    public void EndRound(AddressCopy? destination, bool isHeld, MonotonicTime linkAnsweredAt, MonotonicTime now)
    {
        if (isHeld) Clients.EndRound(now, ProbeSeries.Round);
        else Clients.Restart();
        // A pause between two clients is no failure.
        if (Clients.Result != Sight.Blind) hasClients = Clients.Result == Sight.Served;
        if (!isHeld) (Unanswered, hasClients) = (null, false);
        if (destination != Destination)
        {
            (Destination, silentSince, IsRefused) = (destination, now, false);
            Series.Restart();
            Show(Sight.Blind, now);
        }

        Series.EndRound(now, linkAnsweredAt);
        // Packet loss causes short silences, but no refusals.
        if (Series.Misses == ProbeSeries.MaxMisses && (IsRefused || now - silentSince >= ProbeSeries.Validity))
            Show(Series.Result, now);
    }

    private void Show(Sight sight, MonotonicTime now)
    {
        var (node, shown) = (Destination?.Peer.Node, sighting);
        if (shown is null || (shown.Node, shown.Sight, shown.IsRefused) != (node, sight, IsRefused))
            sighting = node is null ? null : new(node, sight, IsRefused, now);
    }
}
