using System.Text.Json.Nodes;

namespace Ha.Core.Configuration.Documents;

/// <summary>
/// A configuration as the units of a merge, each with its JSON: an item of a section (<c>services/shop</c>), one option
/// (<c>options/failback</c>), or a section without items (<c>fencing</c>). Immutable.
/// </summary>
internal sealed class ConfigurationObjects
{
    private const string Options = "options";

    private readonly OrderedDictionary<string, string> values = [];

    /// <param name="objects">Those without a value are omitted.</param>
    public ConfigurationObjects(IEnumerable<(string Name, string? Value)> objects)
    {
        foreach (var (name, value) in objects)
        {
            if (value is not null) values[name] = value;
        }
    }

    public IEnumerable<string> Names => values.Keys;

    public string? this[string name] => values.GetValueOrDefault(name);

    public static ConfigurationObjects Of(ConfigurationDocument document) => new(
        JsonSerializer.SerializeToNode(document with { Conflicts = [] }, ConfigurationText.TypeInfo)!.AsObject()
            .Where(static section => section.Key != "version")
            .SelectMany(static section => Split(section.Key, section.Value!))
            .Select(static found => (found.Name, found.Value?.ToJsonString())));

    public static string SectionOf(string name) => name.Split('/', 2)[0];

    /// <summary>The id of an item, or the name of an option.</summary>
    public static string KeyOf(string name) => name.Split('/', 2)[^1];

    /// <summary>Replaces, adds or removes objects. An added one is the last of its section.</summary>
    public ConfigurationObjects With(IReadOnlyDictionary<string, string?> changes) => new(Names.Union(changes.Keys)
        .Select(name => (name, changes.TryGetValue(name, out var value) ? value : this[name])));

    /// <summary>The result has no version, and may be invalid.</summary>
    /// <exception cref="JsonException">A name or a value is not that of an object.</exception>
    public ConfigurationDocument ToDocument()
    {
        var sections = Names.GroupBy(SectionOf).Select(names => $"\"{names.Key}\":" + (names.Key == Options
            ? $"{{{string.Join(',', names.Select(name => $"\"{KeyOf(name)}\":{this[name]}"))}}}"
            : this[names.Key] ?? $"[{string.Join(',', names.Select(name => this[name]))}]"));
        return ConfigurationText.Read(Encoding.UTF8.GetBytes($"{{{string.Join(',', sections)}}}"));
    }

    // Validation has made the ids of a section unique.
    private static IEnumerable<(string Name, JsonNode? Value)> Split(string section, JsonNode value) => value switch
    {
        JsonArray items =>
            items.Select(item => ($"{section}/{(string?)(item!["id"] ?? item["name"])}", (JsonNode?)item)),
        JsonObject options when section == Options =>
            options.Select(option => ($"{section}/{option.Key}", option.Value)),
        _ => [(section, value)],
    };
}
