using Microsoft.AspNetCore.WebUtilities;

namespace Ha.Web.Model;

/// <summary>The content of the form that adds or edits a receiver.</summary>
public sealed class ReceiverDraft
{
    /// <summary>The endpoints of PagerDuty's service regions.</summary>
    public static readonly ImmutableArray<(string Url, string Name)> PagerdutyRegions =
        [("https://events.pagerduty.com/v2/enqueue", "US"), ("https://events.eu.pagerduty.com/v2/enqueue", "EU")];

    private const string MailScheme = "mailto:";
    private const string Mask = "***";
    private const string TelegramChat = "chat_id";
    private const string TelegramMethod = $"https://api.telegram.org/bot{Mask}/sendMessage";

    /// <summary>The receiver that is edited; null for a new one.</summary>
    public Webhook? Original { get; private init; }

    public string Name { get; set; } = "";

    public WebhookFormat Format { get; set; } = WebhookFormat.Slack;

    public WebhookContent Content { get; set; } = WebhookContent.Incidents;

    /// <summary>The URL, e-mail address or Telegram chat ID.</summary>
    public string Address { get; set; } = "";

    /// <summary>The token of Telegram or ntfy, or the routing key of PagerDuty. Empty keeps the stored one.</summary>
    public string Token { get; set; } = "";

    /// <summary>Whether to remove the stored access token of ntfy.</summary>
    public bool RemovesToken { get; set; }

    public EventSeverity Severity { get; set; } = EventSeverity.Error;

    public string Title => Name.Trim() is { Length: > 0 } name ? name : AlertPlan.Host(Url);

    private string Url => Format switch
    {
        WebhookFormat.Mail when !Address.Trim().StartsWith(MailScheme, StringComparison.Ordinal) =>
            MailScheme + Address.Trim(),
        WebhookFormat.Telegram => TelegramUrl(),
        _ => Address.Trim(),
    };

    public static ReceiverDraft Of(Webhook webhook) => new()
    {
        Original = webhook,
        Name = webhook.Name ?? "",
        Format = webhook.Format,
        Content = webhook.Content,
        Address = webhook.Format switch
        {
            WebhookFormat.Mail => AlertPlan.Host(webhook.Url),
            WebhookFormat.Telegram => Parameters(webhook.Url).GetValueOrDefault(TelegramChat) ?? "",
            _ => webhook.Url,
        },
        Severity = webhook.MinimumSeverity,
    };

    /// <summary>Applies the defaults of a newly selected format.</summary>
    public void ApplyFormat()
    {
        Token = ""; // a token that was typed for one service must not be sent to another
        Content = WebhookContent.Incidents;
        if (Format == WebhookFormat.Pagerduty) Address = PagerdutyRegions[0].Url;
        else if (PagerdutyRegions.Any(region => region.Url == Address)) Address = "";
    }

    /// <summary>The request body. An unchanged name or content is omitted, which keeps the stored one.</summary>
    public WebhookSettings ToSettings() => new()
    {
        Url = Url,
        Name = Name.Trim() == (Original?.Name ?? "") ? null : Name.Trim(),
        Secret = Format is not (WebhookFormat.Ntfy or WebhookFormat.Pagerduty) ? null
            : Token.Trim() is { Length: > 0 } token ? token : RemovesToken ? "" : null,
        Format = Format,
        Content = Content == (Original?.Content ?? WebhookDefaults.ContentOf(Format, [])) ? null : Content,
        Enabled = Original?.Enabled,
        MinimumSeverity = Severity,
        Kinds = Content == WebhookContent.Events ? Original?.Kinds : null,
    };

    private static Dictionary<string, string?> Parameters(string url) =>
        QueryHelpers.ParseQuery(url.Split('?', 2).ElementAtOrDefault(1))
            .ToDictionary(parameter => parameter.Key, string? (parameter) => parameter.Value.ToString());

    // Keeps a server or thread that was set through the API.
    private string TelegramUrl()
    {
        var url = Original?.Url ?? TelegramMethod;
        var parameters = Parameters(url);
        if (parameters.GetValueOrDefault(TelegramChat) != Address.Trim())
        {
            parameters[TelegramChat] = Address.Trim();
            url = QueryHelpers.AddQueryString(url.Split('?')[0], parameters);
        }

        return Token.Trim() is { Length: > 0 } token ? url.Replace(Mask, token, StringComparison.Ordinal) : url;
    }
}
