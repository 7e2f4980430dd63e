namespace Ha.Core.Configuration.Reading;

/// <summary>Value shapes that several objects of the cluster configuration share.</summary>
internal static class CommonShapes
{
    public static readonly FlagShape Flag = new();
    public static readonly ScoreShape SignedScore = new(CanBeNegative: true);
    public static readonly MapShape Parameters = new(Texts.ParameterName, Texts.Value, 0, 200);

    public static DurationShape Between(TimeSpan min, TimeSpan max) => new(min, max);
}
