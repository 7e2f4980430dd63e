namespace Ha.Core.Engine.Executor;

/// <summary>Applies the operators' intents to this node's resources.</summary>
/// <remarks>
/// HAProxy loses its server overrides on a restart, so they are applied after each change and each start.
/// </remarks>
internal sealed class AppliedIntents(EngineOptions options, EngineStep step, RunningConfiguration running,
    LocalResourceSet local)
{
    private (ActiveConfiguration? Configuration, bool Maintenance) guardedBy;

    public ClusterIntents Current { get; private set; } = options.Intents;

    private bool IsNodeInMaintenance => Current.Maintenance || running.Active.Model.Options.MaintenanceMode
        || running.Active.NodesInMaintenance.Contains(options.LocalNode);

    public void Apply(ClusterIntents wanted)
    {
        foreach (var (group, version) in wanted.Cleanups)
        {
            if (Current.Cleanups.GetValueOrDefault(group) < version) local.CleanUp(group, step.Effects);
        }

        ApplyServerChanges(Current, wanted);
        Current = wanted;
        UpdateUnmanaged();
        step.RequestReport();
        step.Effects.Add(new StoreIntents(Current));
    }

    /// <summary>Applies the server overrides to an HAProxy that was started or found running.</summary>
    public void ApplyOverridesAfter(EndedOperation ended)
    {
        var resource = ended.Resource;
        if (!resource.Definition.IsHaproxy || resource.State != ResourceState.Started
            || ended.Operation.Kind is not (OperationKind.Start or OperationKind.Probe)) return;
        step.Effects.Add(new ApplyServerIntents(resource.Definition.Id, Current.ServersOf(resource.Definition.Id)));
    }

    public void UpdateUnmanaged() => local.UpdateUnmanaged(IsNodeInMaintenance);

    /// <summary>
    /// Selects the virtual IPs that the driver removes if they appear without an action. Unmanaged addresses and
    /// maintenance mode are exempt, because a manual change is intentional there.
    /// </summary>
    public void GuardAddresses()
    {
        if (ReferenceEquals(guardedBy.Configuration, running.Active) && guardedBy.Maintenance == Current.Maintenance)
            return;
        guardedBy = (running.Active, Current.Maintenance);
        var none = IsNodeInMaintenance;
        step.Effects.Add(new GuardAddresses(none ? [] :
        [
            .. running.Active.Groups.SelectMany(group => group.Resources)
                .Where(resource => resource is { IsVip: true, IsManaged: true }).Select(resource => resource.Id),
        ]));
    }

    private void ApplyServerChanges(ClusterIntents before, ClusterIntents wanted)
    {
        foreach (var resource in before.Servers.Keys.Union(wanted.Servers.Keys).Order(StringComparer.Ordinal))
        {
            if (!before.ServersOf(resource).SequenceEqual(wanted.ServersOf(resource)))
                step.Effects.Add(new ApplyServerIntents(resource, wanted.ServersOf(resource)));
        }
    }
}
