using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>The circumstances in which an attempt began.</summary>
/// <param name="On">The node that held the virtual IP or, for a standby, is probed.</param>
/// <param name="Protocol">The <see cref="ProbeProtocol"/> of the attempt.</param>
internal sealed record AttemptStart(DateTimeOffset At, string? On, string Protocol);

/// <summary>Derives the result of one port from the prober's, or from attempts that it schedules. Reads no clock.
/// </summary>
internal sealed class PortProbe(string node, ProbeTarget initial)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>The interval while connections fail.</summary>
    public static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The time between two requests to any port but the main one.</summary>
    public static readonly TimeSpan RequestInterval = TimeSpan.FromSeconds(4);

    /// <summary>The same for a port with a <see cref="ProbeTarget.QuietRevision"/>.</summary>
    private static readonly TimeSpan QuietRequestInterval = TimeSpan.FromMinutes(10);

    /// <summary>The same for a standby that has never responded: its servers may serve only the virtual IP.</summary>
    private static readonly TimeSpan UnansweredRequestInterval = TimeSpan.FromMinutes(1);

    private const int FailureThreshold = 2;

    private AttemptStart? lastStart;
    private ServiceProbe? last;
    private DateTimeOffset lastRequestAt, probedAt;
    private DateTimeOffset? firstFailureAt, lastSuccessAt, lastResponseAt;
    private AttemptOutcome lastFailure;
    private int failures;
    private bool hasConnectedLocally, hasConnectedRemotely, hasResponded, awaitsResponse, usesRequests;
    private bool isWithdrawn, hasFailedOnHolder;

    /// <summary>The port. A change of its protocol or routing invalidates earlier responses.</summary>
    public ProbeTarget Target
    {
        get;
        set
        {
            if ((value.Port.Protocol, value.Port.HasNoDefaultRoute)
                != (field.Port.Protocol, field.Port.HasNoDefaultRoute)) hasResponded = false;
            if (value.QuietRevision != field.QuietRevision) lastRequestAt = default;
            field = value;
        }
    } = initial;

    /// <summary>Null until there is a result, and while this node cannot know it.</summary>
    public ServiceProbe? Result => isWithdrawn ? null : last;

    /// <summary>Whether a peer's probe shows that the port should be reachable.</summary>
    public bool IsReachedByPeer { get; set; }

    public DateTimeOffset LastStartAt => lastStart?.At ?? DateTimeOffset.MinValue;

    /// <param name="on">The current holder.</param>
    /// <param name="isConnecting">Whether the last attempt still waits for its connection.</param>
    /// <param name="isRequesting">Whether the last attempt still waits for its response.</param>
    public DateTimeOffset DueAt(string? on, bool isConnecting, bool isRequesting = false)
    {
        if (lastStart is null || lastStart.On != on) return DateTimeOffset.MinValue;
        // Quick retries bridge packet loss. They would fill a firewall's log, and keep a slow service slow.
        var cannotConnect = isConnecting || (failures > 0 && lastFailure == AttemptOutcome.NotConnected);
        return lastStart.At
            + (cannotConnect && !isRequesting && Result is not { IsNeverReached: true } ? RetryInterval : Interval);
    }

    /// <summary>Records the start of an attempt, and chooses its protocol.</summary>
    /// <param name="mayRequest">Whether this node tests the process, and not only the connection.</param>
    public AttemptStart Begin(DateTimeOffset now, string? on, bool mayRequest = true, bool isServiceFailing = false)
    {
        usesRequests = mayRequest && Target.Port.Protocol != ProbeProtocol.Tcp;
        if (!usesRequests) lastRequestAt = default;
        var isSpare = Target.IsStandby && !isServiceFailing;
        var interval = Target.QuietRevision is not null ? QuietRequestInterval
            : isSpare && !hasResponded ? UnansweredRequestInterval : RequestInterval;
        var sendsRequest = usesRequests
            && (now - lastRequestAt >= interval || failures > 0 || lastStart?.On != on
                || (hasResponded && ((Target.IsMain && !isSpare) || awaitsResponse)));
        if (sendsRequest) (lastRequestAt, awaitsResponse) = (now, true);
        return lastStart = new AttemptStart(now, on, sendsRequest ? Target.Port.Protocol : ProbeProtocol.Tcp);
    }

    /// <param name="hasEmptyBackend">Whether the holder's HAProxy reports a backend without a server.</param>
    public void Complete(AttemptStart start, AttemptResult result, DateTimeOffset now, bool hasEmptyBackend = false)
    {
        var outcome = result.Outcome;
        if (outcome == AttemptOutcome.NotRun) return;
        hasConnectedLocally |= outcome != AttemptOutcome.NotConnected && start.On == node;
        hasConnectedRemotely |= outcome != AttemptOutcome.NotConnected && start.On != node;
        if (outcome == AttemptOutcome.Responded) (hasResponded, awaitsResponse, lastResponseAt) = (true, false, now);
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

    /// <summary>Takes the prober's result, which needs no second attempt.</summary>
    /// <param name="since">When the prober reached this result.</param>
    /// <param name="answeredAt">The last answer to a frame; null if there was none.</param>
    public void Adopt(string? on, string? problem, DateTimeOffset since, DateTimeOffset? answeredAt, DateTimeOffset now)
    {
        (lastStart, failures, firstFailureAt, lastFailure) = (null, 0, null, AttemptOutcome.NotConnected);
        hasConnectedRemotely |= problem is null;
        if (answeredAt > (lastSuccessAt ?? DateTimeOffset.MinValue)) lastSuccessAt = answeredAt;
        if (last is not null && (last.Problem is null) == (problem is null)) since = last.Since;
        else if (problem is not null) since = lastSuccessAt ?? since;
        else if (since < last?.Since) since = now;
        probedAt = problem is null ? answeredAt ?? now : now;
        Report(new(probedAt, on, ProbeProtocol.Tcp), problem, since, ProbeProtocol.Tcp);
    }

    /// <summary>Follows the holder's requests to itself, so that this node can continue them after a failover.
    /// </summary>
    public void Follow(ServiceProbe holders, DateTimeOffset now)
    {
        hasFailedOnHolder = holders.IsSilent || holders.IsGatewayError;
        lastResponseAt = holders.Problem is null ? now : holders.Since;
        if (holders.Problem is null) hasResponded = holders.Protocol != ProbeProtocol.Tcp;
    }

    /// <summary>Call while this node cannot know the result.</summary>
    public void Withdraw() => (isWithdrawn, failures, firstFailureAt, lastRequestAt) = (true, 0, null, default);

    /// <summary>Sets <see cref="ServiceProbe.ProbedAt"/> to the last attempt that agreed with the result.</summary>
    public void RefreshProbedAt()
    {
        if (last is not null && probedAt - last.ProbedAt >= Interval) last = last with { ProbedAt = probedAt };
    }

    private void Succeed(AttemptStart start, DateTimeOffset now)
    {
        var since = last is { Problem: null } && !(usesRequests && hasFailedOnHolder) ? last.Since : now;
        (failures, firstFailureAt, lastSuccessAt) = (0, null, now);
        hasFailedOnHolder &= !usesRequests;
        Report(start, problem: null, since, usesRequests && hasResponded ? Target.Port.Protocol : ProbeProtocol.Tcp);
    }

    private void Fail(AttemptStart start, AttemptResult result)
    {
        var lastSuccess = result.Outcome == AttemptOutcome.NotConnected ? lastSuccessAt : lastResponseAt;
        // Attempts overlap, and another one has succeeded meanwhile.
        if (start.At < lastSuccess) return;
        (failures, lastFailure) = (Math.Min(failures + 1, FailureThreshold), result.Outcome);
        firstFailureAt ??= start.At;
        if (failures < FailureThreshold) return;
        var since = last is { Problem: not null } ? last.Since : lastSuccess ?? firstFailureAt.Value;
        Report(start, result.Problem, since, start.Protocol);
    }

    private void Report(AttemptStart start, string? problem, DateTimeOffset since, string protocol)
    {
        // A slow attempt on the former holder must not replace a result of the new one.
        var on = last is not null && start.At < probedAt ? last.On : start.On;
        if (start.At > probedAt) probedAt = start.At;
        // A listener that exists but has never been reached may serve another interface or address family.
        var isListenerGone = Target.Route == ProbeRoute.StandbyMissing || (!Target.IsStandby && Target.Port.IsGone());
        var isReached = IsReachedByPeer || (Target.Peer is null
            && (hasConnectedRemotely || (on == node && (hasConnectedLocally || isListenerGone))));
        last = new ServiceProbe(node, Target.Group, on, Target.Address.ToString(), Target.Port.Number, problem)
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
        isWithdrawn = false;
    }
}
