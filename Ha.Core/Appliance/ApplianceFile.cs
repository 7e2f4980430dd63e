using System.Text.Json.Nodes;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Appliance;

/// <summary>A string that a document takes from elsewhere: <c>{"$file": NAME}</c> or <c>{"$env": NAME}</c>.</summary>
public sealed record ValueReference(string Pointer, bool IsFile, string Name)
{
    public const string FileKey = "$file", VariableKey = "$env";
}

/// <summary>An appliance document as a person has saved it, with the line of each value.</summary>
public sealed class ApplianceFile
{
    /// <summary>With its referenced values. It must fit a line of the control protocol.</summary>
    public const int MaxBytes = 5 << 20;

    private const int MaxValues = 2 * DocumentSize.MaxValues;

    private readonly Dictionary<string, int> lines = [];
    private readonly List<(ValueReference Reference, JsonObject Node)> references = [];
    private readonly DocumentFindings findings = new();
    private int line = 1, counted;

    /// <summary>Parses JSON with comments and trailing commas. Never throws.</summary>
    public ApplianceFile(ReadOnlySpan<byte> file)
    {
        if (UserText.Decode(file) is not { } decoded)
        {
            lines[""] = line;
            findings.Error("", $"the file {UserText.Problem}", UserText.Advice);
            return;
        }

        var text = Encoding.UTF8.GetBytes(decoded);
        var reader = new Utf8JsonReader(text, new JsonReaderOptions
        {
            CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true,
            MaxDepth = ConfigurationReader.MaxDepth,
        });
        try
        {
            reader.Read();
            if (Read(ref reader, text, "") is JsonObject sections && !reader.Read()) Tree = sections;
            else findings.Error("", "the document is not an object", "start from the output of `ha-agent export`");
        }
        catch (JsonException error)
        {
            lines[""] = (int)(error.LineNumber ?? 0) + 1;
            // The parser's message may quote the rest of the file, including secrets.
            findings.Error("", $"invalid JSON at column {(error.BytePositionInLine ?? 0) + 1}",
                "check the commas, quotes, backslashes and brackets up to there");
        }
        catch (OverflowException)
        {
            findings.Error("", $"the document has more than {MaxValues} values", "apply it in parts");
        }
        catch (InvalidOperationException)
        {
            lines[""] = line;
            findings.Error("", "a \\u escape is half of a surrogate pair", "write the character itself");
        }
    }

    /// <summary>The sections, which the caller may edit before it validates them.</summary>
    public JsonObject Tree { get; } = [];

    public IEnumerable<ValueReference> References => references.Select(static found => found.Reference);

    public ImmutableArray<ProblemError> Errors => Locate(findings.ToImmutable()
        .Select(static finding => new ProblemError(finding.Pointer, $"{finding.Problem}; {finding.Advice}")));

    /// <summary>Replaces the references by their values. A missing one is an error, never an empty secret.</summary>
    public void Resolve(IReadOnlyDictionary<string, byte[]> values)
    {
        if (References.Sum(reference => (long)(values.GetValueOrDefault(reference.Name)?.Length ?? 0)) > MaxBytes)
            findings.Error("", $"the referenced values exceed {MaxBytes >> 20} MiB", "apply the document in parts");
        if (findings.HasErrors) return;

        foreach (var ((pointer, _, name), node) in references)
        {
            if (!values.TryGetValue(name, out var value))
                findings.Error(pointer, $"the request has no value for {name}", "send a form field with that name");
            else if (IsFileContent(pointer))
                SetContent(node.Parent!.AsObject(), value);
            else if (AsText(value) is not { } text)
                findings.Error(pointer, $"{name} {UserText.Problem}", UserText.Advice);
            else if (text.Length == 0)
                findings.Error(pointer, $"{name} is empty", "correct it");
            else
                JsonNodes.Replace(node, text);
        }
    }

    /// <summary>Null if there is an error.</summary>
    public ApplianceDocument? Validate()
    {
        if (findings.HasErrors) return null;

        using var json = JsonDocument.Parse(Tree.ToJsonString());
        var referenced = References.Select(static reference => reference.Pointer).ToHashSet();
        var valid = new StructureCheck(findings) { IsSecret = referenced.Contains }
            .Check("", json.RootElement, ApplianceShapes.Document)!.AsObject();
        if (findings.HasErrors) return null;

        RejectDuplicates("", valid);
        RejectDuplicates("/configuration", valid["configuration"]?.AsObject() ?? []);
        return findings.HasErrors ? null : valid.Deserialize(HaJson.Default.ApplianceDocument);
    }

    /// <summary>Gives each error the line of its value, or else of the nearest value that contains it.</summary>
    public ImmutableArray<ProblemError> Locate(IEnumerable<ProblemError> errors) =>
        [.. errors.Select(error => error with { Line = LineOf(error.Pointer) }).OrderBy(static error => error.Line)];

    /// <summary>Whether a reference at a pointer stands for exact bytes, as opposed to a line of text.</summary>
    internal static bool IsFileContent(string pointer) => pointer.Split('/') is [_, "files", _, "content"];

    private static void SetContent(JsonObject file, byte[] content)
    {
        file.Remove("content");
        file["base64"] = Convert.ToBase64String(content);
    }

    // Editors and `echo` end a file with a line break, which is no part of a password.
    private static string? AsText(byte[] value) => UserText.Decode(value) switch
    {
        [.. var text, '\r', '\n'] => text,
        [.. var text, '\n'] => text,
        var text => text,
    };

    private int? LineOf(string pointer) => lines.TryGetValue(pointer, out var found) ? found
        : pointer.LastIndexOf('/') is > 0 and var end ? LineOf(pointer[..end]) : null;

    private void RejectDuplicates(string parent, JsonObject sections)
    {
        foreach (var (section, value) in sections)
        {
            var seen = new HashSet<string>(section == "users" ? StringComparer.OrdinalIgnoreCase : null);
            foreach (var (index, item) in (value as JsonArray ?? []).Index())
            {
                if (ApplianceText.NameOf(item) is { } name && !seen.Add(name.Trim()))
                    findings.Error($"{parent}/{section}/{index}", $"{name} is defined twice", "remove or rename one");
            }
        }
    }

    private JsonNode? Read(ref Utf8JsonReader reader, ReadOnlySpan<byte> text, string pointer)
    {
        line += text[counted..(counted = (int)reader.TokenStartIndex)].Count((byte)'\n');
        if (pointer.Length > 0) lines[pointer] = line;
        if (lines.Count > MaxValues) throw new OverflowException();
        if (reader.TokenType == JsonTokenType.StartObject) return ReadObject(ref reader, text, pointer);
        if (reader.TokenType == JsonTokenType.String) return reader.GetString();
        if (reader.TokenType != JsonTokenType.StartArray) return JsonNode.Parse(ref reader);

        JsonArray items = [];
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            items.Add(Read(ref reader, text, Pointer.To(pointer, items.Count)));
        return items;
    }

    private JsonObject ReadObject(ref Utf8JsonReader reader, ReadOnlySpan<byte> text, string pointer)
    {
        JsonObject members = [];
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!;
            reader.Read();
            if (!members.TryAdd(name, Read(ref reader, text, Pointer.To(pointer, name))))
                findings.Error(Pointer.To(pointer, name), "the field is repeated", "remove one of the two");
        }

        if (members.Count == 1 && pointer.Length > 0
            && members.GetAt(0) is (ValueReference.FileKey or ValueReference.VariableKey, JsonValue source) only)
            references.Add((new(pointer, only.Key == ValueReference.FileKey, $"{source}"), members));
        return members;
    }
}
