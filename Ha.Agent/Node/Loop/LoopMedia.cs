using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Node.Media;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// The loop's media. A medium that cannot send is reported once, still tried for every message and reopened each
/// second; it recovers with the first successful send. One with an unresolved peer name is down until it resolves.
/// Serial lines diagnose themselves.
/// </summary>
internal sealed class LoopMedia : IDisposable
{
    /// <summary>Holds any UDP datagram.</summary>
    private const int BufferBytes = 65_536;

    private static readonly TimeSpan ReopenInterval = TimeSpan.FromSeconds(1);

    private readonly IMedium[] media;
    private readonly Func<NamedPeerMedium, UnicastMedium?> resolve;
    private readonly PeerSolicitor? solicitor;
    private readonly bool[] failed;
    private readonly byte[] buffer = GC.AllocateUninitializedArray<byte>(BufferBytes, pinned: true);
    private readonly PacketReceived packet = new();
    private readonly Queue<ClusterInput> changes = new();
    private MediumMap map;
    private MonotonicTime nextReopen = MonotonicTime.Never;

    /// <summary>
    /// Opens all media; one that cannot be opened is reported as failed by the first <see cref="TryTakeChange"/>.
    /// </summary>
    /// <param name="definitions">The media in the order of ha.cf.</param>
    /// <param name="solicitor">Solicits silent peers. This object takes ownership.</param>
    /// <param name="resolve">Adds the peer's address, or returns null while it is unresolved. Must not block. If
    /// omitted, no name resolves.</param>
    /// <param name="open">Opens a serial line; null: there is none.</param>
    public LoopMedia(ImmutableArray<MediumDefinition> definitions, PeerSolicitor? solicitor = null,
        Func<NamedPeerMedium, UnicastMedium?>? resolve = null, Func<SerialMedium, SerialLine>? open = null)
    {
        this.solicitor = solicitor;
        this.resolve = resolve ?? (static _ => null);
        map = new MediumMap(definitions);
        failed = new bool[definitions.Length];
        media = new IMedium[definitions.Length];
        for (var i = 0; i < definitions.Length; i++)
        {
            if (definitions[i] is SerialMedium serial)
            {
                media[i] = open!(serial);
                continue;
            }

            media[i] = UdpMedium.OpenOrClosed(definitions[i], out var problem);
            if (definitions[i] is NamedPeerMedium named) problem = $"the name {named.PeerName} does not resolve yet";
            if (problem is not null) Fail(i, problem, new MonotonicTime(0));
        }
    }

    public int Count => media.Length;

    /// <summary>When <see cref="Advance"/> has something to do; never when all media work and nothing waits.</summary>
    public MonotonicTime NextDue
    {
        get
        {
            var next = nextReopen;
            foreach (var medium in media)
                if (medium is SerialLine line) next = MonotonicTime.Min(next, line.NextWrite);
            return next;
        }
    }

    /// <summary>Fills the entries of poll(2), one per medium.</summary>
    public void WaitFor(Span<PollEntry> entries)
    {
        for (var i = 0; i < media.Length; i++)
            entries[i] = new PollEntry { Descriptor = media[i].Descriptor, Events = Libc.PollIn };
    }

    /// <summary>Takes one waiting datagram of one medium's socket.</summary>
    /// <param name="socket">Index of the medium whose socket is read.</param>
    /// <param name="received">The packet, valid until the next call; null when it is another socket's copy.</param>
    /// <returns>False when nothing waits there.</returns>
    public bool TryReceive(int socket, MonotonicTime now, out PacketReceived? received)
    {
        received = null;
        var reception = media[socket].Receive(buffer, now);
        switch (reception.Status)
        {
            case ReceiveStatus.Nothing:
                return false;
            case ReceiveStatus.Failed:
                // The kernel reports this once. If the medium is down, the next send detects it.
                return false;
            case ReceiveStatus.Datagram:
            case ReceiveStatus.Oversized:
                var medium = map.MediumOf(socket, reception);
                if (medium < 0) return true;
                solicitor?.OnReceived(medium, now);
                packet.Medium = medium;
                packet.Datagram = buffer.AsMemory(0, reception.Length);
                packet.Source = reception.Source;
                packet.IsMediumGuessed = map.NamesAnother(medium, reception.Source);
                packet.IsFromConfiguredAddress = media[medium].Definition is UnicastMedium && !packet.IsMediumGuessed;
                (packet.IsDirect, packet.Destination) = (!reception.ToAll, reception.Local);
                received = packet;
                return true;
        }

        throw new System.Diagnostics.UnreachableException($"reception {reception.Status}");
    }

    /// <summary>Sends a datagram over media; never waits.</summary>
    public void Send(SendDatagram effect, MonotonicTime now)
    {
        for (var i = 0; i < media.Length; i++)
        {
            if ((effect.MediaMask & (1UL << i)) == 0) continue;
            var result = media[i].Send(effect.Datagram.Span, now);
            if (result.Status == SendStatus.Sent) Recover(i);
            else if (result.Status == SendStatus.MediumFailed)
                Fail(i, $"cannot send: {Errno.Text(result.ErrorNumber)}", now);
        }
    }

    /// <summary>Continues serial writes, and reopens failed media when due.</summary>
    public void Advance(MonotonicTime now)
    {
        for (var i = 0; i < media.Length; i++)
        {
            if (media[i] is not SerialLine line) continue;
            line.Advance(now);
            if (line.Problem is { } problem) Fail(i, problem, now);
            else Recover(i);
        }

        if (now < nextReopen) return;
        for (var i = 0; i < media.Length; i++)
            if (failed[i]) Reopen(i);
        nextReopen = now + ReopenInterval;
    }

    /// <summary>Call in each iteration of the loop.</summary>
    public void SolicitSilentPeers(MonotonicTime now) => solicitor?.SolicitSilentPeers(now);

    /// <summary>The next medium that has failed or come back since the last call.</summary>
    public bool TryTakeChange(out ClusterInput change) => changes.TryDequeue(out change!);

    public void Dispose()
    {
        foreach (var medium in media) medium.Dispose();
        solicitor?.Dispose();
    }

    private void Reopen(int medium)
    {
        if (media[medium].Definition is not NamedPeerMedium named)
        {
            media[medium].TryReopen(out _);
        }
        else if (resolve(named) is { } known)
        {
            media[medium] = UdpMedium.OpenOrClosed(known, out _);
            map = new MediumMap([.. media.Select(static one => one.Definition)]);
        }
    }

    private void Fail(int medium, string detail, MonotonicTime now)
    {
        if (failed[medium]) return;
        failed[medium] = true;
        nextReopen = MonotonicTime.Min(nextReopen, now + ReopenInterval);
        changes.Enqueue(new MediumChanged(medium, works: false, detail));
    }

    private void Recover(int medium)
    {
        if (!failed[medium]) return;
        failed[medium] = false;
        if (!failed.Contains(true)) nextReopen = MonotonicTime.Never;
        changes.Enqueue(new MediumChanged(medium, works: true, "sending works again"));
    }
}
