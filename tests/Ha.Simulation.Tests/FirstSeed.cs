using System.Globalization;

namespace Ha.Simulation.Tests;

/// <summary>The extended tests begin at <c>HA_PROPERTY_FROM</c>, so that each release tries other seeds.</summary>
internal static class FirstSeed
{
    public static ulong Or(ulong usual) => Environment.GetEnvironmentVariable("HA_PROPERTY_FROM") is { } text
        ? ulong.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture) : usual;
}
