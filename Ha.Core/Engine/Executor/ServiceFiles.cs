using Ha.Core.Engine.Transport;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Executor;

/// <summary>
/// Tracks whether the configuration files of services (HAProxy) are valid on each node and identical on all. Drift
/// raises a warning and blocks an unforced switchover; it never delays a failover.
/// </summary>
internal sealed class ServiceFiles(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    LocalResourceSet local)
{
    private const int MaxProblemLength = 512;
    private const int ShortHash = 8;

    // For each resource in KnownDrift: the hashes by node that were last reported.
    private readonly SortedDictionary<string, ImmutableSortedDictionary<string, string>> reportedHashes =
        new(StringComparer.Ordinal);

    /// <summary>Services whose files differ between nodes, each with its warning.</summary>
    public SortedDictionary<string, string> KnownDrift { get; } = new(StringComparer.Ordinal);

    public ImmutableArray<ServiceConfiguration> Own { get; private set; } = [];

    /// <summary>The versions of managed files on this node.</summary>
    public ImmutableArray<InstalledFileSet> Installed { get; private set; } = [];

    /// <summary>Records this node's versions. They are part of its report, which precedes every decision.</summary>
    public void Note(FileSetsInstalled installed)
    {
        Installed = installed.Sets;
        step.RequestReport();
        step.RequestPlan();
        step.RequestSnapshot();
    }

    /// <summary>The groups that a node would serve with outdated managed files; null if none.</summary>
    public ImmutableArray<string>? OutdatedGroups(int node)
    {
        HashSet<string>? outdated = null;
        for (var other = 0; other < nodes.Names.Length; other++)
        {
            foreach (var set in InstalledOn(other))
            {
                if (set.Supersedes(InstalledOn(node).FirstOrDefault(own => own.Set == set.Set)))
                    (outdated ??= []).Add(set.Resource);
            }
        }

        if (outdated is null || !nodes.AgreedView.Contains(node)) return null;
        return [.. outdated.Select(running.Active.GroupOf).OfType<ResourceGroup>().SelectMany(TiedGroups)
            .Where(static group => !group.IsClone).Select(static group => group.Id).Distinct()
            .Order(StringComparer.Ordinal)];
    }

    public void Note(ServiceConfigurationSeen seen)
    {
        var problem = seen.Problem.Length > MaxProblemLength ? seen.Problem[..MaxProblemLength] : seen.Problem;
        var found = new ServiceConfiguration(seen.Resource, seen.Hash, problem);
        var before = Own.FirstOrDefault(configuration => configuration.Resource == seen.Resource);
        if (local.Find(seen.Resource) is null || before == found) return;
        Own = [.. Own.Where(configuration => configuration.Resource != seen.Resource).Append(found)
            .OrderBy(configuration => configuration.Resource, StringComparer.Ordinal)];
        step.RequestReport();
        step.RequestPlan();
        step.RequestSnapshot();
        if (problem.Length > 0 && before?.Problem != problem)
        {
            events.Emit(EventKind.ServiceConfigurationBroken, EventSeverity.Error, seen.Resource,
                ServiceMessages.ServiceConfigurationInvalid(seen.Resource, nodes.LocalName, problem));
        }
        else if (problem.Length == 0 && before is { Problem.Length: > 0 })
        {
            events.Emit(EventKind.ServiceConfigurationRepaired, EventSeverity.Info, seen.Resource,
                ServiceMessages.ServiceConfigurationValid(seen.Resource, nodes.LocalName));
        }
    }

    public ServiceConfiguration? Of(int node, string resource)
    {
        var reported = node == nodes.LocalIndex ? Own
            : nodes.Find(node)?.Report?.ServiceConfigurations ?? [];
        foreach (var one in reported)
        {
            if (one.Resource == resource) return one;
        }

        return null;
    }

    /// <summary>Runs on every member, so that a new coordinator does not repeat the warning.</summary>
    public void DetectDrift()
    {
        ForgetUnconfigured();
        if (nodes.View is null) return;
        foreach (var group in running.Active.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (resource.IsHaproxy) DetectDrift(resource.Id);
            }
        }
    }

    /// <summary>How the files of a service differ between the members; null when they do not.</summary>
    public (string Sentence, ImmutableSortedDictionary<string, string> Hashes)? DriftOf(string resource)
    {
        if (nodes.View is null) return null;
        var known = Configured(resource);
        return Differ(known)
            ? (ServiceMessages.ServiceDriftProblem(resource, Versions(known)).Text, Hashes(known)) : null;
    }

    public bool HasProblem() => KnownDrift.Count > 0 || nodes.Names.Where((_, node) =>
        nodes.AgreedView.Contains(node) && (node == nodes.LocalIndex ? Own
            : nodes.Find(node)?.Report?.ServiceConfigurations ?? [])
            .Any(configuration => configuration.Problem.Length > 0)).Any();

    public string? WhatDiffers(ResourceGroup group, string from, string to)
    {
        foreach (var service in ServicesBehind(group))
        {
            var there = Of(nodes.IndexOf(to), service.Id);
            if (there is { Problem.Length: > 0 })
            {
                return $"group {group.Id} would move from {from} to {to}, where the configuration of {service.Id} is "
                    + $"invalid: {there.Problem}";
            }

            var here = Of(nodes.IndexOf(from), service.Id);
            if (here is { Hash.Length: > 0 } && there is { Hash.Length: > 0 } && here.Hash != there.Hash)
            {
                return $"group {group.Id} would move from {from} to {to}, where the configuration of {service.Id} "
                    + $"differs ({Short(here.Hash)} on {from}, {Short(there.Hash)} on {to})";
            }
        }

        return null;
    }

    private ImmutableArray<InstalledFileSet> InstalledOn(int node) => nodes.View?.Contains(node) != true ? []
        : node == nodes.LocalIndex ? Installed : nodes.Find(node)?.Report?.FileSets ?? [];

    private void ForgetUnconfigured()
    {
        foreach (var one in Own.Where(configuration => running.Active.Find(configuration.Resource) is null).ToList())
            Own = Own.Remove(one);
        foreach (var resource in KnownDrift.Keys.Where(one => running.Active.Find(one) is null).ToList())
            ForgetDrift(resource);
    }

    private void DetectDrift(string resource)
    {
        var known = Configured(resource);
        var reported = reportedHashes.GetValueOrDefault(resource);
        if (Differ(known))
        {
            if (reported?.Count == known.Count
                && known.TrueForAll(one => reported.GetValueOrDefault(one.Node) == one.Hash)) return;
            step.RequestSnapshot();
            var versions = Versions(known);
            reportedHashes[resource] = Hashes(known);
            KnownDrift[resource] = ServiceMessages.ServiceDriftProblem(resource, versions).Text;
            if (!nodes.IsCoordinator) return;
            events.Emit(EventKind.ConfigurationDrift, EventSeverity.Warning, resource,
                ServiceMessages.ServiceDriftDetected(resource, versions), data: reportedHashes[resource]);
            return;
        }

        if (reported is null || IsRollingOut(resource)) return;
        step.RequestSnapshot();
        ForgetDrift(resource);
        // The drift is not resolved if the other node has merely left.
        if (!nodes.IsCoordinator || known.Count < 2) return;
        events.Emit(EventKind.ConfigurationDriftEnded, EventSeverity.Info, resource,
            ServiceMessages.ServiceDriftEnded(resource, [.. known.Select(one => one.Node)]));
    }

    // A node withholds its hash during a rollout, whose outcome decides whether the drift has ended.
    private bool IsRollingOut(string resource) => nodes.Names
        .Where((_, node) => nodes.AgreedView.Contains(node) && Of(node, resource) is { Hash: "", Problem: "" }).Any();

    private void ForgetDrift(string resource)
    {
        KnownDrift.Remove(resource);
        reportedHashes.Remove(resource);
    }

    // Members that run it or could run it, with what they read, in the order of ha.cf.
    private List<(string Node, string Hash)> Configured(string resource)
    {
        var known = new List<(string Node, string Hash)>();
        for (var node = 0; node < nodes.Names.Length; node++)
        {
            if (nodes.AgreedView.Contains(node) && Of(node, resource) is { Hash.Length: > 0 } one
                && CouldRun(node, resource)) known.Add((nodes.NameOf(node), one.Hash));
        }

        return known;
    }

    private bool CouldRun(int node, string resource)
    {
        var group = running.Active.GroupOf(resource);
        return !running.Active.Model.Locations.Any(constraint =>
            constraint.Score <= -Score.Infinity && constraint.Node == nodes.NameOf(node)
            && (constraint.Resource == resource || constraint.Resource == group?.Id));
    }

    // Its own, and that of what it must be together with: an address moves to where another HAProxy answers.
    private IEnumerable<ResourceDefinition> ServicesBehind(ResourceGroup group) =>
        TiedGroups(group).SelectMany(other => other.Resources).Where(resource => resource.IsHaproxy);

    private IEnumerable<ResourceGroup> TiedGroups(ResourceGroup group) => running.Active.Groups
        .Where(other => other.Id == group.Id || running.Active.Model.Colocations.Any(colocation => colocation.Score > 0
            && ((IsPartOf(colocation.Dependent, group) && IsPartOf(colocation.Primary, other))
                || (IsPartOf(colocation.Dependent, other) && IsPartOf(colocation.Primary, group)))));

    private static bool IsPartOf(string id, ResourceGroup group) =>
        id == group.Id || group.Resources.Any(resource => resource.Id == id);

    private static string Short(string hash) => hash[..Math.Min(ShortHash, hash.Length)];

    private static bool Differ(List<(string Node, string Hash)> known) =>
        known.Exists(one => one.Hash != known[0].Hash);

    private static ImmutableSortedDictionary<string, string> Hashes(List<(string Node, string Hash)> known) =>
        known.ToImmutableSortedDictionary(one => one.Node, one => one.Hash, StringComparer.Ordinal);

    private static List<Message> Versions(List<(string Node, string Hash)> known) =>
        [.. known.GroupBy(one => one.Hash, one => one.Node)
            .Select(version => ServiceMessages.ServiceVersionOnNodes(Short(version.Key), [.. version]))];
}
