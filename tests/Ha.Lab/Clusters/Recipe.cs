using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Ha.Lab.Clusters;

/// <summary>One command of a recipe.</summary>
/// <param name="Node">The node on which it runs.</param>
/// <param name="Command">The command line.</param>
/// <param name="Waits">Whether it ends only after the following commands.</param>
public sealed record RecipeStep(string Node, string Command, bool Waits)
{
    /// <summary>The change to make in the editor that the command opens; null if it opens none.</summary>
    public JsonObject? Edit { get; init; }
}

/// <summary>
/// Reads the recipes of docs/operating/routine-tasks.md, so that tests run exactly what the manual says.
/// </summary>
public static partial class Recipe
{
    // In an edit, the placeholder for the existing entries of a list.
    private const string Rest = "…";

    /// <summary>The text of the manual.</summary>
    public static string Manual =>
        File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/operating/routine-tasks.md"));

    /// <summary>The headings of all sections that contain a code block.</summary>
    public static IEnumerable<string> Titles(string manual) => Sections(manual)
        .Where(static section => section.Text.Contains("```", StringComparison.Ordinal))
        .Select(static section => section.Title);

    /// <summary>The commands below a heading.</summary>
    /// <exception cref="FormatException">There are none, or a code block has a line that is not a command.</exception>
    public static IReadOnlyList<RecipeStep> Read(string manual, string title)
    {
        var steps = new List<RecipeStep>();
        var text = Sections(manual).FirstOrDefault(section => section.Title == title).Text ?? "";
        foreach (Match block in CodeBlock().Matches(text))
        {
            var code = block.Groups["code"].Value;
            if (block.Groups["language"].Value == "json" && steps.Count > 0)
                steps[^1] = steps[^1] with { Edit = JsonNode.Parse(code)!.AsObject() };
            else if (block.Groups["language"].Value is "" or "json")
                steps.AddRange(code.Replace("\\\n", "", StringComparison.Ordinal)
                    .Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ReadStep));
        }

        return steps.Count > 0 ? steps
            : throw new FormatException($"docs/operating/routine-tasks.md has no recipe '{title}'");
    }

    /// <summary>The first code block in a language below a heading, such as a configuration file.</summary>
    public static string Block(string manual, string title, string language) => CodeBlock()
        .Matches(Sections(manual).First(section => section.Title == title).Text)
        .First(block => block.Groups["language"].Value == language).Groups["code"].Value;

    private static RecipeStep ReadStep(string line) => CommandLine().Match(line) is { Success: true } match
        ? new(match.Groups["node"].Value, match.Groups["command"].Value,
            match.Groups["comment"].Value.StartsWith("waits", StringComparison.Ordinal))
        : throw new FormatException($"docs/operating/routine-tasks.md: no prompt names the node that runs '{line}'");

    private static IEnumerable<(string Title, string Text)> Sections(string manual) => manual.Split("\n## ")
        .Select(static section => (section[..section.IndexOf('\n', StringComparison.Ordinal)], section));

    /// <summary>Applies an edit of the manual to a cluster configuration.</summary>
    public static JsonNode Merge(JsonNode? present, JsonNode edit) => (present, edit) switch
    {
        (JsonObject before, JsonObject added) => Merge(before, added),
        (_, JsonArray added) => Merge(present?.AsArray() ?? [], added),
        _ => edit.DeepClone(),
    };

    private static JsonObject Merge(JsonObject before, JsonObject added)
    {
        var merged = before.DeepClone().AsObject();
        foreach (var (name, value) in added) merged[name] = Merge(merged[name], value!);
        return merged;
    }

    private static JsonArray Merge(JsonArray before, JsonArray added)
    {
        var merged = new JsonArray();
        // What is named by its id is changed in its place.
        var changed = added.OfType<JsonObject>().Where(one => before.Any(old => IdOf(old) == IdOf(one))).ToList();
        var keepsRest = added.Any(static one => IsRest(one)) || changed.Count > 0;
        foreach (var old in keepsRest ? before : [])
        {
            var edit = changed.Find(one => IdOf(one) == IdOf(old));
            merged.Add(edit is null ? old!.DeepClone() : Merge(old, edit));
        }

        foreach (var one in added)
        {
            if (!IsRest(one) && !changed.Contains(one)) merged.Add(one!.DeepClone());
        }

        return merged;
    }

    private static bool IsRest(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out string? text) && text == Rest;

    private static string? IdOf(JsonNode? node) =>
        node is JsonObject item ? (string?)(item["id"] ?? item["address"]) : null;

    [GeneratedRegex(@"^ *```(?<language>\w*)\n(?<code>.*?)^ *```",
        RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"^(?<node>s\d)# (?<command>.*?)(  +# (?<comment>.*))?$", RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex CommandLine();
}
