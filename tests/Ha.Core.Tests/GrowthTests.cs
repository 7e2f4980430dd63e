using System.Text;
using Ha.Core.Compatibility.Pacemaker.Import;
using Ha.Core.Configuration.Reading;
using Ha.Core.Model;
using Ha.Core.Tests.ClusterConfiguration;
using Ha.Core.Tests.HeartbeatFiles;
using Ha.Tests;

namespace Ha.Core.Tests;

/// <summary>
/// Ten times as much to read takes about ten times the memory and the time, also when each line of it is wrong. What
/// would grow with the square takes a hundred times as much.
/// </summary>
[Collection(MeasuredAlone.Name)]
public sealed class GrowthTests
{
    public static TheoryData<string> Inputs => new(Readers.Keys);

    // Each takes a number of things and reads them: the larger number is what is allowed,
    // or ten times what people have.
    private static readonly Dictionary<string, Action<int>> Readers = new()
    {
        ["ha.cf"] = static count =>
            Files(new() { HaCf = new ExampleFiles().HaCf + Lines(count, static i => $"# note {i}") }),
        ["ha.cf of mistakes"] = static count =>
            Files(new() { HaCf = new ExampleFiles().HaCf + Lines(count, static i => $"keepalife{i} 2") }),
        ["authkeys of mistakes"] = static count =>
            Files(new() { AuthKeys = new ExampleFiles().AuthKeys + Lines(count, static i => $"{i} shaa Secret") }),
        ["haresources"] = static count =>
            Files(new() { HaResources = Lines(count, static i => $"s1 10.1.{i / 250}.{1 + (i % 250)}/16") }),
        ["haresources of mistakes"] = static count =>
            Files(new() { HaResources = Lines(count, static i => $"s9 no/script{i}") }),
        ["document"] = static count => Document(count, "systemd:a"),
        ["document of mistakes"] = static count => Document(count, "sistemd:a"),
        ["CIB"] = static count => CibImport.Import("<cib><configuration><crm_config/><nodes/><resources>"
            + Lines(count, static i => $"<primitive id=\"r{i}\" class=\"systemd\" type=\"a\"/>")
            + "</resources><constraints/></configuration></cib>"),
        ["meta-data of an agent"] = static count => AgentMetaDataReader.Read("<resource-agent name=\"a\"><parameters>"
            + Lines(count, static i => $"<parameter name=\"p{i}\"><content type=\"string\"/></parameter>")
            + "</parameters></resource-agent>"),
    };

    [Theory]
    [MemberData(nameof(Inputs))]
    [Trait(Category.Name, Category.Ci)]
    public void TenTimesTheInput_TakesAboutTenTimesTheMemoryAndTheTime(string input)
    {
        var (memory, time) = Growth.Of(Readers[input]);

        Assert.InRange(memory, 0, Growth.MaxMemory);
        Assert.InRange(time, 0, Growth.MaxTime);
    }

    [Fact]
    public void FourThousandResources_AreRefusedAtTheStatedLimit()
    {
        var text = "{\"resources\":[" + string.Join(',', Enumerable.Range(0, 4000)
            .Select(static i => $"{{\"id\":\"r{i}\",\"type\":\"systemd:a\"}}")) + "]}";

        var reading = ConfigurationReader.Read(Encoding.UTF8.GetBytes(text), Documents.Facts);

        Assert.Null(reading.Document);
        Assert.Contains($"at most {DocumentShapes.MaxResources}", reading.Findings[0].ToString(),
            StringComparison.Ordinal);
    }

    private static void Files(ExampleFiles files) => files.Read(out _);

    private static void Document(int resources, string type) => ConfigurationReader.Read(Encoding.UTF8.GetBytes(
        "{\"resources\":[" + string.Join(',', Enumerable.Range(0, resources)
            .Select(i => $"{{\"id\":\"r{i}\",\"type\":\"{type}\"}}")) + "]}"), Documents.Facts);

    private static string Lines(int count, Func<int, string> line) =>
        string.Concat(Enumerable.Range(0, count).Select(i => line(i) + "\n"));
}
