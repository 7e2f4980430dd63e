namespace Ha.Tests;

/// <summary>Values of the trait that selects the command that runs a test. Without one, the gate runs it.</summary>
internal static class Category
{
    public const string Name = "Category";

    /// <summary>Slow, and the gate covers the feature by another test: <c>./test.sh full</c> runs it.</summary>
    public const string Extended = "Extended";

    /// <summary>The gate runs it although its class or assembly is <see cref="Extended"/>.</summary>
    public const string Smoke = "Smoke";

    /// <summary>CI runs it after the gate, although its class or assembly is <see cref="Extended"/>.</summary>
    public const string Ci = "Ci";

    /// <summary>Prints timings: only <c>./bench.sh components</c> runs it.</summary>
    public const string Benchmark = "Benchmark";
}
