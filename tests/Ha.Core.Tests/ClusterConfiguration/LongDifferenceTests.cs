using System.Collections.Immutable;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class LongDifferenceTests
{
    [Fact]
    public void NewListThatIsTooLongForOneValue_IsShownItemByItem()
    {
        var none = ImmutableSortedDictionary<string, string>.Empty;
        var before = new ConfigurationDocument { Fencing = new() };
        var devices = Enumerable.Range(1, 5).Select(number => new ConfiguredDevice
        {
            Id = $"bmc-s{number}", Agent = "fence_ipmilan", Plugs = none.Add($"s{number}", ""),
            Parameters = none.Add("ip", $"bmc-s{number}.example.com").Add("password", "private"),
        });

        var changes = ConfigurationDiff.Between(before, before with { Fencing = new() { Devices = [.. devices] } });

        Assert.Equal(Enumerable.Range(0, 5).Select(static index => $"/fencing/devices/{index}"),
            changes.Select(static change => change.Pointer));
        Assert.All(changes, static change => Assert.DoesNotContain("private", change.New, StringComparison.Ordinal));
    }
}
