using Ha.Core.Compatibility.Pacemaker;
using Ha.Core.Compatibility.Pacemaker.Import;
using Ha.Tests;

namespace Ha.Core.Tests.Cib;

/// <summary>Whatever a CIB holds, it is read with findings: never an exception.</summary>
[Trait("Category", Rounds.Category)]
public class CibFuzzTests
{
    [Fact]
    public void MutatedCibs_AreReadOrRejected()
    {
        var random = new Random(Rounds.Seed(20261220));
        var read = 0;
        var rounds = Rounds.Of(1500);
        for (var round = 0; round < rounds; round++)
        {
            var text = Mutation.Of(CibImportTests.Cib, random);

            var reading = CibReader.Read(text, DateTimeOffset.UnixEpoch);
            Assert.True(reading.Model is not null || !reading.Findings.IsEmpty, $"round {round}");
            Assert.NotNull(CibImport.Import(text));
            read += reading.Model is null ? 0 : 1;
        }

        Assert.InRange(read, rounds / 30, rounds - 1);
    }
}
