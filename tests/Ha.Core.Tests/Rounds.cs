using System.Globalization;

namespace Ha.Tests;

/// <summary>
/// How often property tests draw their inputs: the same ones in every run. <c>HA_PROPERTY_TIMES</c> is a factor: 1
/// takes two seconds, test.sh lets them run for a minute, and an hour is for whoever asks for it
/// (docs/internals/fault-injection.md).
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
