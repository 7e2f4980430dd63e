namespace Ha.Core.Engine.Executor;

/// <summary>
/// A renamed resource keeps running. A new resource that is configured like a removed one is probed first, and the
/// removed one is not reported meanwhile. If the probe finds it running, it is the same; otherwise the removed one is
/// stopped before the new one starts. That order also applies to a new resource that controls the same address or
/// service with other parameters.
/// </summary>
internal sealed partial class LocalResourceSet
{
    private readonly List<(LocalResource Former, LocalResource Resource)> renamed = [];

    /// <summary>Probes new resources, and keeps removed ones until they have stopped.</summary>
    public void Adopt(ImmutableArray<ResourceGroup> groups, bool stopsRemoved, MonotonicTime now, EffectList effects)
    {
        KeepFormer();
        var former = resources.ToList();
        resources.Clear();
        places.Clear();
        var unknown = new List<LocalResource>();
        foreach (var group in groups)
        {
            foreach (var definition in group.Resources)
            {
                var resource = former.Find(other => other.Definition.Id == definition.Id);
                if (resource is not null) former.Remove(resource);
                else resource = Succeed(new LocalResource(group.Id, definition), former, groups);
                // What has failed, has failed with the parameters that it had.
                var isOther = resource.Definition.Digest != definition.Digest;
                if (isOther) ForgetFailures(resource);
                (resource.Group, resource.Definition, resource.IsOrphan) = (group.Id, definition, false);
                resources.Add(resource);
                var isStopped = resource is { State: ResourceState.Stopped, IsIdle: true };
                var isInPlace = isOther && resource.RunsAs.ChangesInPlaceTo(definition);
                if (isInPlace) resource.History.ContinueAs(definition);
                if (isStopped || isInPlace) resource.RunsAs = definition;
                // The driver reports the conditions of the address's new interface instead.
                var isElsewhere = isOther && isStopped && definition.IsVip;
                if (isElsewhere || resource is { State: ResourceState.Unknown, IsIdle: true }) unknown.Add(resource);
            }
        }

        var stopping = stopsRemoved && former.TrueForAll(static gone => gone.StopFailure is null) ? former : [];
        foreach (var resource in unknown) ProbeOrAwaitRemoved(resource, stopping, now, effects);
        foreach (var gone in former.Where(static other => !other.IsOver))
        {
            gone.IsOrphan = true;
            resources.Add(gone);
        }

        // A member stays one: of what is new the coordinator waits for the probe, resource by resource.
        EvaluateProbes();
        Changed = true;
    }

    // A name of its own in the new configuration means that it is something else there.
    private LocalResource Succeed(
        LocalResource resource, List<LocalResource> former, ImmutableArray<ResourceGroup> groups)
    {
        var before = former.Find(other => other is { State: ResourceState.Started, StopFailure: null }
            && other.Busy is null or { Kind: OperationKind.Monitor } && other.RunsAs.ContinuesAs(resource.Definition)
            && !groups.Any(group => group.IndexOf(other.Definition.Id) >= 0));
        if (before is null) return resource;
        former.Remove(before);
        renamed.Add((before, resource));
        return resource;
    }

    // A probe would find what the removed resource runs, and both would control it until that one stops it. So the new
    // resource counts as stopped, and is probed after that stop.
    private void ProbeOrAwaitRemoved(
        LocalResource resource, List<LocalResource> removed, MonotonicTime now, EffectList effects)
    {
        if (resource.State != ResourceState.Unknown || FormerIdOf(resource).Length > 0
            || removed.Find(gone => gone.MayRun && Replacement.Overlaps(gone.RunsAs, resource.Definition))
                is not { } old)
        {
            Probe(resource, effects);
            return;
        }

        (resource.Replaces, resource.Phase) = (old, ResourcePhase.Stopped);
        resource.History.Record(
            OperationKind.Probe, 0, OperationOutcome.NotRunning, failed: false, resource.Definition, "", now);
    }

    // A failed stop also holds up the stops behind it: then every successor must find out what still runs.
    private void ProbeSuccessors(LocalResource stopped, EffectList effects)
    {
        foreach (var resource in resources)
        {
            if (resource is { Replaces: { } old, State: ResourceState.Stopped, IsIdle: true }
                && (old == stopped || (stopped.StopFailure is not null && old.MayRun))) Probe(resource, effects);
        }
    }

    private string FormerIdOf(LocalResource resource) =>
        renamed.Find(one => one.Resource == resource).Former?.Definition.Id ?? "";

    private void GoOnAs(LocalResource resource)
    {
        var at = renamed.FindIndex(one => one.Resource == resource);
        if (at < 0) return;
        var former = renamed[at].Former;
        if (resource.State == ResourceState.Started)
        {
            resource.ActiveSince = former.ActiveSince;
            if (former.Busy is null) renamed.RemoveAt(at);
            return;
        }

        renamed.RemoveAt(at);
        Keep(former, resource);
    }

    // A release must cover every resource that may run, so it cannot wait for the probe.
    private void KeepFormer()
    {
        foreach (var (former, resource) in renamed.Where(static one => one.Resource.State != ResourceState.Started))
            Keep(former, resource);
        renamed.RemoveAll(static one => one.Resource.State != ResourceState.Started);
    }

    private void Keep(LocalResource former, LocalResource resource)
    {
        former.IsOrphan = true;
        resource.Replaces = former;
        resources.Add(former);
        Changed = true;
    }

    // The result of a monitor under the former id is ignored.
    private EndedOperation? CompleteFormer(OperationCompleted done)
    {
        var at = renamed.FindIndex(one => one.Former.Busy?.Number == done.Number);
        if (at < 0) return null;
        var (former, resource) = renamed[at];
        var operation = former.Busy!;
        former.EndOperation();
        if (resource.State == ResourceState.Started) renamed.RemoveAt(at);
        return new EndedOperation(former, operation, done.Outcome, done.Duration, WillRetry: false, IsChange: false);
    }
}
