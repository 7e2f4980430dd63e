namespace Ha.Core.Configuration.Documents;

/// <summary>Indexes a validated configuration, to avoid a linear search for each of thousands of resources.</summary>
internal sealed class DocumentIndex
{
    private readonly Dictionary<string, ConfiguredResource> resources = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredGroup> groupOfMember = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfiguredClone> cloneOf = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (int Place, ConfiguredLocation Location)> preferred =
        new(StringComparer.Ordinal);

    public DocumentIndex(ConfigurationDocument document)
    {
        Document = document;
        foreach (var resource in document.Resources) resources.TryAdd(resource.Id, resource);
        foreach (var group in document.Groups)
            foreach (var member in group.Members) groupOfMember.TryAdd(member, group);
        foreach (var clone in document.Clones) cloneOf.TryAdd(clone.Resource, clone);
        for (var place = 0; place < document.Locations.Length; place++)
        {
            var location = document.Locations[place];
            if (location is not { Node: not null, Score: > 0 }) continue;
            if (!preferred.TryGetValue(location.Resource, out var best) || location.Score > best.Location.Score)
                preferred[location.Resource] = (place, location);
        }
    }

    public ConfigurationDocument Document { get; }

    public ConfiguredResource? Resource(string id) => resources.GetValueOrDefault(id);

    public ConfiguredGroup? GroupOf(string member) => groupOfMember.GetValueOrDefault(member);

    public ConfiguredClone? CloneOf(string id) => cloneOf.GetValueOrDefault(id);

    /// <summary>The node with the highest preference under either id; the first wins a tie.</summary>
    public string? PreferredNode(string id, string otherId)
    {
        if (!preferred.TryGetValue(id, out var one)) return preferred.GetValueOrDefault(otherId).Location?.Node;
        return preferred.TryGetValue(otherId, out var other) && (other.Location.Score > one.Location.Score
            || (other.Location.Score == one.Location.Score && other.Place < one.Place))
            ? other.Location.Node : one.Location.Node;
    }
}
