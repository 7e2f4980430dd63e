using System.Text.Json;
using Ha.Core.Contracts;

namespace Ha.Core.Tests;

public sealed class PeerResponsesTests
{
    private static readonly PeerTopic Topic = PeerTopics.ArchiveChunk;

    private readonly PeerResponses<string> responses = new(["s2", "s3"], Topic, static text => text switch
    {
        "malformed" => throw new JsonException(),
        "for another request" => null,
        _ => text,
    });

    [Fact]
    public void FirstResponseOfEachNode_Counts()
    {
        responses.Take(Topic.Message("first", "s3"));
        responses.Take(Topic.Message("second", "s3"));
        Assert.Equal(["s2"], responses.Missing);

        responses.Take(Topic.Message("other", "s2"));

        Assert.True(responses.IsComplete);
        Assert.Equal(("other", "first"), (responses.Received["s2"], responses.Received["s3"]));
    }

    [Fact]
    public void OtherMessages_LeaveTheNodeMissing()
    {
        responses.Take(Topic.Message("malformed", "s2"));
        responses.Take(Topic.Message("for another request", "s2"));
        responses.Take(Topic.Message("not asked", "s4"));
        responses.Take(Topic.Message("no sender"));
        responses.Take(PeerTopics.ArchiveRequest.Message("another topic", "s2"));

        Assert.Empty(responses.Received);
        Assert.Equal(["s2", "s3"], responses.Missing);
    }
}
