using Ha.Core.Configuration;
using Ha.Core.Configuration.Versions;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>
/// Finds running groups that a new configuration omits and would stop. The usual cause is a document written as an
/// addition to the active one.
/// </summary>
public static class StoppedGroups
{
    /// <summary>Resources that continue in another group or under another id do not count.</summary>
    public static ImmutableArray<string> Find(
        ActiveConfiguration present, ActiveConfiguration next, ClusterState state) =>
        [.. present.Groups.Where(group => Runs(group, state) && !GoesOn(group, next)).Select(group => group.Id)];

    /// <summary>Why a configuration is rejected unless forced; null if it is acceptable.</summary>
    /// <param name="history">A rollback to one of these may stop groups added later, but never all groups.</param>
    public static CommandRejection? Refuse(
        ActiveConfiguration present, ConfigurationDocument next, ClusterState state, ConfigurationHistory history)
    {
        var compiled = DocumentCompiler.Compile(next, [.. state.Nodes.Select(node => node.Name)]);
        var stopped = Find(present, compiled, state);
        if (stopped.IsEmpty) return null;
        var all = stopped.Length == present.Groups.Count(group => Runs(group, state));
        var returns = history.Records.Any(record => ConfigurationDiff.Between(record.Document, next).IsEmpty);
        if (returns && !all) return null;
        return new(RejectionCode.ServiceWouldStop,
            $"{(all ? "all running groups" : "running groups")} would stop because the new configuration omits them: "
            + $"{string.Join(", ", stopped.Select(GroupName.Of))}. Nothing was changed. A submitted configuration "
            + "replaces the whole current one, so edit a copy of that. If this is intended, remove them on the "
            + "dashboard's Configuration page, or use --force");
    }

    private static bool Runs(ResourceGroup group, ClusterState state) => state.Nodes.Any(node =>
        node.Presence == NodePresence.Member && group.Resources.Any(resource =>
            state.Find(node.Name, resource.Id) is { State: ResourceState.Started or ResourceState.Failed }));

    private static bool GoesOn(ResourceGroup group, ActiveConfiguration next) =>
        next.Groups.Any(candidate => candidate.Id == group.Id)
        || group.Resources.Any(resource => next.Find(resource.Id) is not null
            || next.Groups.Any(candidate => candidate.Resources.Any(other => Replacement.Overlaps(resource, other))));
}
