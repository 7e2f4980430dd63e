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
    public MemberShape? Find(string name) => Members.FirstOrDefault(member => member.Name == name);
}

/// <param name="Meaning">
/// Its description, without a final period. That of a required field is one phrase, because findings quote it.
/// </param>
/// <param name="Default">The default in Markdown; null if there is none.</param>
internal sealed record MemberShape(
    string Name, Shape Value, string Meaning, string? Default = null, bool Required = false)
{
    /// <summary>For a service's field that holds values: whether any user may read them. Only texts can be secret.
    /// </summary>
    public bool IsPublic { get; init; }
}

/// <summary>A lazy reference to an object that contains itself, as rules do.</summary>
internal sealed record ReferenceShape(string Name, Func<ObjectShape> Find) : Shape;

internal sealed record ListShape(Shape Item, int Min, int Max) : Shape;

/// <summary>A map of strings.</summary>
internal sealed record MapShape(TextShape Key, TextShape Value, int Min, int Max) : Shape;

/// <param name="What">The phrase that follows "is not" in a finding: <c>a valid ID</c>.</param>
/// <param name="Advice">The fix that a finding suggests.</param>
/// <param name="Pattern">Regular expression that matches what is allowed, in the subset that ECMA 262 shares.</param>
/// <param name="IsGood">Whether a string is allowed, ignoring its length: exactly what the pattern matches.</param>
internal sealed record TextShape(string What, string Advice, string Pattern, int MaxLength, Func<string, bool> IsGood)
    : Shape;

/// <summary>One of a fixed set of strings.</summary>
internal sealed record EnumShape(ImmutableArray<string> Choices) : Shape
{
    /// <summary>The members of an enum, in camel case.</summary>
    public static EnumShape Of<TEnum>() where TEnum : struct, Enum =>
        new([.. Enum.GetNames<TEnum>().Select(System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName)]);
}

internal sealed record FlagShape : Shape;

internal sealed record NumberShape(long Min, long Max) : Shape;

/// <summary>An integer from -999,999 to 999,999, or a signed INFINITY.</summary>
internal sealed record ScoreShape(bool CanBeNegative) : Shape;

internal sealed record DurationShape(TimeSpan Min, TimeSpan Max) : Shape
{
    /// <summary>The bounds as text: <c>1s to 1h</c>.</summary>
    public string Range => $"{DurationText.Show(Min)} to {DurationText.Show(Max)}";
}

/// <summary>A timestamp in ISO 8601 with a UTC offset.</summary>
internal sealed record TimestampShape : Shape;
