namespace Ha.Tests;

/// <summary>
/// Values of the trait that selects the command that runs a test. Without one, <c>dotnet test</c> runs it, or CI if its
/// project sets <c>NeedsMoreThanSdk</c>.
/// </summary>
internal static class Category
{
    public const string Name = "Category";

    /// <summary>The real cluster of <c>./test.sh</c>, although its assembly is <see cref="Extended"/>.</summary>
    public const string Smoke = "Smoke";

    /// <summary>
    /// Slow, or needs more than the SDK: <c>./test.sh ci</c> runs it, also if its class or assembly is
    /// <see cref="Extended"/>.
    /// </summary>
    public const string Ci = "Ci";

    /// <summary>Slow, and CI covers the feature by another test: <c>./test.sh full</c> runs it.</summary>
    public const string Extended = "Extended";

    /// <summary>Prints timings: only <c>./bench.sh components</c> runs it.</summary>
    public const string Benchmark = "Benchmark";
}
