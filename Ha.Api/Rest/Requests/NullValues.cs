using System.Collections;
using Ha.Core.Contracts;

namespace Ha.Api.Rest.Requests;

/// <summary>Finds the nulls that the serializer accepts although the contract forbids them.</summary>
internal static class NullValues
{
    /// <summary>One error for each required field and each list item that is null.</summary>
    public static IEnumerable<ProblemError> In(object? value, string pointer = "") => value switch
    {
        null => [new(pointer, "Must not be null.")],
        string or byte[] => [],
        IEnumerable items => items.Cast<object?>().SelectMany((item, index) => In(item, $"{pointer}/{index}")),
        _ => (HaJson.Default.GetTypeInfo(value.GetType())?.Properties ?? []).SelectMany(property =>
            property.Get?.Invoke(value) is var member && (member is not null || property.IsRequired)
                ? In(member, $"{pointer}/{property.Name}") : []),
    };
}
