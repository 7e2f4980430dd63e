using System.Collections.Immutable;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Core.Tests.ClusterConfiguration;

public sealed class ConfigurationMergeTests
{
    private static readonly string[] Objects =
    [
        "services/a", "services/b", "resources/a", "resources/b", "nodes/a", "options/batchLimit", "resourceDefaults",
    ];

    /// <summary>The model is a map from each object to a number; 0 is its absence.</summary>
    [Fact]
    [Trait("Category", Rounds.Category)]
    public void RandomChanges_AreAllKept_UnlessBothSidesChangeOneObjectDifferently()
    {
        for (var seed = 0; seed < Rounds.Of(700); seed++)
        {
            var random = new Random(seed);
            int[] Change(int[] values) => [.. values.Select(value => random.Next(3) == 0 ? random.Next(3) : value)];
            var basis = Change(Change(new int[Objects.Length]));
            var (own, other) = (Change(basis), Change(basis));

            var merge = new ConfigurationMerge(Document(basis), Document(own), Document(other));

            int[] expected = [.. basis.Select((old, index) => own[index] == old ? other[index] : own[index])];
            Assert.Equal(ConfigurationText.Hash(Document(expected)), ConfigurationText.Hash(Sorted(merge.Document)));
            Assert.Equal(Objects.Where((_, index) => new[] { basis[index], own[index], other[index] }
                .Distinct().Count() == 3).Order(), merge.Conflicts.Order());
        }
    }

    [Theory]
    [InlineData("abc", "abcx", "aby", "abxy")]
    [InlineData("abc", "abcx", "cab", "cabx")]
    [InlineData("abc", "cba", "abcy", "cbay")]
    public void Order_IsThatOfTheSideWhichChangedIt(string basis, string own, string other, string expected)
    {
        static ConfigurationDocument Of(string ids) =>
            new() { Services = [.. ids.Select(static id => new ServiceDefinition { Id = $"{id}" })] };

        var merged = new ConfigurationMerge(Of(basis), Of(own), Of(other)).Document;

        Assert.Equal(expected, string.Concat(merged.Services.Select(static service => service.Id)));
    }

    private static ConfigurationDocument Sorted(ConfigurationDocument document) => document with
    {
        Services = [.. document.Services.OrderBy(static service => service.Id)],
        Resources = [.. document.Resources.OrderBy(static resource => resource.Id)],
    };

    private static ConfigurationDocument Document(int[] values)
    {
        ImmutableArray<T> Items<T>(Range range, Func<string, int, T> create) => [.. values[range]
            .Select((value, index) => value == 0 ? default : create($"{(char)('a' + index)}", value)).OfType<T>()];
        return new()
        {
            Services = Items(0..2, static (id, value) => new ServiceDefinition { Id = id, Hosts = [$"h{value}"] }),
            Resources = Items(2..4, static (id, value) => new ConfiguredResource { Id = id, Type = $"lsb:{value}" }),
            Nodes = Items(4..5, static (name, value) => new ConfiguredNode { Name = name, Votes = value }),
            Options = new() { BatchLimit = values[5] == 0 ? null : values[5] },
            ResourceDefaults = values[6] == 0 ? null : new() { MigrationThreshold = values[6] },
        };
    }
}
