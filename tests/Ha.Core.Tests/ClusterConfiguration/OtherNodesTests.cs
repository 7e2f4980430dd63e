using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>Nodes were taken out of ha.cf, and the document still says what was right before.</summary>
public sealed class OtherNodesTests
{
    private static readonly ClusterFacts Left = new(["s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2));

    [Fact]
    public void DocumentThatHeldBefore_IsReadWithWarnings_AndWhatNamesTheNodeDoesNothing()
    {
        var text = ConfigurationText.Write(new ScenarioCluster().Imported());
        var reading = ConfigurationReader.Read(text, Left with { HeldBefore = true });

        Assert.NotNull(reading.Active);
        Assert.All(reading.Findings, finding => Assert.Equal(FindingSeverity.Warning, finding.Severity));
        // The list of nodes, and the group that preferred it.
        Assert.Equal(["/nodes/0/name", "/locations/0/node"], reading.Findings.Select(finding => finding.Pointer));
        Assert.Equal(["s2"], reading.Active!.Model.Nodes.Select(node => node.Name));
        Assert.Null(ConfigurationReader.Read(text, Left).Document);
    }
}
