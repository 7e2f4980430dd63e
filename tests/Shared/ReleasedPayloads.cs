using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Contracts;

namespace Ha.Tests;

/// <summary>A program reads what the same program of a release sent to its peers (tests/releases/README.md).</summary>
public abstract class ReleasedPayloads(TopicOwner owner)
{
    /// <summary>How the program serializes each of its topics that carries JSON of a fixed type.</summary>
    protected abstract IReadOnlyDictionary<PeerTopic, JsonTypeInfo> Types { get; }

    private string Part => $"{owner.ToString().ToLowerInvariant()}-topics";

    [Fact]
    public void EveryTopic_DeclaresTheTypeOfItsPayload() => Assert.All(
        PeerTopics.All.Where(topic => topic.Owner == owner),
        topic => Assert.Equal(Types.TryGetValue(topic, out var json) ? NameOf(json.Type) : "text", topic.Payload));

    [Fact]
    public void Payloads_KeepTheirFieldsAndEnumValues() => ReleasedInterface.AssertKept(Part, Shapes());

    [Fact]
    public void ReleasedPayloads_AreReadWithoutLoss() => Assert.All(Types, topic => Assert.All(Of(topic.Key), text =>
    {
        var written = JsonSerializer.SerializeToNode(JsonSerializer.Deserialize(text, topic.Value), topic.Value);

        Assert.Empty(ReleasedInterface.WithoutRemoved(Part, Values(JsonNode.Parse(text)).Except(Values(written))));
    }));

    /// <summary>The messages of a topic that the last release has sent. A topic of the next release has none.</summary>
    protected static string[] Of(PeerTopic topic) =>
        Directory.GetFiles($"{ReleasedInterface.Folder}/peer-topics", $"{topic.Name}.txt") is [var file]
            ? File.ReadAllLines(file) : [];

    /// <summary>The fields of the payloads.</summary>
    protected virtual IEnumerable<string> Shapes() =>
        Types.SelectMany(static topic => JsonShape.OfType(topic.Value, $"{topic.Key.Name} $"));

    private static string NameOf(Type type) => type.GenericTypeArguments switch
    {
        [] => type.Name,
        [var item] when type.IsValueType => $"{item.Name}[]",
        var arguments => $"{type.Name.Split('`')[0]}<{arguments[0].Name}>",
    };

    private static IEnumerable<string> Values(JsonNode? node) => node switch
    {
        null => [],
        JsonObject fields => fields.SelectMany(static field => Values(field.Value)),
        JsonArray items => items.SelectMany(Values),
        _ => [$"{node.GetPath()} = {node}"],
    };
}
