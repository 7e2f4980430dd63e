using System.Text;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>
/// Generates the published JSON Schema and docs/reference/configuration-reference.md from the schema's shapes.
/// </summary>
public sealed class ConfigurationReferenceTests
{
    private const string Introduction = """
        # Configuration reference

        All fields of the [cluster configuration](cluster-configuration.md), as defined by its
        [JSON Schema](../cluster-configuration.schema.json). [Value formats](cluster-configuration.md#value-formats)
        explains IDs, durations and scores. For `ha.cf`, see the [node configuration](node-configuration.md).

        """;

    [Fact]
    public void SchemaFile_IsCurrent() => AssertCurrent(
        "docs/cluster-configuration.schema.json", Encoding.UTF8.GetString(ConfigurationSchema.Write()));

    [Fact]
    public void ReferencePage_IsCurrent() => AssertCurrent("docs/reference/configuration-reference.md", Introduction
        + string.Concat(Objects(DocumentShapes.Document).DistinctBy(static shape => shape.Name).Select(Section))
        + "\n<!-- Generated. Update: ./test.sh golden -->\n");

    [Fact]
    public void ApplianceSchemaFile_IsCurrent() =>
        AssertCurrent("docs/appliance.schema.json", Encoding.UTF8.GetString(ApplianceSchema.Write()));

    [Fact]
    public void AppliancePage_IsCurrent()
    {
        var shared = Objects(DocumentShapes.Document).Select(static shape => shape.Name).ToHashSet();
        var sections = string.Concat(Objects(ApplianceShapes.Document).ExceptBy(shared, static shape => shape.Name)
            .Select(Section));

        AssertCurrent("docs/reference/appliance-reference.md", """
            # Appliance document

            All fields of the document for `ha-agent export` and `apply`, as defined by its
            [JSON Schema](../appliance.schema.json).

            """ + shared.Aggregate(sections, static (text, name) =>
                text.Replace($"[{name}](#", $"[{name}](configuration-reference.md#", StringComparison.Ordinal))
            + "\n<!-- Generated. Update: ./test.sh golden -->\n");
    }

    private static void AssertCurrent(string file, string expected)
    {
        var path = Path.Combine(Repository.Root, file);
        if (Environment.GetEnvironmentVariable("HA_UPDATE_GOLDEN") == "1") File.WriteAllText(path, expected);

        Assert.True(File.Exists(path) && File.ReadAllText(path) == expected,
            $"{path} is stale. Run ./test.sh golden and review the difference.");
    }

    // Depth first, so that an object follows the one that contains it.
    private static IEnumerable<ObjectShape> Objects(ObjectShape shape) => shape.Members
        .Select(static member => member.Value is ListShape list ? list.Item : member.Value)
        .OfType<ObjectShape>().SelectMany(Objects).Prepend(shape);

    private static string Section(ObjectShape shape) =>
        $"\n## {(shape == DocumentShapes.Document ? "Top level" : shape.Name)}\n\n{Wrap(shape.Meaning + ".")}\n\n"
        + "| Field | Type | Default | Description |\n|---|---|---|---|\n"
        + string.Concat(shape.Members.Select(static member => $"| `{member.Name}` | {TypeOf(member.Value)} | "
            + $"{(member.Required ? "required" : member.Default)} | {member.Meaning}. |\n"));

    private static string Wrap(string text) => text.Length > 120 && text.LastIndexOf(' ', 120) is var end
        ? $"{text[..end]}\n{Wrap(text[(end + 1)..])}" : text;

    private static string TypeOf(Shape shape) => shape switch
    {
        ObjectShape known => Link(known.Name),
        ReferenceShape reference => Link(reference.Name),
        ListShape list => $"list of {TypeOf(list.Item)} ({Count(list.Min, list.Max)})",
        MapShape map => $"map of strings ({Count(map.Min, map.Max)})",
        TextShape text => text == Texts.Id ? "ID" : "string",
        EnumShape words => string.Join(", ", words.Choices.Select(static word => $"`{word}`")),
        FlagShape => "boolean",
        NumberShape number => $"integer, {number.Min} to {number.Max}",
        ScoreShape score => score.CanBeNegative ? "score" : "score, at least 0",
        DurationShape duration => $"duration, {duration.Range}",
        TimestampShape => "timestamp",
        _ => throw new InvalidOperationException($"The reference has no name for {shape.GetType().Name}."),
    };

    private static string Link(string name) => $"[{name}](#{name.ToLowerInvariant()})";

    private static string Count(int min, int max) => min == 0 ? $"up to {max}" : $"{min} to {max}";
}
