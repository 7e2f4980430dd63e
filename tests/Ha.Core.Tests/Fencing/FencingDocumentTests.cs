using System.Text;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Tests.Fencing;

/// <summary>The examples in the fencing pages of the manual are accepted.</summary>
public sealed class FencingDocumentTests
{
    [Fact]
    public void EveryExample_IsAValidConfiguration_WithoutAWarning()
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/concepts/fencing.md"))
            + File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/fencing-reference.md"));
        var examples = text.Split("```json\n").Skip(1).Select(static part => part.Split("```")[0]).ToList();

        Assert.Equal(3, examples.Count);
        foreach (var example in examples)
        {
            var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes(example),
                new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2)));
            Assert.Empty(reading.Findings);
        }
    }
}
