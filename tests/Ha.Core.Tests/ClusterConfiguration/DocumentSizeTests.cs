using System.Text;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>Documents that hold too much: refused at a stated limit, before anything is made of them.</summary>
public class DocumentSizeTests
{
    [Theory]
    [InlineData(1, 250_000)]
    [InlineData(1_900, 100)]
    [InlineData(4_000, 30)]
    public void TooManyValues_AreRejectedWithoutAllocatingThem(int resources, int parameters)
    {
        var text = Encoding.UTF8.GetBytes(Text(resources, parameters));
        var before = GC.GetAllocatedBytesForCurrentThread();

        var reading = ConfigurationReader.Read(text, Documents.Facts);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
        var finding = Assert.Single(reading.Findings);
        Assert.Equal((FindingSeverity.Error, ""), (finding.Severity, finding.Pointer));
        Assert.Contains($"{DocumentSize.MaxValues}", finding.Problem, StringComparison.Ordinal);
        Assert.Contains("2000 resources", finding.Advice, StringComparison.Ordinal);
    }

    [Fact]
    public void Limits_AreThoseOfTheManual() => Assert.Contains(
        $"| {ConfigurationReader.MaxBytes >> 20} MiB, {DocumentSize.MaxValues} values, "
            + $"{DocumentShapes.MaxResources} resources |",
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "docs/reference/limits.md")),
        StringComparison.Ordinal);

    [Fact]
    public void TooManyParametersOfOneResource_AreCountedButNotValidated()
    {
        var reading = Documents.Read(Text(1, 90_000));

        Assert.Contains(reading.Findings, static finding => finding.Pointer == "/resources/0/parameters"
            && finding.Problem.Contains("90000", StringComparison.Ordinal)
            && finding.Advice.Contains("200", StringComparison.Ordinal));
        Assert.InRange(reading.Findings.Length, 1, 2);
    }

    [Fact]
    public void ManyUnknownIds_GetSuggestionsOnlyForTheFirst()
    {
        var resources = string.Join(',', Enumerable.Range(0, 2000).Select(static i =>
            $"{{\"id\":\"{Long(i)}\",\"type\":\"systemd:a\"}}"));
        var orders = string.Join(',', Enumerable.Range(0, 2000).Select(static i =>
            $"{{\"id\":\"o{i}\",\"first\":\"{Long(i)}x\",\"then\":\"{Long(i + 1)}y\"}}"));

        var findings = Documents.Read($"{{\"resources\":[{resources}],\"orders\":[{orders}]}}").Findings;

        Assert.Equal(DocumentFindings.Limit + 1, findings.Length);
        Assert.Contains($"`\"{Long(0)[..20]}", findings[0].Advice, StringComparison.Ordinal);
        Assert.DoesNotContain("`", findings[^2].Advice, StringComparison.Ordinal);
    }

    // As long as names that are compared may be.
    private static string Long(int number) => $"{number:D4}{new string('a', 58)}";

    private static string Text(int resources, int parameters)
    {
        var members = string.Join(',', Enumerable.Range(0, parameters).Select(static i => $"\"p{i}\":\"\""));
        return "{\"resources\":[" + string.Join(',', Enumerable.Range(0, resources).Select(i =>
            $"{{\"id\":\"r{i}\",\"type\":\"builtin:vip\",\"parameters\":{{{members}}}}}")) + "]}";
    }
}
