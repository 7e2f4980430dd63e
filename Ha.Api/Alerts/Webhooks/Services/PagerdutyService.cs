namespace Ha.Api.Alerts.Webhooks.Services;

/// <summary>PagerDuty's Events API v2. The secret is the routing key, and the URL contains no credential.</summary>
internal sealed class PagerdutyService : AlertService
{
    public const int KeyLength = 32;

    private const int MaxSummary = 1024;
    private const string Action = "event_action";
    private const string Enqueue = "enqueue";

    public override string UrlForm => "https://events.pagerduty.com/v2/enqueue";

    public static bool IsRoutingKey(string secret) => secret.Length == KeyLength && IsWord(secret);

    /// <summary>Opens the alert with this key, or adds to it.</summary>
    public static string Trigger(string key, AlertText text, string cluster, DateTimeOffset startedAt) => new JsonObject
    {
        [Action] = "trigger",
        ["dedup_key"] = key,
        ["payload"] = new JsonObject
        {
            ["summary"] = Summary(text),
            ["source"] = cluster,
            ["severity"] = text.Severity.ToString().ToLowerInvariant(),
            ["timestamp"] = $"{startedAt.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}",
            ["custom_details"] = new JsonObject { ["details"] = string.Join('\n', text.Details) },
        },
        ["links"] = new JsonArray(new JsonObject { ["href"] = text.Link, ["text"] = "Incident" }),
    }.ToJsonString();

    public static string Resolve(string key) =>
        new JsonObject { [Action] = "resolve", ["dedup_key"] = key }.ToJsonString();

    public override string Mask(string url) => url;

    /// <summary>A change event, for tests: it appears in the service's activity and notifies no one.</summary>
    public override string Body(AlertText text) =>
        new JsonObject { ["payload"] = new JsonObject { ["summary"] = Summary(text) } }.ToJsonString();

    public override WebhookResponse Explain(WebhookResponse response, JsonElement error) =>
        response.Status == StatusCodes.Status400BadRequest
            ? response with { Remedy = "Check the routing key, and that the URL is that of the account's region." }
            : response;

    protected override TokenUrl? Split(string url) => TokenUrl.Parse(url);

    protected override bool IsValid(TokenUrl url) =>
        url is { Token: Enqueue, Query: "" } && url.Prefix.EndsWith("/v2/", StringComparison.Ordinal);

    protected override HttpRequestMessage Request(TokenUrl url, string secret, string body)
    {
        var message = JsonNode.Parse(body)!;
        // The key of a ruleset takes no change events. Resolving an alert that does not exist has no effect either.
        if (message[Action] is null && secret.StartsWith('R')) message = JsonNode.Parse(Resolve("ha-appliance-test"))!;
        message["routing_key"] = secret;
        return Post(message[Action] is null ? $"{url.Prefix}change/{Enqueue}" : url.WithoutQuery,
            message.ToJsonString());
    }

    private static string Summary(AlertText text) =>
        Shorten(text.Headline, MaxSummary, static rune => rune.Utf8SequenceLength);
}
