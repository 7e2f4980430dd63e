using Ha.Simulation.Faults;

namespace Ha.Simulation.Tests;

/// <summary>
/// Plans with which the product violates a rule today. Once one passes, move it from
/// <c>KnownFaults</c> to <c>Regressions</c>.
/// </summary>
[Trait(Category.Name, Category.Ci)]
public sealed class KnownFaultTests
{
    public static TheoryData<string> KnownFaults => new(
        Directory.GetFiles(Folder, "*.json").Select(static path => Path.GetFileNameWithoutExtension(path)).Order());

    private static string Folder => Path.Combine(AppContext.BaseDirectory, "KnownFaults");

    [Theory]
    [MemberData(nameof(KnownFaults))]
    public void KnownFault_StillViolatesItsRule(string name)
    {
        var file = PlanFile.Read(Path.Combine(Folder, name + ".json"));

        Assert.NotNull(file.Rule);
        Assert.Equal(file.Rule, file.Run().Violation?.Rule);
    }
}
