using System.Text.Json.Nodes;

namespace Ha.Core.Configuration.Versions;

/// <summary>Applies the edit of a service to a later version of it, field by field and server by server.</summary>
public sealed class ServiceMerge
{
    private bool hasConflict;

    private ServiceMerge()
    {
    }

    /// <summary>Null if both have changed the same setting differently.</summary>
    public static ServiceDefinition? Of(ServiceDefinition basis, ServiceDefinition edited, ServiceDefinition later)
    {
        var (merge, type) = (new ServiceMerge(), HaJson.Default.ServiceDefinition);
        var merged = merge.Merge(JsonSerializer.SerializeToNode(basis, type),
            JsonSerializer.SerializeToNode(edited, type), JsonSerializer.SerializeToNode(later, type));
        return merge.hasConflict ? null : merged.Deserialize(type);
    }

    // Servers, path rules and users have a key. Any other list is one value.
    private static OrderedDictionary<string, JsonNode?>? Items(JsonNode? list)
    {
        if (list is not (null or JsonArray)) return null;
        OrderedDictionary<string, JsonNode?> items = [];
        return (list?.AsArray() ?? []).All(item => item is JsonObject fields
            && (fields["address"] ?? fields["path"] ?? fields["name"]) is { } key && items.TryAdd($"{key}", item))
            ? items : null;
    }

    private JsonNode? Merge(JsonNode? basis, JsonNode? edited, JsonNode? later)
    {
        if (JsonNode.DeepEquals(basis, edited)) return later?.DeepClone();
        if (JsonNode.DeepEquals(basis, later) || JsonNode.DeepEquals(edited, later)) return edited?.DeepClone();
        if ((basis, edited, later) is (JsonObject old, JsonObject own, JsonObject other))
        {
            return new JsonObject(other.Concat(own).Select(static field => field.Key).Distinct()
                .Select(name => KeyValuePair.Create(name, Merge(old[name], own[name], other[name])))
                .Where(static field => field.Value is not null));
        }

        if ((Items(basis), Items(edited), Items(later)) is ({ } before, { } mine, { } theirs)
            && mine.Keys.Intersect(before.Keys).SequenceEqual(before.Keys.Intersect(mine.Keys)))
        {
            return new JsonArray([.. theirs.Keys.Union(mine.Keys).Select(key =>
                    Merge(before.GetValueOrDefault(key), mine.GetValueOrDefault(key), theirs.GetValueOrDefault(key)))
                .Where(static item => item is not null)]);
        }

        hasConflict = true;
        return null;
    }
}
