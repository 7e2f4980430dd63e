using Ha.Web.Model;

namespace Ha.Web.Tests;

public sealed class ReceiverDraftTests
{
    internal static readonly Webhook Mail = new()
    {
        Id = "wh-1", Name = "Night shift", Url = "mailto:night@example.com", Format = WebhookFormat.Mail,
        Enabled = false, MinimumSeverity = EventSeverity.Critical, Kinds = [EventKind.NodeDead],
        CreatedAt = DateTimeOffset.UnixEpoch, Pending = 0, DeadLetters = 0,
    };

    [Fact]
    public void Save_ChangesTheAddress_AndKeepsTheSettingsThatTheFormLacks()
    {
        var draft = ReceiverDraft.Of(Mail);
        draft.Address = " day@example.com ";

        var sent = Assert.IsType<WebhookSettings>(AlertPlan.Save(Mail, draft).Request("", null).Body);

        Assert.Equal(new WebhookSettings
        {
            Url = "mailto:day@example.com", Format = WebhookFormat.Mail, Enabled = false,
            MinimumSeverity = EventSeverity.Critical, Kinds = Mail.Kinds,
        }, sent);
    }

    [Fact]
    public void NewTelegramReceiver_HasTokenAndChatInItsUrl_AndNoTokenInItsDialog()
    {
        var draft = new ReceiverDraft { Format = WebhookFormat.Telegram, Address = "-100", Token = " 12:key " };

        var plan = AlertPlan.Add(draft);

        Assert.True(draft.ToSettings()
            is { Url: "https://api.telegram.org/bot12:key/sendMessage?chat_id=-100", Secret: null });
        Assert.DoesNotContain("12:key", string.Concat([plan.Title, plan.Done, .. plan.Effects]));
    }

    [Fact]
    public void ChangeToIncidents_IsSent_WithoutTheEventKinds()
    {
        var draft = ReceiverDraft.Of(Mail);
        draft.Content = WebhookContent.Incidents;

        Assert.True(draft.ToSettings() is { Content: WebhookContent.Incidents, Kinds: null });
    }

    [Fact]
    public void NewFormat_StartsWithItsOwnDefaults()
    {
        var draft = new ReceiverDraft { Format = WebhookFormat.Pagerduty, Content = WebhookContent.Events };
        draft.ApplyFormat();
        draft.Token = "key";
        Assert.True(draft.ToSettings()
            is { Url: "https://events.pagerduty.com/v2/enqueue", Secret: "key", Content: null });

        draft.Format = WebhookFormat.Signed;
        draft.ApplyFormat();
        Assert.True(draft is { Address: "", Token: "" });
        Assert.Equal(WebhookContent.Incidents, draft.ToSettings().Content);
    }

    [Fact]
    public void NewTelegramChat_KeepsServerTokenAndThread()
    {
        const string Method = "https://bots.example/bot***/sendMessage";
        var draft = ReceiverDraft.Of(
            Mail with { Format = WebhookFormat.Telegram, Url = $"{Method}?chat_id=-100&message_thread_id=7" });
        Assert.Equal("-100", draft.Address);

        draft.Address = "-200";

        Assert.Equal($"{Method}?chat_id=-200&message_thread_id=7", draft.ToSettings().Url);
    }

    [Theory]
    [InlineData("", false, null)]
    [InlineData("", true, "")]
    [InlineData("tk_new", false, "tk_new")]
    public void NtfyToken_IsKeptRemovedOrReplaced(string typed, bool removes, string? sent)
    {
        var draft = ReceiverDraft.Of(Mail with { Format = WebhookFormat.Ntfy, Url = "https://ntfy.example/***" });
        (draft.Token, draft.RemovesToken) = (typed, removes);

        Assert.Equal(sent, draft.ToSettings().Secret);
    }

    [Theory]
    [InlineData("Night shift", null)]
    [InlineData(" Day shift ", "Day shift")]
    [InlineData("", "")]
    public void Name_IsSentOnlyIfItChanged(string typed, string? sent)
    {
        var draft = ReceiverDraft.Of(Mail);
        draft.Name = typed;

        Assert.Equal(sent, draft.ToSettings().Name);
    }
}
