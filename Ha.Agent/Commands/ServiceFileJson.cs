using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Commands;

/// <summary>A service as the JSON that users edit. A mistyped field is an error, so no setting is dropped.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow, RespectNullableAnnotations = true,
    GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(ServiceDefinition))]
internal sealed partial class ServiceFileJson : JsonSerializerContext
{
    /// <summary>Reads the definition of a service from a file, which may omit the id.</summary>
    public static ServiceDefinition Read(string file, string id)
    {
        var whole = Parse(file);
        // With --json, 'service show' prints the state around the definition.
        var fields = whole["service"] as JsonObject ?? whole;
        fields["id"] ??= id;
        try
        {
            var service = fields.Deserialize(Default.ServiceDefinition)!;
            return service.Id == id ? service
                : throw Invalid($"{file} defines the service {service.Id}, not {id}; correct or remove its id");
        }
        catch (JsonException e)
        {
            throw Invalid($"{file}: {e.Path?.TrimStart('$', '.')} is not a field of a service, or its value is invalid "
                + "or incomplete; see /usr/share/doc/ha-appliance/operating/services.md");
        }
    }

    /// <summary>The definition, indented and without empty lists.</summary>
    public static string Write(ServiceDefinition service)
    {
        var fields = JsonSerializer.SerializeToNode(service, HaJson.Default.ServiceDefinition)!.AsObject();
        RemoveEmptyLists(fields);
        using var buffer = new MemoryStream();
        var layout = new JsonWriterOptions { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
        using (var writer = new Utf8JsonWriter(buffer, layout)) fields.WriteTo(writer);
        return Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    private static void RemoveEmptyLists(JsonNode? node)
    {
        foreach (var item in node as JsonArray ?? []) RemoveEmptyLists(item);
        if (node is not JsonObject fields) return;
        foreach (var (name, value) in fields.ToList())
        {
            if (value is JsonArray { Count: 0 }) fields.Remove(name);
            else RemoveEmptyLists(value);
        }
    }

    private static JsonObject Parse(string file)
    {
        try
        {
            var text = UserText.Decode(CommandInput.Read(file))
                ?? throw CommandInput.NotText(file, ExitCode.Configuration);
            return JsonNode.Parse(text, null, new() { AllowDuplicateProperties = false })
                as JsonObject ?? throw Invalid($"{file} is not a JSON object; 'ha-agent service show' prints one");
        }
        catch (JsonException e)
        {
            throw Invalid(e.LineNumber is { } line
                ? $"{file}:{line + 1}: invalid JSON at column {e.BytePositionInLine + 1}" : $"{file}: {e.Message}");
        }
    }

    private static CommandException Invalid(string message) => new(message, ExitCode.Configuration);
}
