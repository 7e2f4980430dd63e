namespace Ha.Core.Engine.Executor;

/// <summary>A release stops all resources without an action of the coordinator.</summary>
internal sealed partial class LocalResourceSet
{
    private readonly List<LocalResource> releasing = [];

    public bool Releasing => releasing.Count > 0;

    /// <summary>The number of releases in this generation.</summary>
    public long Releases { get; private set; }

    /// <summary>True when something may run here that may be stopped, and whose stop has not failed already.</summary>
    public bool AnyToRelease
    {
        get
        {
            foreach (var resource in resources)
            {
                if (resource is { MayRun: true, IsUnmanaged: false, StopFailure: null }) return true;
            }

            return false;
        }
    }

    /// <summary>True when something that may be stopped runs, may run, or anything is being worked on.</summary>
    public bool AnyToGiveUp
    {
        get
        {
            foreach (var resource in resources)
            {
                if (resource is { MayRun: true, IsUnmanaged: false }
                    || resource.Busy is { Kind: not OperationKind.Monitor }) return true;
            }

            return false;
        }
    }

    /// <summary>
    /// A release skips unmanaged resources. Maintenance mode also ends monitors, even without a coordinator.
    /// </summary>
    public void UpdateUnmanaged(bool everything)
    {
        foreach (var resource in resources)
        {
            resource.IsUnmanaged = everything || !resource.Definition.IsManaged;
            if (resource is { IsUnmanaged: true, InRetry: { Kind: OperationKind.Stop } stop })
            {
                // The stop is not retried; a probe finds the resulting state.
                if (stop.Token is { } token) resource.End(token, OperationOutcome.Cancelled);
                resource.ScheduleRetry(new(0, OperationKind.Probe, 0, Token: null, Attempt: 1), resource.RetryAt);
                Changed = true;
            }

            while ((everything || resource.Definition.InMaintenance) && resource.Watches.Count > 0)
            {
                EndWatch(resource, resource.Watches[0].IntervalMs);
                Changed = true;
            }
        }
    }

    /// <summary>
    /// Stops all managed groups in parallel: first a group's virtual IPs, so that no further client arrives, then the
    /// rest in reverse order.
    /// </summary>
    public void ReleaseAll(EffectList effects, Func<ResourceDefinition, bool>? only)
    {
        KeepFormer();
        Releases++;
        releasing.Clear();
        releasing.AddRange(resources.Where(other => other.Definition.IsVip));
        releasing.AddRange(resources.Where(other => !other.Definition.IsVip).Reverse());
        if (only is not null) releasing.RemoveAll(other => !only(other.Definition) || other.IsGatedClaim);
        foreach (var resource in resources)
        {
            resource.Next = null;
            // Whatever the answer would be, it is stopped.
            if (resource.InRetry is { Kind: OperationKind.Probe } && releasing.Contains(resource)) resource.TakeRetry();
        }

        ContinueRelease(effects);
    }

    private void ContinueRelease(EffectList effects)
    {
        foreach (var group in releasing.Select(resource => resource.Group).Distinct().ToList())
            ContinueRelease(group, effects);
    }

    private void ContinueRelease(string group, EffectList effects)
    {
        while (releasing.Find(other => other.Group == group) is { } resource)
        {
            if (!resource.IsIdle) return;
            if (resource.IsUnmanaged || resource.State == ResourceState.Stopped || resource.StopFailure is not null)
            {
                releasing.Remove(resource);
                Changed = true;
                continue;
            }

            var stop = new LocalOperation(0, OperationKind.Stop, 0, Token: null, Attempt: 1);
            Begin(resource, stop, urgent: true, effects);
            return;
        }
    }
}
