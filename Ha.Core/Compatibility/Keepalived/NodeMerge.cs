using System.Net;
using Ha.Core.Compatibility.Vrrp;
using Ha.Core.Configuration;

namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// Adds one node's import to a configuration, which an operator may have edited. An item that the configuration already
/// has gains the node, and any other is added for that node alone.
/// </summary>
internal sealed class NodeMerge(
    ConfigurationDocument start, string node, ImmutableArray<string> allNodes, Action<string> warn)
{
    private readonly Dictionary<string, string> groupIds = new(StringComparer.Ordinal);
    private readonly Dictionary<string, TimeSpan?> ownDelays = new(StringComparer.Ordinal);
    private readonly ConfigurationDocument start = start;
    private ConfigurationDocument document = start;

    /// <summary>After <see cref="Add"/>: the id that one of the node's groups has in the result.</summary>
    public string IdOf(string group) => groupIds[group];

    public ConfigurationDocument Add(ConfigurationDocument own)
    {
        foreach (var group in own.Groups) AddGroup(group, own);
        var rules = own.Locations.Select(location => location with { Resource = groupIds[location.Resource] }).ToList();
        foreach (var check in own.Checks)
            AddCheck(check, rules.FindAll(rule => rule.Rule?.Attribute == check.Effect!.Attribute));
        foreach (var location in rules.Where(static location => location.Rule?.Value is null))
        {
            AddLocation(location.Node is not null && ownDelays.TryGetValue(location.Resource, out var delay)
                ? location with { FailbackDelay = delay } : location);
        }

        AddHooks([.. own.RoleHooks.Select(hook => hook with { Group = groupIds[hook.Group] })]);
        foreach (var service in own.VirtualServers) AddService(service);
        AddRouters([.. own.Vrrp?.Instances.Select(router => router with { Group = groupIds[router.Group] }) ?? []]);
        return document;
    }

    private static string ContentOf(ConfiguredCheck check, IEnumerable<ConfiguredLocation> rules) =>
        ConfigurationText.Hash(new ConfigurationDocument
        {
            Checks = [check with { Id = "", Nodes = [], Effect = null }],
            Locations = [.. rules.Where(rule => rule.Rule?.Attribute is { } name && name == check.Effect?.Attribute)
                .Select(static rule => rule with { Id = "", Rule = new() { Value = rule.Rule!.Value } })],
        });

    private static string ContentOf(VirtualServer service) =>
        ConfigurationText.Hash(new ConfigurationDocument { VirtualServers = [service with { Id = "", Nodes = [] }] });

    // An empty list means all nodes, also those that join later.
    private ImmutableArray<string> With(ImmutableArray<string> nodes) =>
        nodes.IsEmpty || allNodes.All(nodes.Add(node).Contains) ? [] : [.. nodes.Union([node])];

    private string FreeId(string id, IEnumerable<string> taken) =>
        taken.Contains(id) ? new UniqueIds(taken).Next($"{id}-{node}") : id;

    private void AddGroup(ConfiguredGroup group, ConfigurationDocument own)
    {
        var resources = own.Resources.Where(resource => group.Members.Contains(resource.Id)).ToList();
        if (document.Groups.FirstOrDefault(other => other.Members.Intersect(group.Members).Any()) is not { } known)
        {
            if (!start.Groups.IsEmpty)
                warn($"only {node} has the addresses of {group.Id}, but any node may take them here");
            groupIds[group.Id] = FreeId(group.Id, document.Groups.Select(static other => other.Id));
            document = document with
            {
                Groups = document.Groups.Add(group with { Id = groupIds[group.Id] }),
                Resources = document.Resources.AddRange(resources),
            };
            return;
        }

        groupIds[group.Id] = known.Id;
        var added = resources.FindAll(resource => !Reconcile(resource));
        foreach (var resource in added) warn($"only {node} has {resource.Id}, but every node gets it here");
        if (group.Meta!.FailbackDelay != known.Meta?.FailbackDelay) ownDelays[known.Id] = group.Meta.FailbackDelay;
        document = document with
        {
            Resources = document.Resources.AddRange(added),
            Groups = document.Groups.Replace(known,
                known with { Members = [.. known.Members, .. added.Select(static member => member.Id)] }),
        };
    }

    /// <returns>False if the configuration lacks the resource.</returns>
    private bool Reconcile(ConfiguredResource resource)
    {
        if (document.Resources.FirstOrDefault(other => other.Id == resource.Id) is not { } known) return false;
        var differing = resource.Parameters.Except(known.Parameters).Select(static pair => pair.Key).ToList();
        if (resource.Parameters.GetValueOrDefault(VipParameters.Interface) is { } name)
        {
            var (own, isOther) = (VipParameters.InterfaceOf(node), differing.Remove(VipParameters.Interface));
            // The label follows the interface.
            if (isOther) differing.Remove(VipParameters.Label);
            var parameters = isOther ? known.Parameters.SetItem(own, name) : known.Parameters.Remove(own);
            document =
                document with { Resources = document.Resources.Replace(known, known with { Parameters = parameters }) };
        }

        if (differing.Count > 0)
            warn($"{node} has another {string.Join(" and ", differing)} for {resource.Id}; the first node's applies");
        return true;
    }

    private void AddCheck(ConfiguredCheck check, List<ConfiguredLocation> rules)
    {
        var content = ContentOf(check, rules);
        var unchanged = start.Checks.Where(document.Checks.Contains);
        if (unchanged.FirstOrDefault(other => ContentOf(other, start.Locations) == content) is { } known)
        {
            document =
                document with { Checks = document.Checks.Replace(known, known with { Nodes = With(known.Nodes) }) };
            return;
        }

        var id = FreeId(check.Id, document.Checks.Select(static other => other.Id));
        document = document with
        {
            Checks = document.Checks.Add(check with { Id = id, Effect = new() { Attribute = $"track-{id}" } }),
        };
        foreach (var rule in rules) AddLocation(rule with { Rule = rule.Rule! with { Attribute = $"track-{id}" } });
    }

    // A node that has gone back to keepalived may join again, and must not get its score twice.
    private void AddLocation(ConfiguredLocation location)
    {
        var others = document.Locations.RemoveAll(other => other == location
            || (location.Node is not null && other.Node == location.Node && other.Resource == location.Resource));
        document = document with
        {
            Locations = others.Add(location with { Id = FreeId(location.Id, others.Select(static other => other.Id)) }),
        };
    }

    private void AddHooks(List<RoleHook> hooks)
    {
        // Searching only behind the previous hook keeps this node's order.
        var (all, next) = (document.RoleHooks.ToList(), 0);
        foreach (var hook in hooks)
        {
            var index = all.FindIndex(next, other => other == hook with { Id = other.Id, Nodes = other.Nodes });
            if (index >= 0) all[index] = all[index] with { Nodes = With(all[index].Nodes) };
            else all.Insert(index = next, hook with { Id = FreeId(hook.Id, all.Select(static other => other.Id)) });
            next = index + 1;
        }

        document = document with { RoleHooks = [.. all] };
    }

    private void AddService(VirtualServer service)
    {
        var all = document.VirtualServers;
        document = document with
        {
            VirtualServers = all.FirstOrDefault(other => other.Address == service.Address && other.Port == service.Port
                && ContentOf(other) == ContentOf(service)) is { } known
                ? all.Replace(known, known with { Nodes = With(known.Nodes) })
                : all.Add(service with { Id = FreeId(service.Id, all.Select(static other => other.Id)) }),
        };
    }

    private void AddRouters(ImmutableArray<VrrpInstance> routers)
    {
        if (routers.IsEmpty) return;
        var others = (document.Vrrp?.Instances ?? []).RemoveAll(other => other.Node == node);
        foreach (var router in routers)
        {
            var envelope = new VrrpEnvelope(IPAddress.Any, VrrpComparison.DestinationOf(router));
            foreach (var other in others)
            {
                if (VrrpComparison.Compare(other, Advertisement.Of(router), envelope)
                    is not (VrrpMatch.Equal or VrrpMatch.Unrelated) and var difference)
                    warn(VrrpComparison.Describe(other, node, difference).Text);
            }
        }

        document = document with { Vrrp = (document.Vrrp ?? new()) with { Instances = others.AddRange(routers) } };
    }
}
