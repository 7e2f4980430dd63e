using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;

namespace Ha.Agent.Node.State;

/// <summary>One version of the cluster configuration as its file in <c>cluster-history</c> holds it.</summary>
internal sealed record StoredConfiguration
{
    public required string Actor { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string Reason { get; init; }

    /// <summary>Versions before it that are not kept here.</summary>
    public ImmutableArray<ConfigurationAncestor> Ancestors { get; init => field = value.IsDefault ? [] : value; } = [];

    public required JsonElement Document { get; init; }

    public static byte[] Write(ConfigurationRecord record)
    {
        using var document = JsonDocument.Parse(ConfigurationText.Write(record.Document));
        return JsonSerializer.SerializeToUtf8Bytes(
            new StoredConfiguration
            {
                Actor = record.Actor, At = record.At, Reason = record.Reason, Ancestors = record.Ancestors,
                Document = document.RootElement,
            },
            StoredJson.Default.StoredConfiguration);
    }

    /// <summary>Reads a file; null when it is damaged.</summary>
    public static (StoredConfiguration Stored, ConfigurationDocument Document)? Read(byte[] content)
    {
        try
        {
            var stored = JsonSerializer.Deserialize(content, StoredJson.Default.StoredConfiguration);
            if (stored is null) return null;
            return (stored, ConfigurationText.Read(JsonSerializer.SerializeToUtf8Bytes(
                stored.Document, StoredJson.Default.JsonElement)));
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, WriteIndented = true)]
[JsonSerializable(typeof(StoredConfiguration))]
[JsonSerializable(typeof(JsonElement))]
internal sealed partial class StoredJson : JsonSerializerContext;
