using System.Text;
using System.Text.Json;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Policy.Model;
using Ha.Core.Tests.Keepalived;
using Json.Schema;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class ApplianceDocumentTests
{
    private const string Saved = """
        /* Größe
           zwei */ {
          "users": [
            { "name": "anna", "role": "viewer", "password": { "$env": "PASSWORD" }, }, // one
          ],
          "files": [{ "path": "/etc/haproxy/a", "content": { "$file": "a" } }]
        }
        """;

    private static readonly Dictionary<string, byte[]> Values =
        new() { ["PASSWORD"] = [.. "\uFEFF pass word\r\n"u8], ["a"] = [0, 0xFF, 10] };

    private static readonly ConfigurationDocument[] Samples =
    [
        ConfigurationText.Read(Encoding.UTF8.GetBytes(SchemaTests.Services)),
        ConfigurationText.Read(File.ReadAllBytes(Path.Combine(Repository.Root, "packaging/examples/warm.json"))),
    ];

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void FileFromWindows_IsRead_WithExactFilesAndSecretsWithoutTheirLineBreak(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        var file = new ApplianceFile([.. encoding.Preamble, .. encoding.GetBytes(Saved.ReplaceLineEndings("\r\n"))]);
        var schema = Encoding.UTF8.GetString(ApplianceSchema.Write());
        Assert.True(JsonSchema.FromText(schema, new() { SchemaRegistry = new() })
            .Evaluate(JsonElement.Parse(file.Tree.ToJsonString())).IsValid);

        file.Resolve(Values);
        var document = file.Validate()!;

        Assert.Equal(" pass word", document.Users!.Value[0].Password);
        Assert.Equal(Values["a"], Convert.FromBase64String(document.Files!.Value[0].Base64!));
    }

    [Theory]
    [InlineData("],", "]", 6)]
    [InlineData("\"viewer\"", "viewer", 4)]
    [InlineData("\"role\": \"viewer\",", "", 4)]
    [InlineData("\"viewer\"", """{ "$env": "PASSWORD" }""", 4)]
    [InlineData("\"files\"", "\"users\"", 6)]
    [InlineData("\"PASSWORD\"", "\"UNSET\"", 4)]
    [InlineData("anna", "\\ud800", 4)]
    public void Error_NamesItsLine_AndQuotesNoReferencedValue(string good, string bad, int line)
    {
        var file = new ApplianceFile(Encoding.UTF8.GetBytes(Saved.Replace(good, bad, StringComparison.Ordinal)));
        file.Resolve(Values);

        Assert.Null(file.Validate());
        Assert.Equal(line, Assert.Single(file.Errors).Line);
        Assert.DoesNotContain("pass word", file.Errors[0].Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new *** b ***", "new a b c")]
    [InlineData("b *** ***", "b a c")]
    [InlineData("*** edited ***", "a edited c")]
    [InlineData("*** b", "*** b")]
    public void MaskedLines_AreRestored_UnlessThatIsAmbiguous(string given, string expected) =>
        Assert.Equal(expected, string.Join(' ', ServiceMasks.Restore([.. given.Split(' ')], ["a", "b", "c"])));

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void DamagedFile_IsReadOrRejected_AndNeverThrows()
    {
        var random = new Random(Rounds.Seed(74));
        for (var round = 0; round < 2000; round++)
        {
            var bytes = Encoding.UTF8.GetBytes(Saved).ToList();
            var start = random.Next(bytes.Count);
            bytes.RemoveRange(start, random.Next(Math.Min(30, bytes.Count - start)));
            bytes.Insert(start, round % 2 == 0 ? (byte)random.Next(256) : bytes[random.Next(bytes.Count)]);
            var file = new ApplianceFile([.. bytes]);
            file.Resolve(Values);

            Assert.Equal(file.Validate() is not null, file.Errors.IsEmpty);
        }
    }

    [Fact]
    [Trait(Category.Name, Rounds.Category)]
    public void Export_ChangesNothingOnItsCluster_AndMakesAnyOtherEqualOrOnlyLarger()
    {
        var random = new Random(Rounds.Seed(74));
        for (var round = 0; round < 200; round++)
        {
            var (source, target) = (Generate(random), Generate(random));
            var export = Export(source);
            var declared = new DeclaredConfiguration(new ApplianceFile(Encoding.UTF8.GetBytes(export)).Validate()!);
            var (pruned, added) = (declared.MergeInto(target, new(true)), declared.MergeInto(target, new(false)));

            Assert.Equal(ConfigurationText.Hash(source), ConfigurationText.Hash(declared.MergeInto(source, new(true))));
            Assert.Equal((export, target.Fencing?.Witness), (Export(pruned), pruned.Fencing?.Witness));
            Assert.Equal(export != Export(target), DeclaredConfiguration.Compare(target, pruned).Any());
            Assert.Empty(ConfigurationObjects.Of(target).Names.Except(ConfigurationObjects.Of(added).Names));
            Assert.Empty(DeclaredConfiguration.Compare(added, declared.MergeInto(added, new(false))));
        }
    }

    [Fact]
    public void Difference_ShowsOnlyTheValuesThatAreSafe()
    {
        const string Text = """
            { "resources": [{ "id": "a", "type": "exec:/a", "parameters": { "port": "81", "pwd": "kanar1" },
              "arguments": ["kanar1"] }] }
            """;

        var change = Assert.Single(DeclaredConfiguration.Compare(Read(Text), Read(Text.Replace('1', '2'))));

        Assert.Equal(["\"81\"", null, null], change.Fields.Select(static one => one.Old));
        Assert.DoesNotContain("kanar", string.Concat(change.Fields), StringComparison.Ordinal);

        static ConfigurationDocument Read(string text) => ConfigurationText.Read(Encoding.UTF8.GetBytes(text));
    }

    private static string Export(ConfigurationDocument document) =>
        ApplianceText.Write(ApplianceText.ToTree(DeclaredConfiguration.Export(document)));

    private static ConfigurationDocument Generate(Random random) => new ConfigurationObjects(Samples
        .Select(ConfigurationObjects.Of).SelectMany(static all => all.Names, static (all, name) => (name, all[name]))
        .Where(_ => random.Next(4) > 0).OrderBy(_ => random.Next())).ToDocument();
}
