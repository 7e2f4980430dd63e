using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Sends heartbeats: more often after a lost one, while a partition may heal, and for early takeover.
/// </summary>
internal sealed class HeartbeatSender(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    ReceptionMonitor reception, ViewAgreement views, Workload work)
{
    private static readonly TimeSpan HopeOfReturn = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(20);

    private MonotonicTime sentAt;
    private ViewId announcedView;
    private HeartbeatStatus announcedStatus;
    private TimeSpan earlyDelay;
    private bool greetingDue;

    public MonotonicTime NextDeadline { get; private set; }

    public long ReportVersion { get; set; }

    public HeartbeatStatus Status =>
        nodes.View is not null ? HeartbeatStatus.Active : views.IsReadyToJoin ? HeartbeatStatus.Up
            : HeartbeatStatus.Init;

    private TimeSpan QuickPause
    {
        get
        {
            var quarter = options.Keepalive / 4;
            if (quarter >= MinPause) return quarter;
            return options.Keepalive < MinPause ? options.Keepalive : MinPause;
        }
    }

    public void Begin() => NextDeadline = step.At;

    public void Hasten() => NextDeadline = MonotonicTime.Min(NextDeadline, sentAt + QuickPause);

    /// <summary>Requests a heartbeat at the end of this step.</summary>
    public void Greet() => greetingDue = true;

    /// <summary>Permits the peer to take over after this silence; zero withdraws that.</summary>
    public void OfferEarlyTakeover(TimeSpan delay)
    {
        greetingDue |= delay != earlyDelay;
        earlyDelay = delay;
    }

    /// <summary>The others must know of a new view, status or longer deadtime at once.</summary>
    public void SendWhenChanged()
    {
        if (greetingDue || announcedView != nodes.ViewId || announcedStatus != Status || work.MustAnnounce) Send();
    }

    /// <summary>A busy node may handle many inputs before its timer runs.</summary>
    public void SendWhenOverdue()
    {
        if (work.IsAtWork && step.At > NextDeadline + (work.MaxDeadtime / 4)) Send();
    }

    public void SendWhenDue()
    {
        foreach (var peer in nodes.Peers)
        {
            if (IsAtRisk(peer)) Hasten();
        }

        if (step.At >= NextDeadline) Send();
    }

    public void Send()
    {
        sentAt = step.At;
        NextDeadline = step.At + Pause();
        // The peer begins to probe after half the delay.
        if (earlyDelay > TimeSpan.Zero) NextDeadline = MonotonicTime.Min(NextDeadline, step.At + (earlyDelay * 2 / 5));
        announcedView = nodes.ViewId;
        announcedStatus = Status;
        greetingDue = false;
        if (nodes.LacksAddress)
        {
            sender.Begin(MessageTypes.WithoutAddress);
            sender.SendUnsequenced(to: null);
            return;
        }

        sender.Begin(MessageTypes.Status);
        var encoder = sender.Encoder;
        encoder.Add(FieldNames.Status, StatusValues.Of(announcedStatus));
        encoder.AddHex(FieldNames.Deadtime, (ulong)work.Announce().TotalMilliseconds);
        encoder.AddDecimal(FieldNames.Protocol, 1);
        encoder.AddDecimal(ClusterFields.Product, ClusterProtocol.Present);
        Span<byte> text = stackalloc byte[32];
        encoder.Add(ClusterFields.View, text[..announcedView.Format(text)]);
        encoder.AddHex(ClusterFields.Epoch, views.HighestEpoch);
        encoder.AddHex(ClusterFields.ReportVersion, (ulong)ReportVersion);
        if (work.IsLarge) encoder.AddDecimal(ClusterFields.ReadsChanges, 1);
        if (earlyDelay > TimeSpan.Zero)
            encoder.AddHex(ClusterFields.EarlyTakeover, (ulong)earlyDelay.TotalMilliseconds);
        AddEcho(encoder);
        if (ReceivesNothing()) encoder.AddDecimal(ReceptionMonitor.DeafField, 1);
        sender.SendStatus();
    }

    /// <summary>
    /// Whether a heartbeat was lost in either direction. Four per deadtime are too few on a lossy link.
    /// </summary>
    public bool IsAtRisk(Peer peer)
    {
        if (!peer.IsAlive || peer.Product != NodeProduct.HaAppliance || !peer.Echo.Exists) return false;
        var silent = peer.Heartbeats.Last - peer.Echo.SentAt;
        return step.At - peer.Heartbeats.Last > options.ToleranceOf(peer.Deadtime)
            || (silent > options.ToleranceOf(options.Deadtime) && silent < HopeOfReturn);
    }

    // No packet has arrived from any host since the peers fell silent.
    private bool ReceivesNothing()
    {
        var silence = new MonotonicTime(0);
        foreach (var peer in nodes.Peers)
        {
            if (peer.IsAlive) return false;
            foreach (var link in peer.Links) silence = MonotonicTime.Max(silence, link.LastReceived);
        }

        return reception.DeafSince(silence, options.Deadtime / 2);
    }

    // Both sides of a healed partition serve until a heartbeat passes, so the rate is higher for a minute after a peer
    // is lost. A Heartbeat peer restarts after a partition anyway.
    private TimeSpan Pause()
    {
        foreach (var peer in nodes.Peers)
        {
            if ((peer is { State: NodeState.Dead, Product: NodeProduct.HaAppliance }
                && step.At - peer.Heartbeats.Last < HopeOfReturn) || IsAtRisk(peer)) return QuickPause;
        }

        return options.Keepalive;
    }

    // The echo lets each peer verify that its heartbeats arrive, and date the last one.
    private void AddEcho(MessageEncoder encoder)
    {
        Span<byte> echo = stackalloc byte[MembershipView.MaxNodes * 64];
        var at = 0;
        foreach (var peer in nodes.Peers)
        {
            if (!peer.IsAlive || peer.Heartbeats.LastSequence == 0
                || at + peer.NameUtf8.Length + EchoField.RoomBesideName > echo.Length) continue;
            at = EchoField.Add(echo, at, peer.NameUtf8, peer.Generation, peer.Heartbeats.LastSequence);
        }

        if (at > 0) encoder.Add(ClusterFields.Echo, echo[..at]);
    }
}
