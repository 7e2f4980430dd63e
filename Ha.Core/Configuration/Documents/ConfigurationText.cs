using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.Rules;

namespace Ha.Core.Configuration.Documents;

/// <summary>JSON of the document. <see cref="ConfigurationText"/> writes and reads it.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    Converters = [typeof(DurationConverter), typeof(SortedTextConverter),
        typeof(CamelCaseEnumConverter<NoQuorumPolicy>), typeof(CamelCaseEnumConverter<ResourceTarget>),
        typeof(CamelCaseEnumConverter<LastResort>),
        typeof(CamelCaseEnumConverter<MultipleActivePolicy>), typeof(CamelCaseEnumConverter<ResourceRequirement>),
        typeof(CamelCaseEnumConverter<OperationName>), typeof(CamelCaseEnumConverter<FailurePolicy>),
        typeof(CamelCaseEnumConverter<ResourceDiscovery>), typeof(CamelCaseEnumConverter<Comparison>),
        typeof(CamelCaseEnumConverter<ValueKind>), typeof(CamelCaseEnumConverter<OrderKind>),
        typeof(CamelCaseEnumConverter<OrderedAction>), typeof(CamelCaseEnumConverter<FencingGoal>),
        typeof(CamelCaseEnumConverter<UnprotectedTakeover>), typeof(CamelCaseEnumConverter<CheckKind>),
        typeof(CamelCaseEnumConverter<CheckStart>), typeof(CamelCaseEnumConverter<CheckPlace>),
        typeof(CamelCaseEnumConverter<NodeRole>),
        typeof(CamelCaseEnumConverter<VrrpChecksum>), typeof(CamelCaseEnumConverter<ServerTransition>)])]
[JsonSerializable(typeof(ConfigurationDocument))]
internal sealed partial class ConfigurationJson : JsonSerializerContext;

/// <summary>
/// The canonical JSON of a configuration: camelCase, members in declaration order, keys in code point order, defaults
/// omitted. Equal configurations have equal texts on every node.
/// </summary>
public static class ConfigurationText
{
    private static readonly JsonSerializerOptions Options = new(ConfigurationJson.Default.Options)
    {
        WriteIndented = true,
        NewLine = "\n",
        // Ids from haresources contain slashes and plus signs, and the text is not embedded in HTML.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = ConfigurationJson.Default.WithAddedModifier(LeaveOutEmptyLists),
    };

    internal static JsonTypeInfo<ConfigurationDocument> TypeInfo { get; } = Options.GetTypeInfo<ConfigurationDocument>();

    public static byte[] Write(ConfigurationDocument document) =>
        JsonSerializer.SerializeToUtf8Bytes(document, TypeInfo);

    /// <summary>Changes the version in a text that <see cref="Write"/> made, without serializing it again.</summary>
    public static byte[] WithVersion(ReadOnlySpan<byte> text, ConfigurationVersion version)
    {
        // The version is the first member, so the first closing brace is its end.
        var head = Write(new ConfigurationDocument { Version = version }).AsSpan();
        return [.. head[..head.IndexOf((byte)'}')], .. text[text.IndexOf((byte)'}')..]];
    }

    /// <summary>
    /// Reads the output of <see cref="Write"/>, or throws <c>JsonException</c>. Operator input goes through
    /// <c>ConfigurationReader</c>, which validates it.
    /// </summary>
    public static ConfigurationDocument Read(ReadOnlySpan<byte> text) =>
        JsonSerializer.Deserialize(text, TypeInfo) ?? throw new JsonException("the configuration is null");

    /// <summary>SHA-256 of the text, in lower-case hexadecimal digits.</summary>
    public static string Hash(ConfigurationDocument document) => Hash(Write(document));

    public static string Hash(ReadOnlySpan<byte> text) => Convert.ToHexStringLower(SHA256.HashData(text));

    private static void LeaveOutEmptyLists(JsonTypeInfo type)
    {
        foreach (var property in type.Properties)
        {
            if (property.PropertyType.IsAssignableTo(typeof(System.Collections.ICollection)))
                property.ShouldSerialize = static (_, value) => value is System.Collections.ICollection { Count: > 0 };
        }
    }
}
