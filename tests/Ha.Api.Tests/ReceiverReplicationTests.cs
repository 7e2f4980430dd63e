using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Tests;

/// <summary>Replication of a receiver's name, content and service.</summary>
public sealed class ReceiverReplicationTests
{
    private const long Start = 1_800_000_000_000_000;

    private static readonly SharedWebhook Slack =
        new("slack", "https://chat.example/", "key", true, null, EventSeverity.Info, "[]", Start, Start)
        {
            Format = WebhookFormat.Slack,
        };

    [Fact]
    public void RenameAndConcurrentEdit_BothApply()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddWebhook(Slack);
        Converge(s1, s2);

        Rename(s1, "On call", Start + 10);
        s2.EditWebhook(Slack.Id, own => own with { Url = "https://new.example/" }, Start + 20);
        Converge(s1, s2);

        Assert.All([s1, s2], node => Assert.Equal(
            ("On call", "https://new.example/"), (NameOn(node), node.Webhooks.Single().Url)));

        Rename(s2, "", Start); // a clock that is behind
        Converge(s1, s2);
        Assert.Null(NameOn(s1));
    }

    [Fact]
    public void AccessTokenAndConcurrentMove_TheNewServerDoesNotGetTheToken()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddWebhook(Slack with { Format = WebhookFormat.Ntfy, Url = "https://old.example/topic", Secret = "" });
        Converge(s1, s2);

        s1.EditWebhook(Slack.Id, own => own with { Url = "https://new.example/topic" }, Start + 10);
        s2.EditWebhook(Slack.Id, own => own with { Secret = "token-of-the-old-server" }, Start + 20);
        Converge(s1, s2);

        Assert.All([s1, s2], node => Assert.Equal(
            ("https://new.example/topic", ""), (node.Webhooks.Single().Url, node.Webhooks.Single().Secret)));
    }

    [Fact]
    public void ContentAndConcurrentEdit_BothApply()
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        s1.AddWebhook(Slack);
        Converge(s1, s2);

        s1.Write(db => WebhookRecord.SetContent(db.Webhooks.Find(Slack.Id)!, Start + 10, WebhookContent.Events));
        s2.EditWebhook(Slack.Id, own => own with { MinimumSeverity = EventSeverity.Error }, Start + 20);
        Converge(s1, s2);

        Assert.All([s1, s2], node => node.Write(db => Assert.True(
            db.Webhooks.Find(Slack.Id) is { Content: WebhookContent.Events, MinimumSeverity: EventSeverity.Error })));
    }

    [Theory]
    [InlineData(WebhookFormat.Telegram)]
    [InlineData(WebhookFormat.Discord)]
    [InlineData(WebhookFormat.Ntfy)]
    [InlineData(WebhookFormat.Pagerduty)]
    public void ReceiverOfAService_IsReplicatedAndRemoved(WebhookFormat format)
    {
        using var s1 = new ReplicaNode("s1");
        using var s2 = new ReplicaNode("s2");
        var added = Slack with { Id = "added", Format = format };
        s1.AddWebhook(Slack);
        s1.AddWebhook(added);

        Converge(s1, s2);

        Assert.All([s1, s2], node => Assert.Equal([added, Slack], node.Webhooks));

        s2.RemoveWebhook(added.Id, Start + 10);
        Converge(s1, s2);
        Assert.Equal([Slack], s1.Webhooks);
    }

    private static void Rename(ReplicaNode node, string name, long now) =>
        node.Write(db => WebhookRecord.Rename(db.Webhooks.Find(Slack.Id)!, now, name));

    private static string? NameOn(ReplicaNode node)
    {
        string? name = null;
        node.Write(db => name = db.Webhooks.Find(Slack.Id)!.Name);
        return name;
    }

    private static void Converge(ReplicaNode first, ReplicaNode second)
    {
        var sent = 0;
        foreach (var starter in new[] { first, second })
        {
            var queue = new Queue<(ReplicaNode From, PeerMessage Message)>(
                starter.BeginRound().Select(message => (starter, message)));
            while (queue.TryDequeue(out var next))
            {
                Assert.True(++sent < 100);
                var to = next.From == first ? second : first;
                foreach (var reply in to.Receive(next.Message with { Node = next.From.Name }))
                    queue.Enqueue((to, reply));
            }
        }
    }
}
