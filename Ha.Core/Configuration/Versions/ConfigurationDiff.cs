using System.Text.Json.Nodes;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Configuration.Versions;

/// <summary>One difference between two documents.</summary>
/// <param name="Pointer">A JSON pointer into the newer version, or into the older one for a removal.</param>
/// <param name="Old">JSON before, shortened; null when it was not there.</param>
/// <param name="New">JSON after, shortened; null when it is gone.</param>
public sealed record ConfigurationChange(string Pointer, string? Old, string? New)
{
    public override string ToString() => $"{Pointer}: {Old ?? "nothing"} -> {New ?? "nothing"}";
}

/// <summary>
/// Compares two configurations. List items are matched by id or name, regardless of position. Secrets are masked.
/// </summary>
public static class ConfigurationDiff
{
    public const int Limit = 1000;

    private const int MaxValueLength = 500;

    /// <summary>
    /// At most <see cref="Limit"/> changes, in the order of the newer configuration. Ignores the version.
    /// </summary>
    public static ImmutableArray<ConfigurationChange> Between(
        ConfigurationDocument old, ConfigurationDocument @new, bool withSecrets = false)
    {
        var changes = ImmutableArray.CreateBuilder<ConfigurationChange>();
        var unchanged = ServiceEquality.Unchanged(old, @new);
        Compare("", Tree(old, unchanged), Tree(@new, unchanged), changes, withSecrets);
        return changes.ToImmutable();
    }

    /// <summary>How each unused version differs from the one in use. Pointers treat an item as its section's first.
    /// </summary>
    public static IEnumerable<ObjectConflict> OfConflicts(ConfigurationDocument document, bool withSecrets = false)
    {
        var inUse = ConfigurationObjects.Of(document);
        return document.Conflicts.Select(unused => new ObjectConflict(unused.Name, unused.InUse, unused.Node,
            [.. Between(OpenConflicts.Alone(unused.Name, inUse[unused.Name]),
                    OpenConflicts.Alone(unused.Name, unused.Value), withSecrets)
                .Take(ObjectConflict.MaxDifferences)
                .Select(static change => new ConfigurationDifference(change.Pointer, change.Old, change.New))]));
    }

    // Of an unchanged service only the position matters, which spares a tree of thousands of servers.
    private static JsonNode Tree(ConfigurationDocument document, Dictionary<string, ServiceDefinition> unchanged) =>
        JsonSerializer.SerializeToNode(document with
        {
            Version = default,
            Conflicts = [],
            Services = [.. document.Services.Select(service =>
                unchanged.ContainsKey(service.Id) ? new ServiceDefinition { Id = service.Id } : service)],
        }, ConfigurationText.TypeInfo)!;

    private static void Compare(string pointer, JsonNode? old, JsonNode? @new,
        ImmutableArray<ConfigurationChange>.Builder changes, bool withSecrets)
    {
        if (changes.Count >= Limit || JsonNode.DeepEquals(old, @new)) return;
        switch (old, @new)
        {
            case (JsonObject before, JsonObject after):
                foreach (var (name, value) in before)
                {
                    if (!after.ContainsKey(name)) Compare(Pointer.To(pointer, name), value, null, changes, withSecrets);
                }

                foreach (var (name, value) in after)
                    Compare(Pointer.To(pointer, name), before[name], value, changes, withSecrets);
                break;
            case (JsonArray before, JsonArray after) when Keys(before) is { } first && Keys(after) is { } second:
                CompareItems(pointer, (before, first), (after, second), changes, withSecrets);
                break;
            // Shortening a new list as a whole would hide its later items.
            case (null, JsonArray after) when Keys(after) is { Count: > 1 } keys
                && after.ToJsonString(ConfigurationText.TypeInfo.Options).Length > MaxValueLength:
                CompareItems(pointer, (new JsonArray(), []), (after, keys), changes, withSecrets);
                break;
            default:
                changes.Add(new(pointer, Show(pointer, old, withSecrets), Show(pointer, @new, withSecrets)));
                break;
        }
    }

    private static void CompareItems(string pointer, (JsonArray Items, List<string> Keys) old,
        (JsonArray Items, List<string> Keys) @new, ImmutableArray<ConfigurationChange>.Builder changes,
        bool withSecrets)
    {
        for (var i = 0; i < old.Keys.Count; i++)
        {
            if (!@new.Keys.Contains(old.Keys[i]))
                Compare(Pointer.To(pointer, i), old.Items[i], null, changes, withSecrets);
        }

        for (var i = 0; i < @new.Keys.Count; i++)
        {
            var before = old.Keys.IndexOf(@new.Keys[i]);
            Compare(Pointer.To(pointer, i), before < 0 ? null : old.Items[before], @new.Items[i], changes, withSecrets);
        }

        var kept = old.Keys.Where(@new.Keys.Contains).ToList();
        var now = @new.Keys.Where(old.Keys.Contains).ToList();
        if (changes.Count < Limit && !kept.SequenceEqual(now))
        {
            changes.Add(new ConfigurationChange(
                pointer, Shorten($"order {string.Join(", ", kept)}"), Shorten($"order {string.Join(", ", now)}")));
        }
    }

    // Null if keys are missing or duplicated; the list is then compared as a whole.
    private static List<string>? Keys(JsonArray items)
    {
        var keys = new List<string>(items.Count);
        foreach (var item in items)
        {
            if (item is not JsonObject known
                || (known["id"] ?? known["name"] ?? known["address"]) is not JsonValue name) return null;
            // A resource may have several monitors with different intervals.
            var interval = known["id"] is null ? known["interval"] : null;
            keys.Add($"{name}{(interval is null ? "" : $" {interval}")}");
        }

        return keys.Distinct(StringComparer.Ordinal).Count() == keys.Count ? keys : null;
    }

    private static string? Show(string pointer, JsonNode? value, bool withSecrets)
    {
        if (value is null) return null;
        if (withSecrets) return Shorten(value.ToJsonString(ConfigurationText.TypeInfo.Options));
        var names = pointer.Split('/');
        var inService = names is [_, "services" or "accessLists", ..];
        if (IsSecret(names[^1], names is [_, .., "parameters", _], inService)) return $"\"{SecretParameters.Hidden}\"";
        var shown = value.DeepClone();
        Hide(shown, isParameters: names[^1] == "parameters", inService);
        return Shorten(shown.ToJsonString(ConfigurationText.TypeInfo.Options));
    }

    private static bool IsSecret(string name, bool isParameter, bool inService) => inService
        ? ServiceFields.IsSecret(name)
        : (isParameter || name is "password" or "passphrase" or "sharedKey") && SecretParameters.IsSecret(name);

    private static void Hide(JsonNode? value, bool isParameters, bool inService)
    {
        if (value is JsonArray items)
        {
            foreach (var item in items) Hide(item, isParameters: false, inService);
        }

        if (value is not JsonObject known) return;
        foreach (var (name, member) in known.ToList())
        {
            if (IsSecret(name, isParameters, inService)) known[name] = SecretParameters.Hidden;
            else Hide(member, name == "parameters", inService);
        }
    }

    private static string Shorten(string text) => text.Length > MaxValueLength ? text[..MaxValueLength] + "..." : text;
}
