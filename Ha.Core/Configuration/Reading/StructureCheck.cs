using System.Text.Json.Nodes;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Validates JSON against its shape. The result always conforms, so that later checks can run: an invalid value is
/// dropped, or replaced by a placeholder if it is required or a list item, whose index must not change.
/// </summary>
internal sealed class StructureCheck(DocumentFindings findings)
{
    // The fields of a configuration or an appliance document that hold free text.
    private static readonly string[] FreeForm =
    [
        "parameters", "arguments", "endpoints", "command", "value", "frontendLines", "backendLines", "pem",
        "dnsCredentials", "content", "base64", "validate", "reload", "url", "deadMansSwitchUrl", "mailServer",
    ];

    /// <summary>Whether the value at a pointer must not be quoted, whatever its field is.</summary>
    public Predicate<string> IsSecret { get; init; } = static _ => false;

    /// <returns>Null if the value is invalid.</returns>
    public JsonNode? Check(string pointer, JsonElement value, Shape shape) => shape switch
    {
        ObjectShape known => Object(pointer, value, known),
        ReferenceShape reference => Object(pointer, value, reference.Find()),
        ListShape list => List(pointer, value, list),
        MapShape names => Names(pointer, value, names),
        TextShape text => TextOf(pointer, value, text),
        EnumShape words => Word(pointer, value, words),
        FlagShape => Flag(pointer, value),
        NumberShape number => Number(pointer, value, number),
        ScoreShape score => ScoreOf(pointer, value, score),
        DurationShape duration => Duration(pointer, value, duration),
        TimestampShape => Moment(pointer, value),
        _ => throw new InvalidOperationException($"No check for {shape.GetType().Name}."),
    };

    /// <summary>A placeholder of the shape, such as an empty string or the minimum number.</summary>
    private static JsonNode Neutral(Shape shape) => shape switch
    {
        ObjectShape known => new JsonObject(known.Members.Where(member => member.Required)
            .Select(member => KeyValuePair.Create(member.Name, (JsonNode?)Neutral(member.Value)))),
        ReferenceShape reference => Neutral(reference.Find()),
        ListShape => new JsonArray(),
        MapShape => new JsonObject(),
        EnumShape words => JsonValue.Create(words.Choices[0]),
        FlagShape => JsonValue.Create(false),
        NumberShape number => JsonValue.Create(number.Min),
        ScoreShape => JsonValue.Create(0),
        DurationShape duration => JsonValue.Create(DurationText.Show(duration.Min)),
        TimestampShape => JsonValue.Create("2000-01-01T00:00:00Z"),
        _ => JsonValue.Create(""),
    };

    private JsonObject Object(string pointer, JsonElement value, ObjectShape shape)
    {
        var result = new JsonObject();
        if (value.ValueKind != JsonValueKind.Object)
        {
            Wrong(pointer, value, "an object", $"use `{{ ... }}` with the fields {Listed(shape)}");
            return (JsonObject)Neutral(shape);
        }

        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var member in value.EnumerateObject())
        {
            if (findings.IsFull) break;
            if (JsonTexts.Name(member) is not { } name)
            {
                findings.Error(pointer, "a field name is not valid Unicode", "fix its escape sequences");
                continue;
            }

            var at = Pointer.To(pointer, name);
            if (shape.Find(name) is not { } known)
                findings.Error(at, $"unknown field {Quote(name)}", UnknownFieldAdvice(name, shape));
            else if (!seen.Add(name))
                findings.Error(at, $"duplicate key {Quote(name)}", "remove one of the two");
            else if (Check(at, member.Value, known.Value) is { } good)
                result[name] = good;
        }

        foreach (var member in shape.Members)
        {
            if (!member.Required || result.ContainsKey(member.Name)) continue;
            if (!seen.Contains(member.Name))
            {
                findings.Error(pointer, $"required field {Quote(member.Name)} is missing",
                    $"add `\"{member.Name}\"`: "
                    + (char.IsUpper(member.Meaning[1]) ? member.Meaning
                        : char.ToLowerInvariant(member.Meaning[0]) + member.Meaning[1..]));
            }

            result[member.Name] = Neutral(member.Value);
        }

        return result;
    }

    private JsonArray? List(string pointer, JsonElement value, ListShape shape)
    {
        if (value.ValueKind != JsonValueKind.Array)
        {
            Wrong(pointer, value, "a list", "use `[ ... ]`, even for a single item");
            return null;
        }

        var count = value.GetArrayLength();
        if (count < shape.Min || count > shape.Max)
        {
            findings.Error(pointer, count == 0 ? "the list is empty" : $"the list has {count} items",
                count < shape.Min ? "add at least one item, or omit the field" : $"use at most {shape.Max}");
            if (count > shape.Max) return null;
        }

        var result = new JsonArray();
        var index = 0;
        foreach (var item in value.EnumerateArray())
        {
            if (findings.IsFull) break;
            result.Add(Check(Pointer.To(pointer, index), item, shape.Item) ?? Neutral(shape.Item));
            index++;
        }

        return result;
    }

    private JsonObject? Names(string pointer, JsonElement value, MapShape shape)
    {
        if (value.ValueKind != JsonValueKind.Object)
        {
            Wrong(pointer, value, "a map of strings", "use `{ \"name\": \"value\" }`");
            return null;
        }

        var count = value.GetPropertyCount();
        if (count > shape.Max)
        {
            findings.Error(pointer, $"the map has {count} entries", $"use at most {shape.Max}");
            return null;
        }

        var result = new JsonObject();
        foreach (var member in value.EnumerateObject())
        {
            if (findings.IsFull) break;
            var name = JsonTexts.Name(member) ?? "";
            var at = Pointer.To(pointer, name);
            if (!IsGood(name, shape.Key))
                findings.Error(at, $"{Quote(name)} is not {shape.Key.What}", shape.Key.Advice);
            else if (result.ContainsKey(name))
                findings.Error(at, $"duplicate key {Quote(name)}", "remove one of the two");
            else if (TextOf(at, member.Value, shape.Value) is { } text)
                result[name] = text;
        }

        if (count == 0 && shape.Min > 0)
            findings.Error(pointer, "the map is empty", "add at least one entry");
        return result;
    }

    private JsonValue? TextOf(string pointer, JsonElement value, TextShape shape)
    {
        if (value.ValueKind != JsonValueKind.String)
        {
            var quoted = value.ValueKind is JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False
                ? $"quote the value{(Hides(pointer) ? "" : $": `\"{value.GetRawText()}\"`")}" : shape.Advice;
            return Wrong(pointer, value, "a string", quoted);
        }

        if (JsonTexts.Text(value) is { } text && IsGood(text, shape)) return JsonValue.Create(text);
        return Wrong(pointer, value, shape.What, shape.Advice);
    }

    private static bool IsGood(string text, TextShape shape) => shape.IsGood(text)
        && (text.Length <= shape.MaxLength || text.EnumerateRunes().Count() <= shape.MaxLength);

    private JsonValue? Word(string pointer, JsonElement value, EnumShape shape)
    {
        var words = string.Join(", ", shape.Choices.Select(word => $"`\"{word}\"`"));
        if (value.ValueKind == JsonValueKind.String && JsonTexts.Text(value) is { } text)
        {
            if (shape.Choices.Contains(text)) return JsonValue.Create(text);
            var near = findings.Nearest(text, shape.Choices);
            return Wrong(pointer, value, "an allowed value",
                near is null ? $"use one of {words}" : $"use `\"{near}\"` (allowed values: {words})");
        }

        return Wrong(pointer, value, "an allowed value", $"use one of {words}");
    }

    private JsonValue? Flag(string pointer, JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.True => JsonValue.Create(true),
        JsonValueKind.False => JsonValue.Create(false),
        _ => Wrong(pointer, value, "a boolean", "use `true` or `false`, without quotes"),
    };

    private JsonValue? Number(string pointer, JsonElement value, NumberShape shape)
    {
        var advice = $"use an integer from {shape.Min} to {shape.Max}, without quotes";
        return value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number)
            && number >= shape.Min && number <= shape.Max
            ? JsonValue.Create(number) : Wrong(pointer, value, "an integer in the allowed range", advice);
    }

    private JsonValue? ScoreOf(string pointer, JsonElement value, ScoreShape shape)
    {
        var min = shape.CanBeNegative ? -(Score.Infinity - 1) : 0;
        if (value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out var number) && number >= min
            && number < Score.Infinity)
            return JsonValue.Create(number);
        if (value.ValueKind == JsonValueKind.String && JsonTexts.Text(value) is { } text
            && (text == ScoreText.Infinity || (shape.CanBeNegative && text == ScoreText.MinusInfinity)))
            return JsonValue.Create(text);
        var infinite = shape.CanBeNegative ? "`\"INFINITY\"` or `\"-INFINITY\"`" : "`\"INFINITY\"`";
        return Wrong(pointer, value, "a valid score",
            $"use an integer from {min} to {Score.Infinity - 1}, or {infinite}");
    }

    private JsonValue? Duration(string pointer, JsonElement value, DurationShape shape)
    {
        if (value.ValueKind == JsonValueKind.String && JsonTexts.Text(value) is { } text
            && DurationText.TryParse(text) is { } time)
        {
            if (time >= shape.Min && time <= shape.Max) return JsonValue.Create(text);
            return Wrong(pointer, value, "in the allowed range",
                $"use a duration from {shape.Range}");
        }

        return Wrong(pointer, value, "a duration",
            value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out var number) && number >= 0
                ? $"add a unit and quote the value: `\"{number}s\"` or `\"{number}ms\"`"
                : value.ValueKind == JsonValueKind.String
                    ? "use an integer with the unit `ms`, `s`, `min` or `h`, for example `30s` or `5min`"
                    : "use a quoted integer with the unit `ms`, `s`, `min` or `h`, for example `\"30s\"`");
    }

    private JsonValue? Moment(string pointer, JsonElement value)
    {
        // Without a UTC offset, each node would use its own time zone.
        if (value.ValueKind == JsonValueKind.String && JsonTexts.Text(value) is { } text && text.Length > 6
            && (text[^1] == 'Z' || text[^6] is '+' or '-') && text.Contains('T', StringComparison.Ordinal)
            && value.TryGetDateTimeOffset(out _))
            return JsonValue.Create(text);
        return Wrong(pointer, value, "a timestamp with a UTC offset",
            "use ISO 8601, for example `\"2026-03-01T08:00:00Z\"` or `\"2026-03-01T08:00:00+01:00\"`");
    }

    private JsonValue? Wrong(string pointer, JsonElement value, string expected, string advice)
    {
        var isHidden = Hides(pointer) || (value.ValueKind == JsonValueKind.String
            && ServiceFields.HasQuery(pointer.Split('/')[^1], JsonTexts.Text(value) ?? ""));
        findings.Error(pointer, $"{(isHidden ? "the value" : Shown(value))} is not {expected}", advice);
        return null;
    }

    private bool Hides(string pointer) => IsSecret(pointer)
        || pointer.Split('/').Any(static name => FreeForm.Contains(name) || SecretParameters.IsSecret(name));

    private static string Shown(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => "an object",
        JsonValueKind.Array => "a list",
        JsonValueKind.String =>
            JsonTexts.Text(value) is { } text ? $"\"{Printable(text)}\"" : "a string with invalid escape sequences",
        JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False or JsonValueKind.Null
            or JsonValueKind.Undefined => Printable(value.GetRawText()),
    };

    private string UnknownFieldAdvice(string name, ObjectShape shape) =>
        findings.Nearest(name, shape.Members.Select(member => member.Name)) is { } near
            ? $"rename it to `\"{near}\"`, or remove it" : $"remove it (allowed fields: {Listed(shape)})";

    private static string Listed(ObjectShape shape) => string.Join(", ", shape.Members.Select(member => member.Name));
}

/// <summary>Reads JSON strings that may contain unpaired surrogate escapes, and returns null for those.</summary>
internal static class JsonTexts
{
    public static string? Text(JsonElement value)
    {
        try
        {
            return value.GetString();
        }
        catch (InvalidOperationException)
        {
            // An unpaired surrogate escape can be detected only by decoding it.
            return null;
        }
    }

    public static string? Name(JsonProperty member)
    {
        try
        {
            return member.Name;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
