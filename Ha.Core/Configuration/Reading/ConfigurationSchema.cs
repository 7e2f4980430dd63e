using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Keyword = (string Name, System.Text.Json.Nodes.JsonNode? Value);

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// The JSON Schema (draft 2020-12) of the cluster configuration, generated from the reader's shapes. Only the reader
/// checks the bounds of durations and the rules that span fields.
/// </summary>
public static class ConfigurationSchema
{
    private const string MomentPattern =
        @"^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}(:[0-9]{2}(\.[0-9]+)?)?(Z|[+-][0-9]{2}:[0-9]{2})$";

    private static readonly JsonSerializerOptions Layout =
        new() { WriteIndented = true, NewLine = "\n", Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Writes the schema as UTF-8; always the same text.</summary>
    public static byte[] Write() =>
        Write(DocumentShapes.Document, "cluster-configuration", "HaAppliance cluster configuration");

    /// <param name="amend">Changes the finished schema.</param>
    internal static byte[] Write(ObjectShape root, string id, string title, Action<JsonObject>? amend = null)
    {
        var schema = Object(
        [
            ("$schema", "https://json-schema.org/draft/2020-12/schema"),
            ("$id", $"urn:ha-appliance:{id}"), ("title", title), .. Members(root),
            ("$defs", Objects(root).ToJsonObject(of => of.Name, of => Object(Members(of)))),
        ]);
        amend?.Invoke(schema);
        return Encoding.UTF8.GetBytes(schema.ToJsonString(Layout) + "\n");
    }

    /// <summary>The distinct nested objects, sorted by name.</summary>
    private static ImmutableArray<ObjectShape> Objects(ObjectShape root)
    {
        var found = new SortedDictionary<string, ObjectShape>(StringComparer.Ordinal);
        void Find(ObjectShape shape)
        {
            foreach (var member in shape.Members)
            {
                var value = member.Value is ListShape list ? list.Item : member.Value;
                if (value is ObjectShape known && found.TryAdd(known.Name, known)) Find(known);
            }
        }

        Find(root);
        return [.. found.Values];
    }

    // JSON Schema has no keyword for the bounds of a duration.
    private static string Describe(MemberShape member) => $"{member.Meaning}."
        + (member.Value is DurationShape duration ? $" Range: {duration.Range}." : "")
        + (member.Default is { } preset ? $" Default: {preset}." : "");

    private static Keyword[] Members(ObjectShape shape) =>
    [
        ("description", shape.Meaning + "."), ("type", "object"), ("additionalProperties", false),
        ("properties", shape.Members.ToJsonObject(
            member => member.Name, member => Object([("description", Describe(member)), .. Value(member.Value)]))),
        ("required", shape.Members.Any(member => member.Required)
            ? shape.Members.Where(member => member.Required).ToJsonArray(member => member.Name) : null),
    ];

    private static Keyword[] Value(Shape shape) => shape switch
    {
        ObjectShape known => [("$ref", $"#/$defs/{known.Name}")],
        ReferenceShape reference => [("$ref", $"#/$defs/{reference.Name}")],
        ListShape list =>
        [
            ("type", "array"), ("minItems", list.Min > 0 ? list.Min : null), ("maxItems", list.Max),
            ("items", Object(Value(list.Item))),
        ],
        MapShape map =>
        [
            ("type", "object"), ("minProperties", map.Min > 0 ? map.Min : null), ("maxProperties", map.Max),
            ("propertyNames", Object(Value(map.Key))), ("additionalProperties", Object(Value(map.Value))),
        ],
        TextShape text => [("type", "string"), ("pattern", text.Pattern), ("maxLength", text.MaxLength)],
        EnumShape choice => [("enum", choice.Choices.ToJsonArray())],
        FlagShape => [("type", "boolean")],
        NumberShape number => Number(number.Min, number.Max),
        ScoreShape { CanBeNegative: true } => Scores(1 - Score.Infinity, ScoreText.Infinity, ScoreText.MinusInfinity),
        ScoreShape => Scores(0, ScoreText.Infinity),
        DurationShape => [("type", "string"), ("pattern", DurationText.Pattern)],
        TimestampShape => [("type", "string"), ("pattern", MomentPattern)],
        _ => throw new InvalidOperationException($"No schema for {shape.GetType().Name}."),
    };

    private static Keyword[] Number(long min, long max) => [("type", "integer"), ("minimum", min), ("maximum", max)];

    private static Keyword[] Scores(int min, params string[] infinite) =>
        [("anyOf", new JsonArray(Object(Number(min, Score.Infinity - 1)), Object([("enum", infinite.ToJsonArray())])))];

    private static JsonObject Object(Keyword[] keywords) => keywords.Where(keyword => keyword.Value is not null)
        .ToJsonObject(keyword => keyword.Name, keyword => keyword.Value);
}
