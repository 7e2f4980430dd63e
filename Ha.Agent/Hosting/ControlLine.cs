using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Agent.Hosting;

/// <summary>Objects of the control protocol as lines.</summary>
internal static class ControlLine
{
    /// <summary>The line of a push, with its line end.</summary>
    public static byte[] Of(ControlPush push) => Of(push, HaJson.Default.ControlPush);

    /// <summary>The line of a reply, with its line end.</summary>
    public static byte[] Of(ControlReply reply) => Of(reply, HaJson.Default.ControlReply);

    /// <summary>The line of a request, with its line end.</summary>
    public static byte[] Of(ControlRequest request) => Of(request, HaJson.Default.ControlRequest);

    /// <summary>Reads a request; null when it is none.</summary>
    /// <param name="line">The line without its line end.</param>
    /// <param name="error">Why it is none.</param>
    public static ControlRequest? Read(ReadOnlyMemory<byte> line, out string error)
    {
        try
        {
            error = "the request is null; send an object with id and method";
            return JsonSerializer.Deserialize(line.Span, HaJson.Default.ControlRequest);
        }
        catch (JsonException e)
        {
            error = $"not a control request: {e.Message}";
            return null;
        }
    }

    private static byte[] Of<T>(T value, JsonTypeInfo<T> type)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(value, type);
        Array.Resize(ref json, json.Length + 1);
        json[^1] = (byte)'\n';
        return json;
    }
}
