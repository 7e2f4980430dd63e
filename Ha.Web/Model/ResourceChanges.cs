namespace Ha.Web.Model;

/// <summary>The resources that another configuration would remove from the cluster or add to it.</summary>
/// <param name="Removed">The ids of the running resources that it lacks.</param>
/// <param name="Added">The ids of its resources that the cluster lacks.</param>
/// <param name="StopsRemoved">False if it leaves removed resources running.</param>
public sealed record ResourceChanges(ImmutableArray<string> Removed, ImmutableArray<string> Added, bool StopsRemoved)
{
    private const int MaxNames = 10;

    public static ResourceChanges Of(ClusterSnapshot cluster, JsonElement document)
    {
        var present = cluster.Groups.SelectMany(static group => group.Resources).ToList();
        List<string> ids = Member(document, "resources") is { ValueKind: JsonValueKind.Array } resources
            ? [.. resources.EnumerateArray().Select(static resource => Member(resource, "id").ToString())] : [];
        var running = present
            .Where(static resource => resource.Nodes.Any(static on => on.State == ResourceState.Started));
        return new(
            [.. running.Select(static resource => resource.Id).Except(ids)],
            [.. ids.Except(present.Select(static resource => resource.Id))],
            Member(Member(document, "options"), "stopOrphanResources").ValueKind != JsonValueKind.False);
    }

    /// <summary>The changes, for a confirmation dialog.</summary>
    public IEnumerable<string> Describe()
    {
        if (!Removed.IsEmpty)
        {
            yield return StopsRemoved
                ? $"Stops and removes: {Names(Removed)}." : $"Removes, but leaves running: {Names(Removed)}.";
        }

        if (!Added.IsEmpty) yield return $"Adds: {Names(Added)}.";
        if (!Removed.IsEmpty && !Added.IsEmpty) yield return "A resource that is only renamed usually keeps running.";
    }

    private static JsonElement Member(JsonElement parent, string name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var value) ? value : default;

    private static string Names(ImmutableArray<string> ids) =>
        string.Join(", ", ids.Take(MaxNames)) + (ids.Length > MaxNames ? $" and {ids.Length - MaxNames} more" : "");
}
