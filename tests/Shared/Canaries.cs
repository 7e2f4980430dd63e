using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Ha.Core.Appliance;
using Ha.Core.Contracts;

namespace Ha.Tests;

/// <summary>
/// An appliance document with its own canary in each field whose schema accepts free text. A new field of that kind
/// gets one too, so it must be masked, or be listed here as public.
/// </summary>
internal sealed class Canaries
{
    public const string Marker = "kanar";

    // The ends of the fields' paths: names, references to them, addresses, paths, and what a site's clients receive.
    private static readonly string[] Public = (
        "$schema id type name names group members resource resources with first then levels/devices haproxy set "
        + "attributes/* rule/value effect/healthy effect/unhealthy plugs/* address addresses interface source "
        + "unicastPeer multicastGroup arbiter/ca arbiter/certificate arbiter/key path paths addPath "
        + "directories maintenancePage html clientAuthorities serverAuthorities acme/email "
        + "acme/directory directoryCa dnsProvider dnsResolvers eabKeyId issuer clientId label scopes groupsClaim "
        + "mailServer/host mailServer/from caCertificates dashboardUrl admittedNetworks "
        + "acknowledgements/reason limit/services limit/hosts").Split(' ');

    // Only their queries are secret.
    private static readonly string[] Queries = ["/check/path", "/checkPath", "/forwardAuth/url", "/redirectTo"];

    private static readonly string[] Fillers = ["a", "a:a", "/a", "1s", "0644", "2000-01-01T00:00:00Z"];

    private readonly JsonNode schema = JsonNode.Parse(ApplianceSchema.Write())!;
    private readonly Random random;

    public Canaries(int seed)
    {
        random = new(seed);
        Tree = Plant(schema, "", [])!.AsObject();
    }

    public JsonObject Tree { get; }

    /// <summary>The field of each canary.</summary>
    public Dictionary<string, string> Fields { get; } = [];

    public ApplianceDocument Document => Tree.Deserialize(HaJson.Default.ApplianceDocument)!;

    /// <summary>The sections that form a cluster configuration.</summary>
    public byte[] Configuration
    {
        get
        {
            var sections = Tree["configuration"]!.DeepClone();
            foreach (var name in (string[])["services", "accessLists"]) sections[name] = Tree[name]!.DeepClone();
            return JsonSerializer.SerializeToUtf8Bytes(sections);
        }
    }

    /// <summary>The fields whose canaries are in an output.</summary>
    public IEnumerable<string> In(string output) =>
        Fields.Where(field => output.Contains(field.Key, StringComparison.Ordinal)).Select(static field => field.Value);

    private JsonNode? Plant(JsonNode node, string path, string[] entered)
    {
        if ((string?)node["$ref"] is { } reference)
        {
            return entered.Contains(reference) ? null
                : Plant(schema["$defs"]![reference.Split('/')[^1]]!, path, [.. entered, reference]);
        }

        if ((node["anyOf"] ?? node["oneOf"]) is { } choices) return Plant(choices[0]!, path, entered);
        if (node["enum"] is { } words) return words[0]!.DeepClone();
        return (string?)node["type"] switch
        {
            "object" => Members(node, path, entered),
            // The first word of a command is its program.
            "array" when path.EndsWith("/validate", StringComparison.Ordinal)
                || path.EndsWith("/reload", StringComparison.Ordinal) =>
                new JsonArray("a", Plant(node["items"]!, path, entered)),
            "array" => Plant(node["items"]!, path, entered) is { } item ? new JsonArray(item) : null,
            "string" => Text((string?)node["pattern"] ?? "", path),
            "boolean" => false,
            _ => node["minimum"]!.DeepClone(),
        };
    }

    private JsonObject Members(JsonNode node, string path, string[] entered)
    {
        JsonObject members = [];
        foreach (var (name, member) in node["properties"]?.AsObject() ?? [])
        {
            if (Plant(member!, $"{path}/{name}", entered) is { } value) members[name] = value;
        }

        if (node["additionalProperties"] is JsonObject values) members["a"] = Plant(values, $"{path}/*", entered);
        return members;
    }

    private string? Text(string pattern, string path)
    {
        var canary = $"{Marker}{random.Next(100_000_000, 1_000_000_000)}";
        if (Queries.Any(end => path.EndsWith(end, StringComparison.Ordinal)))
        {
            Fields[canary] = path;
            return $"{(path.EndsWith("path", StringComparison.OrdinalIgnoreCase) ? "" : "https://a.test")}/?a={canary}";
        }

        string[] forms = [$"https://a.test/{canary}?a=b", $"{canary} a=b", $"/{canary}?a=b", $"a=@{canary}"];
        var isUrl = path.EndsWith("url", StringComparison.OrdinalIgnoreCase);
        var fitting = forms.Take(isUrl ? 1 : forms.Length).Where(Fits).ToList();
        var isPublic = Public.Any(end => path.EndsWith($"/{end}", StringComparison.Ordinal));
        // A key has a strict form, but its name says what it is.
        if (!isPublic && Core.Model.SecretParameters.IsSecret(path.Split('/')[^1]) && fitting.Count == 0)
            fitting.Add(canary);
        if (isPublic || fitting.Count == 0) return Fillers.FirstOrDefault(Fits) ?? "a";

        Fields[canary] = path;
        return fitting[random.Next(fitting.Count)];

        bool Fits(string text) => Regex.IsMatch(text, pattern, RegexOptions.None, TimeSpan.FromMinutes(1));
    }
}
