using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;

namespace Ha.Simulation.World;

/// <summary>
/// The lifetime (<c>valid_lft</c>) of one virtual IP in one kernel, and its renewal by the rules of the agent's
/// <c>AddressLeases</c>. The kernel removes the address whatever the agent does or believes.
/// </summary>
internal sealed class SimulatedLease(SimulatedWorld world, SimulatedNode node, int resource, SplitMix64 random)
{
    /// <summary>The kernel delays its timer by up to this time, so that it fires on a whole second.</summary>
    private const int MaxKernelDelay = 250_000;

    /// <summary>An agent that may not renew tries again after this time.</summary>
    private const long RetryInterval = 50 * Micros.Millisecond;

    /// <summary>For this long after an expiry, a monitor leaves the address to the renewal.</summary>
    private static readonly TimeSpan RestoreTime = TimeSpan.FromSeconds(5);

    private MonotonicTime renewedAt;
    private MonotonicTime expiresAt = MonotonicTime.Never;
    private int configuredSeconds;
    private long turnAt;

    /// <summary>The generation of the agent that has added or adopted the address. No other one renews it.</summary>
    private uint? keptBy;

    public int Resource => resource;

    /// <summary>Null unless the cluster has a lease by majority.</summary>
    public SimulatedGate? Gate { get; } = world.Profile.GateTimes is { } times ? new(node.Clock, times) : null;

    public bool HasExpired => node.Host.HasExpired(resource);

    /// <summary>When the kernel removes the address, in world time.</summary>
    public long EndsAt { get; private set; } = long.MaxValue;

    private MonotonicTime Now => node.Clock.Read(world.Now).Monotonic;

    private TimeSpan Lifetime =>
        TimeSpan.FromSeconds(LeaseRule.Lease(configuredSeconds, node.Documents.Newest.Active.StallTolerance));

    private bool IsKept => node.State != AgentState.Down && keptBy == node.Generation;

    private bool IsDraining => world.ClientsOf(resource)?.IsDraining(node) == true;

    /// <summary>Call when a start begins, and when it ends.</summary>
    public void Add(ResourceDefinition address)
    {
        configuredSeconds = VirtualIpNumbers.LeaseOf(address.Parameters);
        keptBy = node.Generation;
        Renew();
    }

    /// <summary>Applies an operation that has ended, whose outcome may depend on the lease.</summary>
    public void Complete(OperationRun run)
    {
        if (!run.WaitsFor.IsNone) return;
        switch (run.Kind, run.Outcome)
        {
            case (OperationKind.Start, _) when run.Truth == ResourceTruth.Running:
                Add(run.Resource);
                break;
            // The address may stay for a drain.
            case (OperationKind.Stop, OperationOutcome.Succeeded) when run.Counterpart is not null && IsKept:
                Renew();
                break;
            case (OperationKind.Probe, OperationOutcome.Succeeded) when !HasExpired:
                Adopt();
                break;
            case (OperationKind.Probe, OperationOutcome.NotRunning) when HasExpired && !IsDraining:
                Forget();
                break;
            case (OperationKind.Monitor, OperationOutcome.NotRunning) when HasJustExpired():
                run.Outcome = OperationOutcome.Succeeded;
                break;
            case (OperationKind.Announce, OperationOutcome.Succeeded) when HasExpired:
                run.Outcome = OperationOutcome.Failed;
                break;
        }
    }

    /// <summary>A new agent restores nothing. It adopts a drain at once, and any other address with its probe.
    /// </summary>
    public void AgentStarts()
    {
        keptBy = null;
        if (HasExpired) Forget();
        else if (IsDraining) Adopt();
    }

    /// <summary>An agent that ends cleanly leaves a served address without a lifetime, as in maintenance.</summary>
    public void MakePermanent()
    {
        if (!IsKept || !node.Host.IsAdded(resource)) return;
        node.Host.SetExpired(resource, false);
        SetEnd(MonotonicTime.Never);
    }

    public void LosePower()
    {
        Gate?.LosePower();
        node.Host.SetExpired(resource, false);
        SetEnd(MonotonicTime.Never);
    }

    /// <summary>The agent's next renewal, or the kernel's timer, may be due.</summary>
    public void Turn()
    {
        if (world.Now != turnAt || !(node.Host.IsAdded(resource) || IsDraining)) return;
        ExpireIfDue();
        if (MayRenew())
        {
            var hadExpired = HasExpired;
            Renew();
            if (hadExpired) world.AddressRestored(node, resource);
        }
        else if (IsKept || (!HasExpired && expiresAt != MonotonicTime.Never))
        {
            var retryAt = world.Now + RetryInterval;
            ScheduleTurn(EndsAt > world.Now ? Math.Min(retryAt, EndsAt) : retryAt);
        }
        else if (HasExpired && node.State != AgentState.Down)
        {
            Forget();
        }
    }

    public void ExpireIfDue()
    {
        if (HasExpired || Now < expiresAt || world.HasStoppedClock(node)) return;
        if (!node.Host.IsAdded(resource) && !IsDraining) return;
        node.Host.SetExpired(resource, true);
        world.Trace.World(world.Now, node.Index, $"the lease of {world.Checker.Cluster.IdOf(resource)} expires");
    }

    private bool MayRenew()
    {
        if (node.State != AgentState.Running || !IsKept) return false;
        if (Gate?.ArmedBy == node.Generation) return true;
        // Until it has freed the gates of its predecessor, an agent does not know who serves an expired address.
        var hasInheritedGate = Gate is not null && node.GatesInstalledBy != node.Generation;
        return node.HasAuthority && !(hasInheritedGate && HasExpired);
    }

    private bool HasJustExpired() =>
        HasExpired && IsKept && node.Host.IsAdded(resource) && Now - renewedAt < Lifetime + RestoreTime;

    private void Adopt()
    {
        if (IsKept) return;
        keptBy = node.Generation;
        renewedAt = Now;
        ScheduleTurn(world.Now);
    }

    private void Renew()
    {
        var lifetime = Lifetime;
        renewedAt = Now;
        node.Host.SetExpired(resource, false);
        if (lifetime == TimeSpan.Zero)
        {
            SetEnd(MonotonicTime.Never);
            return;
        }

        SetEnd(renewedAt + lifetime + Micros.Span(random.Next(0, MaxKernelDelay)));
        ScheduleTurn(world.Now + Micros.From(lifetime / 4));
    }

    private void Forget()
    {
        keptBy = null;
        node.Host.Remove(resource);
        world.ClientsOf(resource)?.Lose(node);
    }

    private void SetEnd(MonotonicTime end)
    {
        expiresAt = end;
        EndsAt = end == MonotonicTime.Never ? long.MaxValue : node.Clock.WorldTime(end);
        world.NoteAcceptance(node, this);
    }

    private void ScheduleTurn(long at)
    {
        turnAt = at;
        world.Queue.Schedule(at, WorldEventKind.LeaseTurn, node.Index, resource);
    }
}
