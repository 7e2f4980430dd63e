using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>A document that was made for two nodes holds for three.</summary>
public sealed class ThirdNodeTests
{
    private static readonly ClusterFacts Two = new(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2));

    [Fact]
    public void QuorumIgnoredWithThreeNodes_GivesAWarningWithTheFix()
    {
        var text = ConfigurationText.Write(new ScenarioCluster().Imported());

        Assert.Empty(ConfigurationReader.Read(text, Two).Findings);
        var finding = Assert.Single(ConfigurationReader.Read(text, Two with { Nodes = ["s1", "s2", "s3"] }).Findings);
        Assert.Equal(FindingSeverity.Warning, finding.Severity);
        Assert.Equal("/options/noQuorumPolicy", finding.Pointer);
        Assert.Contains("\"stop\"", finding.Advice, StringComparison.Ordinal);
    }
}
