using System.Globalization;

namespace Ha.Tests;

/// <summary>
/// The number of inputs of a property test, which are the same in every run. <c>HA_PROPERTY_TIMES</c> multiplies it:
/// the default of 1 takes two seconds, and the long suites take a minute (docs/internals/fault-injection.md).
/// </summary>
internal static class Rounds
{
    /// <summary>The value of the trait Category of these tests.</summary>
    public const string Category = "Property";

    private static readonly int Times = Math.Max(1, Setting("HA_PROPERTY_TIMES"));

    /// <summary>So many times the usual number.</summary>
    public static int Of(int usual) => checked(usual * Times);

    /// <summary>That many seeds. <c>HA_PROPERTY_FROM</c> names the first, so that each release tries others.</summary>
    public static IEnumerable<int> Seeds(int usual) => Enumerable.Range(Setting("HA_PROPERTY_FROM"), Of(usual));

    private static int Setting(string name) =>
        int.Parse(Environment.GetEnvironmentVariable(name) ?? "1", NumberStyles.None, CultureInfo.InvariantCulture);
}
