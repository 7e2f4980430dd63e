using System.Text;
using Ha.Core.Configuration.Reading;
using Ha.Core.Primitives;
using Ha.Tests;

namespace Ha.Core.Tests.ClusterConfiguration;

/// <summary>Whatever a document holds, it is read or refused with findings: never an exception.</summary>
[Trait("Category", Rounds.Category)]
public class DocumentFuzzTests
{
    [Fact]
    public void MutatedDocuments_AreReadOrRefusedWithAReason()
    {
        var random = new Random(Rounds.Seed(20261220));
        var refused = 0;
        var rounds = Rounds.Of(1500);
        for (var round = 0; round < rounds; round++)
        {
            var text = Encoding.UTF8.GetBytes(Mutation.Of(Documents.Full, random));
            var reading = ConfigurationReader.Read(text, Documents.Facts);

            var isWrong = reading.Findings.Any(static one => one.Severity == FindingSeverity.Error);
            Assert.True(isWrong == reading.Document is null && isWrong == reading.Active is null, $"round {round}");
            Assert.DoesNotContain(reading.Findings, static one => one.ToString().Any(char.IsControl));
            refused += isWrong ? 1 : 0;
        }

        Assert.InRange(refused, rounds / 3, rounds - 1);
    }

    [Fact]
    public void MemoryForADocument_GrowsNoFasterThanIt()
    {
        static Action Reading(int resources)
        {
            var all = Enumerable.Range(0, resources)
                .Select(static i => $"{{\"id\":\"r{i}\",\"type\":\"ocf:test:a\",\"parameters\":{{\"a\":\"{i}\"}}}}");
            var text = Encoding.UTF8.GetBytes("{\"resources\":[" + string.Join(',', all) + "]}");
            return () => Assert.NotNull(ConfigurationReader.Read(text, Documents.Facts).Active);
        }

        Assert.InRange(Mutation.Allocated(Reading(2000)), 0, 12 * Mutation.Allocated(Reading(200)));
    }
}
