using Ha.Web.Model;

namespace Ha.Web.Tests;

public sealed class ReceiverAppearanceTests
{
    [Theory]
    [InlineData(null, Tone.Unknown)]
    [InlineData(WebhookState.Unknown, Tone.Unknown)]
    [InlineData(WebhookState.Failing, Tone.Bad)]
    [InlineData(WebhookState.DeadLetters, Tone.Warning)]
    [InlineData(WebhookState.Untested, Tone.Neutral)]
    [InlineData(WebhookState.Ok, Tone.Good)]
    public void ReceiverWithAnEmptyLocalOutbox_HasTheToneOfTheClusterState(WebhookState? state, Tone tone)
    {
        var webhook = ReceiverDraftTests.Mail with { Enabled = true };
        var status = state is { } known
            ? new WebhookStatus { Id = webhook.Id, State = known, Pending = 0, DeadLetters = 0, Nodes = [] } : null;

        Assert.Equal(tone, ReceiverAppearance.Of(webhook, status).Tone);
    }
}
