using System.Buffers;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Contracts;

namespace Ha.Agent.Linux.Hosting;

/// <summary>Converts control protocol objects to and from newline-terminated lines.</summary>
internal static class ControlLine
{
    public static byte[] Of(ControlPush push) => Of(push, HaJson.Default.ControlPush);

    public static byte[] Of(ControlReply reply) => Of(reply, HaJson.Default.ControlReply);

    public static byte[] Of(ControlRequest request) => Of(request, HaJson.Default.ControlRequest);

    public static void Write(ControlReply reply, IBufferWriter<byte> line) =>
        Write(reply, HaJson.Default.ControlReply, line);

    /// <param name="line">The line without its line end.</param>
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
        using var line = new PooledBuffer();
        Write(value, type, line);
        return line.Written.ToArray();
    }

    private static void Write<T>(T value, JsonTypeInfo<T> type, IBufferWriter<byte> line)
    {
        using (var writer = new Utf8JsonWriter(line)) JsonSerializer.Serialize(writer, value, type);
        line.Write("\n"u8);
    }
}
