using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Core.Tests;

/// <summary>The declared topics are those of the wire format page and of the releases, and their limits hold.</summary>
public sealed class PeerTopicReferenceTests
{
    private const string Begin = "<!-- Generated. Update: ./test.sh golden -->\n";
    private const string End = "<!-- End of the generated part -->";

    [Fact]
    public void WireFormatPage_ListsEveryTopic()
    {
        var path = Path.Combine(Repository.Root, "docs/internals/wire-format.md");
        var page = File.ReadAllText(path);
        var expected = page.Split(Begin)[0] + Begin + Table(TopicOwner.Agent, "ha-agent")
            + Table(TopicOwner.Api, "ha-api") + "\n" + End + page.Split(End)[1];
        if (Environment.GetEnvironmentVariable("HA_UPDATE_GOLDEN") == "1") File.WriteAllText(path, page = expected);

        Assert.True(page == expected, $"{path} is stale. Run ./test.sh golden and review the difference.");
    }

    [Fact]
    public void EveryReleasedTopic_IsStillDeclared()
    {
        var released = Repository.Files("tests/releases")
            .Where(static file => file.Contains("/peer-topics/", StringComparison.Ordinal))
            .Select(Path.GetFileNameWithoutExtension).ToList();

        Assert.NotEmpty(released);
        Assert.All(released, static name => Assert.NotNull(PeerTopics.Find(name!)));
    }

    [Theory]
    [InlineData("clients", 960)]
    [InlineData("observations", PeerTopic.DefaultMaxLength)]
    [InlineData("of-a-later-version", PeerTopic.DefaultMaxLength)]
    public void Message_IsLimitedByItsTopic(string topic, int limit)
    {
        Assert.False(new SendSideMessage(peer: null, topic, new string('x', limit)).IsTooLong);
        Assert.True(new SendSideMessage(peer: null, topic, new string('x', limit + 1)).IsTooLong);
    }

    private static string Table(TopicOwner owner, string program) =>
        $"\n| topic of `{program}` | content | payload | limit | confidentiality |\n"
        + "|---|---|---|---:|---|\n"
        + string.Concat(PeerTopics.All.Where(topic => topic.Owner == owner).Select(static topic =>
            $"| `{topic.Name}` | {topic.Purpose} | `{topic.Payload}` | {topic.MaxLength:N0} "
            + $"| {Text(topic.Confidentiality)} |\n"));

    private static string Text(TopicConfidentiality confidentiality) => confidentiality switch
    {
        TopicConfidentiality.State => "state",
        TopicConfidentiality.Secret => "secret",
        TopicConfidentiality.AgentsOnly => "agents only",
    };
}
