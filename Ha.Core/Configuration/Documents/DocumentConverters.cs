namespace Ha.Core.Configuration.Documents;

/// <summary>Scores as the document writes them: whole numbers, <c>"INFINITY"</c> and <c>"-INFINITY"</c>.</summary>
public static class ScoreText
{
    public const string Infinity = "INFINITY";

    public const string MinusInfinity = "-INFINITY";

    public static string Show(int score) =>
        score >= Score.Infinity ? Infinity : score <= -Score.Infinity ? MinusInfinity : $"{score}";
}

internal sealed class DurationConverter : JsonConverter<TimeSpan>
{
    public override TimeSpan Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        DurationText.TryParse(reader.GetString() ?? "") ?? throw new JsonException("not a duration");

    public override void Write(Utf8JsonWriter writer, TimeSpan value, JsonSerializerOptions options) =>
        writer.WriteStringValue(DurationText.Show(value));
}

internal sealed class ScoreConverter : JsonConverter<int>
{
    public override int Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.Number ? reader.GetInt32() : reader.GetString() switch
        {
            ScoreText.Infinity => Score.Infinity,
            ScoreText.MinusInfinity => -Score.Infinity,
            _ => throw new JsonException("not a score"),
        };

    public override void Write(Utf8JsonWriter writer, int value, JsonSerializerOptions options)
    {
        if (Math.Abs(value) >= Score.Infinity) writer.WriteStringValue(ScoreText.Show(value));
        else writer.WriteNumberValue(value);
    }
}

/// <summary>Keeps the keys in code point order.</summary>
internal sealed class SortedTextConverter : JsonConverter<ImmutableSortedDictionary<string, string>>
{
    public override ImmutableSortedDictionary<string, string> Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.StartObject) throw new JsonException("not an object");
        var values = SortedText.Empty.ToBuilder();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
        {
            var name = reader.GetString()!;
            reader.Read();
            values[name] = reader.GetString() ?? throw new JsonException("not a string");
        }

        return values.ToImmutable();
    }

    public override void Write(
        Utf8JsonWriter writer, ImmutableSortedDictionary<string, string> value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        foreach (var (name, text) in value) writer.WriteString(name, text);
        writer.WriteEndObject();
    }
}
