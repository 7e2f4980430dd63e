using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The circumstances in which an attempt began.</summary>
/// <param name="On">The node that held the virtual IP or, for a standby, is probed.</param>
/// <param name="Protocol">The <see cref="ProbeProtocol"/> of the attempt.</param>
internal sealed record AttemptStart(DateTimeOffset At, string? On, string Protocol)
{
    /// <summary>
    /// Whether packets for the virtual IP may reach the probed standby. It then gets responses even from servers that
    /// serve only that address, and these say nothing about later requests.
    /// </summary>
    public bool IsProvisional { get; init; }
}

/// <summary>What this node knows about itself as a port's standby. It outlasts periods as the active node.</summary>
internal sealed class StandbyHistory
{
    /// <summary>When the virtual IP was last seen on this node.</summary>
    public DateTimeOffset? HeldAt { get; set; }

    /// <summary>Whether the port has responded to an attempt that was not provisional.</summary>
    public bool HasResponded { get; set; }
}

/// <summary>Schedules the attempts on one port, and derives its result from them. Reads no clock.</summary>
internal sealed class PortProbe(string node, ProbeTarget initial)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The interval while connections fail, or while an attempt waits for its connection.</summary>
    public static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The time between two requests to any port but the main one.</summary>
    public static readonly TimeSpan RequestInterval = TimeSpan.FromSeconds(4);

    /// <summary>The same for a port with a <see cref="ProbeTarget.QuietRevision"/>.</summary>
    public static readonly TimeSpan QuietRequestInterval = TimeSpan.FromMinutes(10);

    /// <summary>The same for a standby that has never responded: its servers may serve only the virtual IP.</summary>
    public static readonly TimeSpan UnansweredRequestInterval = TimeSpan.FromMinutes(1);

    /// <summary>The time between two attempts on a peer's own address while a firewall seems to block it.</summary>
    public static readonly TimeSpan FirewallInterval = TimeSpan.FromSeconds(10);

    private const int FailureThreshold = 2;

    /// <summary>The new holder forwards packets to the former one for some seconds after the drain has ended.</summary>
    private static readonly TimeSpan ForwardingTime = TimeSpan.FromSeconds(4);

    private AttemptStart? lastStart;
    private DateTimeOffset lastRequestAt, probedAt;
    private DateTimeOffset? firstFailureAt, lastSuccessAt, lastResponseAt;
    private ServiceProbe? inherited;
    private AttemptOutcome lastFailure;
    private int failures;
    private bool hasConnectedLocally, hasResponded, awaitsResponse, usesRequests;

    /// <summary>The port. A change of its protocol or routing invalidates earlier responses.</summary>
    public ProbeTarget Target
    {
        get;
        set
        {
            if ((value.Port.Protocol, value.Port.HasNoDefaultRoute)
                != (field.Port.Protocol, field.Port.HasNoDefaultRoute)) hasResponded = History.HasResponded = false;
            if (value.QuietRevision != field.QuietRevision) lastRequestAt = default;
            field = value;
        }
    } = initial;

    /// <summary>Shared by the probes of the virtual IP and of this node's own listener.</summary>
    public StandbyHistory History { get; init; } = new();

    /// <summary>The result; null until there is one, and while the port is not probed from here.</summary>
    public ServiceProbe? Result { get; private set; }

    /// <summary>Whether the port has ever accepted a connection while it was on another node.</summary>
    public bool HasConnectedRemotely { get; set; }

    /// <summary>Whether the probed peer reaches the same port on this node, so that the reverse should work too.
    /// </summary>
    public bool IsReachedByPeer { get; set; }

    public DateTimeOffset LastStartAt => lastStart?.At ?? DateTimeOffset.MinValue;

    /// <param name="on">The current holder.</param>
    /// <param name="isConnecting">Whether the last attempt still waits for its connection.</param>
    /// <param name="isRequesting">Whether the last attempt still waits for its response.</param>
    public DateTimeOffset DueAt(string? on, bool isConnecting, bool isRequesting = false)
    {
        if (lastStart is null || lastStart.On != on) return DateTimeOffset.MinValue;
        // Quick retries bridge packet loss. Behind a firewall they would only fill its log.
        if (Result is { IsNeverReached: true } && !IsReachedByPeer)
            return lastStart.At + (Target.Route == ProbeRoute.Peer ? FirewallInterval : Interval);
        // More requests would keep a slow service slow.
        var cannotConnect = failures > 0 && lastFailure == AttemptOutcome.NotConnected && !isRequesting;
        return lastStart.At + (cannotConnect || isConnecting ? RetryInterval : Interval);
    }

    /// <summary>Records the start of an attempt, and chooses its protocol.</summary>
    public AttemptStart Begin(DateTimeOffset now, string? on, bool isServiceFailing = false, bool isDraining = false,
        bool hasOwner = true)
    {
        if (isDraining) History.HeldAt = now;
        var getsForwardedPackets = now - History.HeldAt < ForwardingTime;
        // Without an owner, the neighbors' caches may still point to this node.
        var isProvisional = Target.Route == ProbeRoute.Standby && (getsForwardedPackets || !hasOwner);
        if (!isProvisional && lastStart is { IsProvisional: true })
            (hasResponded, lastRequestAt) = (History.HasResponded, default);

        // A standby gets HTTP requests, which show whether it reaches the backend servers. It gets others only to show
        // whether a failover would help.
        var isSpare = Target.IsStandby && !isServiceFailing;
        var showsReadiness = Target.Port.Protocol == ProbeProtocol.Http && !getsForwardedPackets;
        usesRequests = Target.Port.Protocol != ProbeProtocol.Tcp
            && (!Target.IsStandby || (Target.Route == ProbeRoute.Standby && (!isSpare || showsReadiness)));
        if (!usesRequests) (hasResponded, lastRequestAt) = (false, default);
        var interval = Target.QuietRevision is not null ? QuietRequestInterval
            : isSpare && !hasResponded ? UnansweredRequestInterval : RequestInterval;
        var sendsRequest = usesRequests
            && (now - lastRequestAt >= interval || failures > 0 || lastStart?.On != on
                || (hasResponded && ((Target.IsMain && !isSpare) || awaitsResponse)));
        if (sendsRequest) (lastRequestAt, awaitsResponse) = (now, true);
        return lastStart = new AttemptStart(now, on, sendsRequest ? Target.Port.Protocol : ProbeProtocol.Tcp)
        {
            IsProvisional = isProvisional,
        };
    }

    /// <param name="hasEmptyBackend">Whether the holder's HAProxy reports a backend without a server.</param>
    public void Complete(AttemptStart start, AttemptResult result, DateTimeOffset now, bool hasEmptyBackend = false)
    {
        var outcome = result.Outcome;
        if (outcome == AttemptOutcome.NotRun || (start.IsProvisional && lastStart?.IsProvisional != true)) return;
        if (outcome == AttemptOutcome.Obstructed && start.At < lastSuccessAt) return;
        // No request gets through, so the result is that of a TCP probe.
        if (outcome == AttemptOutcome.Obstructed) (outcome, hasResponded) = (AttemptOutcome.Connected, false);
        if (outcome != AttemptOutcome.NotConnected)
        {
            if (start.On == node) hasConnectedLocally = true;
            else HasConnectedRemotely = true;
        }

        if (outcome == AttemptOutcome.Responded) (hasResponded, awaitsResponse, lastResponseAt) = (true, false, now);
        History.HasResponded |= outcome == AttemptOutcome.Responded && Target.IsStandby && !start.IsProvisional;
        // Otherwise an outage would count from a request that was sent minutes earlier.
        if (outcome == AttemptOutcome.Connected && Target.QuietRevision is not null && !awaitsResponse)
            lastResponseAt = now;
        // A port that has never responded may reject this client, or the unknown host name, by design.
        var hasFailed = outcome == AttemptOutcome.NotConnected || (result.Problem is not null
            && (hasResponded || (outcome == AttemptOutcome.GatewayError && hasEmptyBackend)));
        if (hasFailed) Fail(start, result);
        // A frozen process still completes connections, so they do not end its failure.
        else if (outcome != AttemptOutcome.Connected || failures == 0 || lastFailure == AttemptOutcome.NotConnected
            || !usesRequests) Succeed(start, now);
    }

    /// <summary>Withdraws the result while this node does not probe, and follows the peers' result instead.</summary>
    /// <param name="peers">The best result of the other nodes; null if there is none.</param>
    public void Pause(ServiceProbe? peers, DateTimeOffset now)
    {
        (lastStart, Result, failures, firstFailureAt) = (null, null, 0, null);
        if (Target.IsStandby) hasResponded = false;
        if (peers is null) return;
        inherited = peers;
        lastSuccessAt = lastResponseAt = peers.Problem is null ? now : peers.Since;
        if (peers.Problem is null) hasResponded = peers.Protocol != ProbeProtocol.Tcp;
    }

    /// <summary>Sets <see cref="ServiceProbe.ProbedAt"/> to the last attempt that agreed with the result.</summary>
    public void RefreshProbedAt()
    {
        if (Result is not null && probedAt - Result.ProbedAt >= Interval) Result = Result with { ProbedAt = probedAt };
    }

    private void Succeed(AttemptStart start, DateTimeOffset now)
    {
        var since = (Result ?? inherited) is { Problem: null } before ? before.Since : now;
        (failures, firstFailureAt, lastSuccessAt, inherited) = (0, null, now, null);
        Report(start, problem: null, since, hasResponded ? Target.Port.Protocol : ProbeProtocol.Tcp);
    }

    private void Fail(AttemptStart start, AttemptResult result)
    {
        var lastSuccess = result.Outcome == AttemptOutcome.NotConnected ? lastSuccessAt : lastResponseAt;
        // Attempts overlap, and another one has succeeded meanwhile.
        if (start.At < lastSuccess && inherited is null) return;
        (failures, lastFailure) = (Math.Min(failures + 1, FailureThreshold), result.Outcome);
        firstFailureAt ??= start.At;
        if (failures < FailureThreshold) return;
        var since = Result is { Problem: not null } failing ? failing.Since : lastSuccess ?? firstFailureAt.Value;
        Report(start, result.Problem, since, start.Protocol);
    }

    private void Report(AttemptStart start, string? problem, DateTimeOffset since, string protocol)
    {
        // A slow attempt on the former holder must not replace a result of the new one.
        var on = Result is not null && start.At < probedAt ? Result.On : start.On;
        if (start.At > probedAt) probedAt = start.At;
        // A listener that exists but has never been reached may serve another interface or address family.
        var isListenerGone = Target is { Route: ProbeRoute.StandbyMissing }
            or { Route: ProbeRoute.Service, Port: { HasListened: true, IsListening: false } };
        var isReached = HasConnectedRemotely || IsReachedByPeer
            || (on == node && (hasConnectedLocally || isListenerGone));
        Result = new ServiceProbe(node, Target.Group, on, Target.Address.ToString(), Target.Port.Number, problem)
        {
            Protocol = protocol,
            IsStandby = Target.IsStandby,
            IsNeverReached = problem is not null && !isReached,
            IsSilent = problem is not null && lastFailure == AttemptOutcome.NoResponse,
            IsGatewayError = problem is not null && lastFailure == AttemptOutcome.GatewayError,
            IsGenerated = Target.Port.IsGenerated,
            Since = since,
            ProbedAt = Result?.ProbedAt ?? start.At,
        };
    }
}
