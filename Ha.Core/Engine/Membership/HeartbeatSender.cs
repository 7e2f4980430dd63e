using Ha.Core.Engine.Transport;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// What goes out by the clock: this node's status, with whom it hears. More often where a heartbeat was lost, or a cut
/// may heal.
/// </summary>
internal sealed class HeartbeatSender(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    ReceptionMonitor reception, ViewAgreement views, Workload work)
{
    private static readonly TimeSpan HopeOfReturn = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MinPause = TimeSpan.FromMilliseconds(20);

    private MonotonicTime sentAt;
    private ViewId announcedView;
    private HeartbeatStatus announcedStatus;
    private bool greetingDue;

    /// <summary>When the next status goes out.</summary>
    public MonotonicTime NextDeadline { get; private set; }

    /// <summary>Number of the last report of this node: a peer that has not got it asks for it.</summary>
    public long ReportVersion { get; set; }

    /// <summary>What this node says of itself.</summary>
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

    /// <summary>This life begins.</summary>
    public void Begin() => NextDeadline = step.At;

    /// <summary>A peer shall hear from this node sooner than usual.</summary>
    public void Hasten() => NextDeadline = MonotonicTime.Min(NextDeadline, sentAt + QuickPause);

    /// <summary>A peer must learn at once that it is heard.</summary>
    public void Greet() => greetingDue = true;

    /// <summary>The others must know of a new view, status or longer deadtime at once.</summary>
    public void SendWhenNews()
    {
        if (greetingDue || announcedView != nodes.ViewId || announcedStatus != Status || work.MustAnnounce) Send();
    }

    /// <summary>
    /// A node at work may have a long row of inputs before the clock gets its turn: it is heard in between.
    /// </summary>
    public void SendWhenOverdue()
    {
        if (work.IsAtWork && step.At > NextDeadline + (work.MaxDeadtime / 4)) Send();
    }

    /// <summary>By the clock.</summary>
    public void SendWhenDue()
    {
        foreach (var peer in nodes.Peers)
        {
            if (IsAtRisk(peer)) Hasten();
        }

        if (step.At >= NextDeadline) Send();
    }

    /// <summary>Sends a status now.</summary>
    public void Send()
    {
        sentAt = step.At;
        NextDeadline = step.At + Pause();
        announcedView = nodes.ViewId;
        announcedStatus = Status;
        greetingDue = false;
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
        AddEcho(encoder);
        if (HearsNobody()) encoder.AddDecimal(ReceptionMonitor.DeafField, 1);
        sender.SendStatus();
    }

    /// <summary>
    /// One status at least was lost, in either direction, and soon one of the two will hold the other for dead. On a
    /// line that loses a third, four chances are not enough: the rest of the deadtime is used better.
    /// </summary>
    public bool IsAtRisk(Peer peer)
    {
        if (!peer.IsAlive || peer.Product != NodeProduct.HaAppliance || !peer.Echo.Exists) return false;
        var unheard = peer.Heartbeats.Last - peer.Echo.SentAt;
        return step.At - peer.Heartbeats.Last > options.ToleranceOf(peer.Deadtime)
            || (unheard > options.ToleranceOf(options.Deadtime) && unheard < HopeOfReturn);
    }

    // No peer, and no stranger either since they fell silent.
    private bool HearsNobody()
    {
        var silence = new MonotonicTime(0);
        foreach (var peer in nodes.Peers)
        {
            if (peer.IsAlive) return false;
            foreach (var link in peer.Links) silence = MonotonicTime.Max(silence, link.LastHeard);
        }

        return reception.DeafSince(silence, options.Deadtime / 2);
    }

    // A cut may heal at any moment, and until the first status passes both sides serve: for a minute after a peer was
    // heard last, statuses go out four times as often. Not for a Heartbeat, which starts anew after a cut anyway.
    private TimeSpan Pause()
    {
        foreach (var peer in nodes.Peers)
        {
            if ((peer is { State: NodeState.Dead, Product: NodeProduct.HaAppliance }
                && step.At - peer.Heartbeats.Last < HopeOfReturn) || IsAtRisk(peer)) return QuickPause;
        }

        return options.Keepalive;
    }

    // What was last heard from every peer: lets each side see that the other direction works, and when.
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
