namespace Ha.Core.Configuration.Reading;

/// <summary>Which fields of a service are secret: all that <see cref="ServiceShapes"/> does not declare public.
/// </summary>
public static class ServiceFields
{
    private static readonly ILookup<string, MemberShape> Values = ServiceShapes.Service.Members.SelectMany(Leaves)
        .ToLookup(static member => member.Name, StringComparer.Ordinal);

    /// <summary>The service's own fields that are secret, or that contain a secret field.</summary>
    public static ImmutableArray<string> WithSecrets { get; } = [.. ServiceShapes.Service.Members
        .Where(static member => Leaves(member).Any(static leaf => !leaf.IsPublic))
        .Select(static member => member.Name)];

    /// <summary>Whether any user may read a field that holds a value or a list of values, at any depth.</summary>
    public static bool IsPublic(string name) =>
        Values.Contains(name) && Values[name].All(static member => member.IsPublic);

    /// <summary>Whether a name is that of a secret field, as opposed to a public one, an object or an index.</summary>
    public static bool IsSecret(string name) => Values.Contains(name) && !IsPublic(name);

    /// <summary>Whether a value is a public URL or path with a query, which can hold a token.</summary>
    public static bool HasQuery(string name, string value) =>
        name is "path" or "checkPath" or "url" or "redirectTo" && value.Contains('?', StringComparison.Ordinal);

    /// <summary>A field's value as any user may read it.</summary>
    public static string Shown(string name, string value) => !IsPublic(name) ? SecretParameters.Hidden
        : HasQuery(name, value) ? $"{value.Split('?')[0]}?{SecretParameters.Hidden}" : value;

    /// <summary>Whether a secret field, or the query of a public one, is a mask.</summary>
    public static bool IsMask(string value) =>
        value == SecretParameters.Hidden || value.EndsWith($"?{SecretParameters.Hidden}", StringComparison.Ordinal);

    private static IEnumerable<MemberShape> Leaves(MemberShape member) =>
        (member.Value is ListShape list ? list.Item : member.Value) is ObjectShape inner
            ? inner.Members.SelectMany(Leaves) : [member];
}
