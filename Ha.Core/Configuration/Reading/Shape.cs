namespace Ha.Core.Configuration.Reading;

/// <summary>
/// The allowed form of a configuration value. The reader, the JSON Schema and the reference page all use it, so they
/// cannot disagree.
/// </summary>
internal abstract record Shape;

/// <summary>An object with known fields.</summary>
/// <param name="Name">Its name in the schema.</param>
/// <param name="Meaning">Its description, without a final period.</param>
/// <param name="Members">The fields in the order in which they are written.</param>
internal sealed record ObjectShape(string Name, string Meaning, ImmutableArray<MemberShape> Members) : Shape
{
    /// <summary>Finds a field; null if there is none of that name.</summary>
    public MemberShape? Find(string name) => Members.FirstOrDefault(member => member.Name == name);
}

/// <summary>A field of an object.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Value">The shape of its value.</param>
/// <param name="Meaning">
/// Its description, without a final period. That of a required field is one phrase, because findings quote it.
/// </param>
/// <param name="Default">What applies if the field is omitted, in Markdown; null if nothing does.</param>
/// <param name="Required">Whether it must be present.</param>
internal sealed record MemberShape(
    string Name, Shape Value, string Meaning, string? Default = null, bool Required = false);

/// <summary>A lazy reference to an object that contains itself, as rules do.</summary>
/// <param name="Name">Name of the object.</param>
/// <param name="Find">Resolves the reference.</param>
internal sealed record ReferenceShape(string Name, Func<ObjectShape> Find) : Shape;

/// <summary>A list.</summary>
/// <param name="Item">The shape of its items.</param>
/// <param name="Min">Minimum number of items.</param>
/// <param name="Max">Maximum number of items.</param>
internal sealed record ListShape(Shape Item, int Min, int Max) : Shape;

/// <summary>A map of strings.</summary>
/// <param name="Key">The shape of its keys.</param>
/// <param name="Value">The shape of its values.</param>
/// <param name="Min">Minimum number of entries.</param>
/// <param name="Max">Maximum number of entries.</param>
internal sealed record NamesShape(TextShape Key, TextShape Value, int Min, int Max) : Shape;

/// <summary>A string.</summary>
/// <param name="What">The phrase that follows "is not" in a finding: <c>a valid ID</c>.</param>
/// <param name="Advice">The fix that a finding suggests.</param>
/// <param name="Pattern">Regular expression that matches what is allowed, in the subset that ECMA 262 shares.</param>
/// <param name="MaxLength">Maximum number of characters.</param>
/// <param name="IsGood">Whether a string is allowed, ignoring its length: exactly what the pattern matches.</param>
internal sealed record TextShape(string What, string Advice, string Pattern, int MaxLength, Func<string, bool> IsGood)
    : Shape;

/// <summary>One of a fixed set of strings.</summary>
/// <param name="Words">The allowed values.</param>
internal sealed record WordShape(ImmutableArray<string> Words) : Shape
{
    /// <summary>The members of an enum, in camel case.</summary>
    public static WordShape Of<TEnum>() where TEnum : struct, Enum =>
        new([.. Enum.GetNames<TEnum>().Select(System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName)]);
}

/// <summary>A boolean.</summary>
internal sealed record FlagShape : Shape;

/// <summary>An integer.</summary>
/// <param name="Min">Minimum value.</param>
/// <param name="Max">Maximum value.</param>
internal sealed record NumberShape(long Min, long Max) : Shape;

/// <summary>An integer from -999,999 to 999,999, or a signed INFINITY.</summary>
/// <param name="CanBeNegative">Whether it may be less than 0.</param>
internal sealed record ScoreShape(bool CanBeNegative) : Shape;

/// <summary>A duration.</summary>
/// <param name="Min">Minimum value.</param>
/// <param name="Max">Maximum value.</param>
internal sealed record DurationShape(TimeSpan Min, TimeSpan Max) : Shape
{
    /// <summary>The bounds as text: <c>1s to 1h</c>.</summary>
    public string Range => $"{DurationText.Show(Min)} to {DurationText.Show(Max)}";
}

/// <summary>A timestamp in ISO 8601 with a UTC offset.</summary>
internal sealed record MomentShape : Shape;
