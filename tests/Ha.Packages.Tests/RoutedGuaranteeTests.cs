using Ha.Lab.Troubles;

namespace Ha.Packages.Tests;

/// <summary>Fixed plans of <c>./test.sh faults --guarantees bgp,cloud</c>.</summary>
public sealed class RoutedGuaranteeTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("Bgp", "AllBlocked", true, 4.5)]
    [InlineData("Bgp", "Isolated", true, 0.9)]
    [InlineData("Bgp", "Hung", true, 1.15)]
    [InlineData("Cloud", "Hung", true, 7)]
    [InlineData("Cloud", "Isolated", false, 7)]
    public void Fault_KeepsEveryGuarantee(string cluster, string fault, bool strikesActive, double seconds)
    {
        using var pauses = new MachinePauses();
        var plan = new GuaranteePlan(Enum.Parse<ClusterShape>(cluster), ServiceShape.Database, ClusterHistory.Boot,
            Enum.Parse<Disturbance>(fault), strikesActive, seconds);

        Assert.Empty(new GuaranteeRing(pauses, output.WriteLine).Evaluate(plan, $"{cluster}/{fault}"));
    }
}
