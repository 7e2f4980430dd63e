using Ha.Api.Access.Masking;
using Ha.Api.Access.Users;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Live;

/// <summary>Pushes coalesced states, ordered events and a keepalive each second to one client.</summary>
internal sealed class LivePump(AgentClient agent, IClusterClient client, KnownSecrets secrets, TimeProvider clock)
{
    private const int MaxEventsWaiting = 1000;
    private static readonly TimeSpan BetweenSnapshots = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BetweenSigns = TimeSpan.FromSeconds(1);

    private ClusterSnapshot? sent;
    private SecretMask? lastMask;
    private ServiceLimit? lastLimit;
    private long? snapshotSentAt;
    private long? signSentAt;
    private bool? connected;

    private IClusterClient Client => lastLimit is null ? client : new LimitedClient(client, lastLimit);

    /// <summary>Runs until the token is no longer valid.</summary>
    /// <param name="holder">The present holder of the token; null when it is no longer valid.</param>
    public async Task RunAsync(Func<TokenHolder?> holder, CancellationToken stop)
    {
        using var listener = agent.Listen(MaxEventsWaiting);
        while (true)
        {
            var taken = listener.Take();
            var state = agent.State;
            // Read last, so that nothing that happened after a revocation is sent with the earlier permissions.
            if (holder() is not { } caller) return;
            var mask = caller.Rights.Contains(Right.Configure) ? null : await secrets.MaskAsync(stop);
            if (mask != lastMask || caller.Limit != lastLimit)
                (lastMask, lastLimit, sent) = (mask, caller.Limit, null); // the same snapshot reads differently
            if (SnapshotIsDue(state)) await SendAsync(state.Snapshot!, mask);
            foreach (var entry in taken.Entries) await Client.EventAppended(mask?.Apply(entry) ?? entry);
            if (taken.LostEntries)
                await Client.Resync("Events were dropped for this client. Read them from /api/v1/events.");
            if (state.Connected != connected || Remaining(signSentAt, BetweenSigns) == TimeSpan.Zero)
            {
                (connected, signSentAt) = (state.Connected, clock.GetTimestamp());
                await Client.Alive(state.Sign(clock));
            }
            await listener.WaitAsync(UntilNextDuty(), stop);
        }
    }

    private bool SnapshotIsDue(AgentState state) => state.Snapshot is not null
        && !ReferenceEquals(state.Snapshot, sent) && Remaining(snapshotSentAt, BetweenSnapshots) == TimeSpan.Zero;

    private async Task SendAsync(ClusterSnapshot snapshot, SecretMask? mask)
    {
        (sent, snapshotSentAt) = (snapshot, clock.GetTimestamp());
        await Client.Snapshot(mask?.Snapshot(snapshot) ?? snapshot);
    }

    private TimeSpan UntilNextDuty()
    {
        var sign = Remaining(signSentAt, BetweenSigns);
        if (ReferenceEquals(agent.State.Snapshot, sent)) return sign;
        var snapshot = Remaining(snapshotSentAt, BetweenSnapshots);
        return snapshot < sign ? snapshot : sign;
    }

    private TimeSpan Remaining(long? since, TimeSpan interval)
    {
        if (since is not { } last) return TimeSpan.Zero;
        var left = interval - clock.GetElapsedTime(last);
        // Round up: a fraction of a millisecond would wait for zero and spin.
        return left <= TimeSpan.Zero ? TimeSpan.Zero : TimeSpan.FromMilliseconds(Math.Ceiling(left.TotalMilliseconds));
    }
}
