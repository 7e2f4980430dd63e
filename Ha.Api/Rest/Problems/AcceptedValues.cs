using System.Text.RegularExpressions;
using Ha.Core.Contracts;

namespace Ha.Api.Rest.Problems;

/// <summary>Describes the values that a field accepts, because the serializer only names the C# type.</summary>
internal static partial class AcceptedValues
{
    private static readonly Dictionary<string, Type> Contracts = typeof(NodeMode).Assembly.GetExportedTypes()
        .ToDictionary(type => type.FullName!, StringComparer.Ordinal);

    /// <param name="error">"… could not be converted to TYPE. Path: …".</param>
    public static string Of(JsonException error)
    {
        var name = TypeName().Match(error.Message).Groups["type"].Value.TrimEnd('.');
        var type = Contracts.GetValueOrDefault(name) ?? Type.GetType(name);
        // For a constructor parameter, the serializer names the record instead of the field's type.
        if (type is { IsEnum: false } && error.Path?.Split('.')[^1] is { } field)
        {
            type = type.GetProperties()
                .FirstOrDefault(info =>
                    string.Equals(info.Name, field, StringComparison.OrdinalIgnoreCase))?.PropertyType
                ?? type;
        }

        type = type is null ? null : Nullable.GetUnderlyingType(type) ?? type;
        if (type is { IsEnum: true })
            return $"One of: {string.Join(", ", Enum.GetNames(type).Select(JsonNamingPolicy.CamelCase.ConvertName))}.";
        return type?.FullName switch
        {
            "System.Boolean" => "Must be true or false.",
            "System.Int32" or "System.Int64" or "System.UInt32" => "Must be an integer.",
            "System.String" => "Must be a string.",
            "System.Byte" or "System.Byte[]" => "Must be a base64 string.",
            "System.DateTimeOffset" => "Must be an RFC 3339 time, for example 2026-11-22T03:00:00Z.",
            _ => error.Message.Contains("Immutable", StringComparison.Ordinal)
                ? "Must be an array." : "Invalid value for this field.",
        };
    }

    // Also within Nullable`1[…] and lists.
    [GeneratedRegex(@"converted to (?:[\w.`]+\[)*(?<type>[\w.]+)", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex TypeName();
}
