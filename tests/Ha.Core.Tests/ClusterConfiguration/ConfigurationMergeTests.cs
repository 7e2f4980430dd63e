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
            var random = new Random(Rounds.Seed(seed));
            int[] Change(int[] values) => [.. values.Select(value => random.Next(3) == 0 ? random.Next(3) : value)];
            var basis = Change(Change(new int[Objects.Length]));
            var (own, other) = (Change(basis), Change(basis));

            var merge = Merge(Document(basis), Document(own), Document(other));

            int[] expected = [.. basis.Select((old, index) => own[index] == old ? other[index] : own[index])];
            Assert.Equal(ConfigurationText.Hash(Document(expected)), ConfigurationText.Hash(Sorted(merge.Document)));
            Assert.Equal(Objects.Where((_, index) => new[] { basis[index], own[index], other[index] }
                .Distinct().Count() == 3).Order(), merge.Conflicts.Order());
            int[] chosen = [.. basis.Select((old, index) => other[index] == old ? own[index] : other[index])];
            Assert.Equal(ConfigurationText.Hash(Document(chosen)),
                ConfigurationText.Hash(Sorted(OpenConflicts.Resolve(merge.Document, new("s2")) ?? merge.Document)));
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

        var merged = Merge(Of(basis), Of(own), Of(other)).Document;

        Assert.Equal(expected, string.Concat(merged.Services.Select(static service => service.Id)));
    }

    [Fact]
    public void WithoutTheCommonVersion_EveryDifferenceIsAConflict()
    {
        var merge = Merge(null, Document([1, 1, 0, 0, 0, 0, 0]), Document([1, 0, 2, 0, 0, 0, 0]));

        Assert.Equal(["resources/a", "services/b"], merge.Conflicts.Order());
    }

    [Fact]
    public void NewResource_WaitsForTheConflictingGroupThatPlacesIt()
    {
        static ConfigurationDocument Of(params string[] ids) => new()
        {
            Resources = [.. ids.Select(static id => new ConfiguredResource { Id = id, Type = "lsb:x" })],
            Groups = [new() { Id = "group", Members = [.. ids] }],
        };

        var merged = Merge(Of("a"), Of("a", "b"), Of("a", "c")).Document;

        Assert.Equal(["a", "b"], merged.Resources.Select(static resource => resource.Id));
        Assert.Equal(["a", "c"], OpenConflicts.Resolve(merged, new("s2"))!.Resources.Select(static one => one.Id));
    }

    [Fact]
    public void OneInvalidChangeAmongHundreds_IsTheOnlyOneThatWaits()
    {
        static ConfigurationDocument Of(int count) => new()
        {
            Services = [.. Enumerable.Range(0, count).Select(static id => new ServiceDefinition { Id = $"{id}" })],
        };

        var merge = new ConfigurationMerge(Of(0), new("s1", Of(0)), new("s2", Of(300)),
            static document => document.Services.All(static service => service.Id != "123"));

        Assert.Equal(["services/123"], merge.Conflicts);
    }

    private static ConfigurationMerge Merge(
        ConfigurationDocument? basis, ConfigurationDocument inUse, ConfigurationDocument other) =>
        new(basis, new("s1", inUse), new("s2", other), static _ => true);

    private static ConfigurationDocument Sorted(ConfigurationDocument document) => document with
    {
        Conflicts = [],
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
            Options = values[5] == 0 ? null : new() { BatchLimit = values[5] },
            ResourceDefaults = values[6] == 0 ? null : new() { MigrationThreshold = values[6] },
        };
    }
}
