using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Resolves the ids of a configuration for the checks that follow references. An empty id has already been reported.
/// </summary>
internal sealed class DocumentNames
{
    private readonly Dictionary<string, ConfiguredResource> resources = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredGroup> groups = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredClone> clones = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredGroup> groupOfMember = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredClone> cloneOf = new(StringComparer.Ordinal);

    private readonly bool heldBefore;

    public DocumentNames(ConfigurationDocument document, ClusterFacts facts, DocumentFindings findings)
    {
        Nodes = facts.Nodes;
        heldBefore = facts.HeldBefore;
        Findings = findings;
        foreach (var resource in document.Resources) resources.TryAdd(resource.Id, resource);
        foreach (var group in document.Groups)
        {
            groups.TryAdd(group.Id, group);
            foreach (var member in group.Members) groupOfMember.TryAdd(member, group);
        }

        foreach (var clone in document.Clones)
        {
            clones.TryAdd(clone.Id, clone);
            cloneOf.TryAdd(clone.Resource, clone);
        }

        FencingEnabled = FencingCompiler.IsEnabled(document.Fencing);
    }

    public ImmutableArray<string> Nodes { get; }

    public DocumentFindings Findings { get; }

    public bool FencingEnabled { get; }

    public ConfiguredResource? Resource(string id) => resources.GetValueOrDefault(id);

    public ConfiguredGroup? Group(string id) => groups.GetValueOrDefault(id);

    public ConfiguredClone? Clone(string id) => clones.GetValueOrDefault(id);

    public ConfiguredGroup? GroupOfMember(string id) => groupOfMember.GetValueOrDefault(id);

    /// <summary>Whether anything that a constraint can name has the id.</summary>
    public bool Exists(string id) =>
        resources.ContainsKey(id) || groups.ContainsKey(id) || clones.ContainsKey(id);

    /// <summary>The clone that has this id, or contains the resource or its group.</summary>
    public ConfiguredClone? CloneAround(string id) =>
        clones.GetValueOrDefault(id) ?? cloneOf.GetValueOrDefault(id)
        ?? (groups.ContainsKey(id) ? null : groupOfMember.GetValueOrDefault(id) is { } group
            ? cloneOf.GetValueOrDefault(group.Id) : null);

    /// <summary>The primitives that an id stands for, in order; empty when it does not exist.</summary>
    public ImmutableArray<string> Primitives(string id)
    {
        if (clones.GetValueOrDefault(id) is { } clone && clone.Resource != id) return InGroup(clone.Resource);
        return InGroup(id);
    }

    /// <summary>Reports an ID that, used as a file name, would escape the agent's state directory.</summary>
    public void MustBeFileName(string pointer, string id)
    {
        if (!id.Split('/').Any(static part => part is "." or "..")) return;
        var problem = $"ID {Quote(id)} is unsafe in the file names that agents derive from it, "
            + "so the resource cannot start";
        const string advice = "remove the path segments `.` and `..`";
        if (heldBefore) Findings.Warning(pointer, problem, advice);
        else Findings.Error(pointer, problem, advice);
    }

    public void MustExist(string pointer, string id)
    {
        if (id.Length == 0 || Exists(id)) return;
        Findings.Error(pointer, $"unknown resource, group or clone {Quote(id)}",
            Findings.Nearest(id, resources.Keys.Concat(groups.Keys).Concat(clones.Keys)) is { } near
                ? $"use `\"{Printable(near)}\"`, or define it" : "define it, or correct the ID");
    }

    public void MustBeUnique(string list, IEnumerable<string> ids)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, id) in ids.Index())
        {
            if (id.Length > 0 && !seen.Add(id))
                Findings.Error($"{list}/{index}/id", $"duplicate ID {Quote(id)}", "choose another ID");
        }
    }

    public void MustBeNodes(string list, ImmutableArray<string> listed)
    {
        foreach (var (index, node) in listed.Index()) MustBeNode(Pointer.To(list, index), node);
    }

    public void MustBeNode(string pointer, string node)
    {
        if (node.Length == 0 || Nodes.Contains(node)) return;
        if (heldBefore)
        {
            Findings.Warning(pointer,
                $"node {Quote(node)} is no longer in ha.cf (nodes: {string.Join(", ", Nodes)}), so this has no effect",
                "remove this reference if the node was removed permanently");
            return;
        }

        Findings.Error(pointer, $"node {Quote(node)} is not in ha.cf (nodes: {string.Join(", ", Nodes)})",
            Findings.Nearest(node, Nodes) is { } near ? $"use `\"{near}\"`, or add the node to ha.cf on every node"
                : "use one of these nodes, or add the node to ha.cf on every node");
    }

    private ImmutableArray<string> InGroup(string id) =>
        groups.GetValueOrDefault(id) is { } group ? group.Members : resources.ContainsKey(id) ? [id] : [];
}
