using System.Globalization;

namespace Ha.Tests;

/// <summary>
/// The inputs of a property test. They are the same in every run, unless the release run names another first seed in
/// <c>HA_PROPERTY_FROM</c>. <c>HA_PROPERTY_TIMES</c> multiplies their number (docs/internals/fault-injection.md).
/// </summary>
internal static class Rounds
{
    /// <summary>The value of the trait Category of these tests.</summary>
    public const string Category = "Property";

    private static readonly int Times = Math.Max(1, Setting("HA_PROPERTY_TIMES"));

    private static readonly int First = Setting("HA_PROPERTY_FROM");

    /// <summary>So many times the usual number.</summary>
    public static int Of(int usual) => checked(usual * Times);

    /// <summary>That many seeds.</summary>
    public static IEnumerable<int> Seeds(int usual) => Enumerable.Range(First, Of(usual));

    /// <summary>The seed that replaces a usual one in this run.</summary>
    public static int Seed(int usual) => checked(usual + First - 1);

    /// <inheritdoc cref="Seed(int)"/>
    public static ulong LongSeed(ulong usual) => usual + (ulong)First - 1;

    private static int Setting(string name) =>
        int.Parse(Environment.GetEnvironmentVariable(name) ?? "1", NumberStyles.None, CultureInfo.InvariantCulture);
}
