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

    private static readonly int Times = Math.Max(1, int.Parse(
        Environment.GetEnvironmentVariable("HA_PROPERTY_TIMES") ?? "1",
        NumberStyles.None, CultureInfo.InvariantCulture));

    /// <summary>So many times the usual number.</summary>
    public static int Of(int usual) => checked(usual * Times);
}
