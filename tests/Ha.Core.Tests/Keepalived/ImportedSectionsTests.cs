using System.Text;
using System.Text.Json.Nodes;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Tests;
using static Ha.Core.Tests.Keepalived.Samples;

namespace Ha.Core.Tests.Keepalived;

/// <summary>The validation of the settings that an import uses, as an operator may edit them.</summary>
public sealed class ImportedSectionsTests
{
    private static readonly ConfigurationDocument Imported = Import(Everything, Everything).Document;

    [Theory]
    [InlineData("/roleHooks/0/command", "'a | b'")]
    [InlineData("/roleHooks/0/command", "'bin/relative'")]
    [InlineData("/roleHooks/0/group", "'missing'")]
    [InlineData("/roleHooks/0/user", "'a b'")]
    [InlineData("/roleHooks/1/id", "'outside-notify_master'")]
    [InlineData("/resources/0/parameters/mac", "'01:00:5e:00:00:12'")]
    [InlineData("/virtualServers/0/address", "'10.0.0.1:80 -s rr'")]
    [InlineData("/virtualServers/0/servers/0/address", "'fd00::2'")]
    [InlineData("/virtualServers/0/servers/0/port", "81")]
    [InlineData("/virtualServers/0/onePacket", "true")]
    [InlineData("/vrrp/instances/0/addresses", "['10.0.0.9']")]
    [InlineData("/vrrp/instances/0/interval", "'1500ms'")]
    [InlineData("/vrrp/instances/1/version", "2")]
    public void InvalidValue_IsRejectedAtItsPlace(string place, string json)
    {
        var tree =
            JsonNode.Parse(ConfigurationText.Write(Imported with { Vrrp = Imported.Vrrp! with { Enabled = true } }))!;
        var path = place.Split('/');
        path[1..^1].Aggregate(tree, static (node, key) => int.TryParse(key, out var index) ? node[index]! : node[key]!)
            [path[^1]] = JsonNode.Parse(json.Replace('\'', '"'));

        var reading = ReadText(tree.ToJsonString());

        Assert.Null(reading.Document);
        Assert.Equal(place, reading.Findings[0].Pointer);
    }

    [Fact]
    public void Difference_HidesThePassword() => Assert.DoesNotContain(
        "hunter2", string.Concat(ConfigurationDiff.Between(Imported with { Vrrp = null }, Imported)),
        StringComparison.Ordinal);

    [Fact]
    [Trait("Category", Rounds.Category)]
    [Trait(Category.Name, Category.Ci)]
    public void MutatedSections_AreReadOrRejectedWithAFinding()
    {
        var text = Encoding.UTF8.GetString(
            ConfigurationText.Write(Imported with { Vrrp = Imported.Vrrp! with { Enabled = true } }));
        string[] values = ["null", "\"\"", "[]", "{}", "[{}]", "[null]", "0", "-1", "\"x\"", "true"];
        var random = new Random(Rounds.Seed(20261229));
        for (var round = 0; round < Rounds.Of(500); round++)
        {
            var tree = JsonNode.Parse(text)!;
            var nodes = Descendants(tree).ToList();
            nodes[random.Next(nodes.Count)].ReplaceWith(JsonNode.Parse(values[random.Next(values.Length)]));

            Assert.True(ReadText(tree.ToJsonString()) is { Document: not null } or { Findings.IsEmpty: false });
        }
    }

    private static ConfigurationReading ReadText(string text) =>
        ConfigurationReader.Read(Encoding.UTF8.GetBytes(text), new(Nodes, TimeSpan.FromSeconds(2), TimeSpan.Zero));

    private static IEnumerable<JsonNode> Descendants(JsonNode node) =>
        ((node as JsonObject)?.Select(static member => member.Value) ?? node as JsonArray ?? [])
            .SelectMany(static child => Descendants(child!).Append(child!));
}
