using System.Net.Http.Headers;
using Ha.Api.Alerts.Webhooks.Services;

namespace Ha.Api.Alerts.Webhooks;

/// <param name="Status">HTTP status, or the reply code of the mail server.</param>
/// <param name="RetryAfter">The delay that the receiver requests, if any.</param>
/// <param name="MailReply">The text of the mail server's reply; null for HTTP.</param>
internal readonly record struct WebhookResponse(int Status, TimeSpan? RetryAfter, string? MailReply = null)
{
    private const int TooEarly = 425;

    /// <summary>What the operator can do about the failure; null if the status is all that is known.</summary>
    public string? Remedy { get; init; }

    /// <summary>The service reports, by other means than 410, that the destination no longer exists.</summary>
    public bool IsDeleted { get; init; }

    public bool IsSuccess => Status is >= 200 and < 300;

    /// <summary>The receiver has only queued the message. A Teams workflow answers so, and may fail later.</summary>
    public bool IsUnconfirmed => MailReply is null && Status == StatusCodes.Status202Accepted;

    public bool IsGone => IsDeleted || (MailReply is null && Status == StatusCodes.Status410Gone);

    /// <summary>A permanent rejection: a retry would have the same result.</summary>
    /// <remarks>In SMTP every 4xx is transient and every 5xx permanent (RFC 5321, 4.2.1).</remarks>
    public bool IsRefusal => MailReply is not null ? Status >= 500 : Status is >= 400 and < 500
        and not (StatusCodes.Status408RequestTimeout or TooEarly or StatusCodes.Status429TooManyRequests);
}

/// <summary>
/// One attempt, signed as Standard Webhooks prescribes or in the protocol of an <see cref="AlertService"/>. No text of
/// the response is kept.
/// </summary>
internal sealed class WebhookRequest : IDisposable
{
    private const string EncodedSecretPrefix = "whsec_";
    private const int MaxErrorBytes = 4096;
    private readonly HttpClient client;
    private readonly TimeProvider clock;

    public WebhookRequest(TargetGuard guard, TimeProvider clock)
    {
        this.clock = clock;
        client = new HttpClient(new SocketsHttpHandler
        {
            ConnectCallback = guard.ConnectAsync,
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        })
        {
            Timeout = Timeout.InfiniteTimeSpan, // the caller bounds each attempt
        };
        client.DefaultRequestHeaders.UserAgent.Add(new ProductInfoHeaderValue("ha-api", "1"));
    }

    /// <exception cref="HttpRequestException">There was no response.</exception>
    public async Task<WebhookResponse> SendAsync(
        WebhookRow webhook, string messageId, string body, CancellationToken cancel, Func<Task>? sending = null)
    {
        var service = AlertService.Of(webhook.Format);
        using var request = service?.Request(webhook, body) ?? Signed(webhook, messageId, body);
        if (sending is not null) request.Content = new AnnouncedContent(request.Content!, sending);
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancel);
        var wait = response.Headers.RetryAfter;
        var reply = new WebhookResponse((int)response.StatusCode, wait?.Delta ?? (wait?.Date - clock.GetUtcNow()));
        return service is null || reply.IsSuccess ? reply
            : service.Explain(reply, await ReadErrorAsync(response, cancel));
    }

    private static async Task<JsonElement> ReadErrorAsync(HttpResponseMessage response, CancellationToken cancel)
    {
        try
        {
            await using var content = await response.Content.ReadAsStreamAsync(cancel);
            var buffer = new byte[MaxErrorBytes];
            var length = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancel);
            using var document = JsonDocument.Parse(buffer.AsMemory(0, length));
            return document.RootElement.Clone();
        }
        catch (Exception error) when (error is JsonException or IOException)
        {
            return default; // for example the error page of a proxy: the status still applies
        }
    }

    private HttpRequestMessage Signed(WebhookRow webhook, string messageId, string body)
    {
        var timestamp = clock.GetUtcNow().ToUnixTimeSeconds();
        var id = HeaderId(messageId);
        var request = new HttpRequestMessage(HttpMethod.Post, webhook.Url)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Add("webhook-id", id);
        request.Headers.Add("webhook-timestamp", timestamp.ToString());
        request.Headers.Add("webhook-signature", Sign(webhook.Secret, id, timestamp, body));
        return request;
    }

    /// <summary>Replaces dots, as in node names, because a dot delimits the id in the signed content.</summary>
    internal static string HeaderId(string messageId) => messageId.Replace('.', '_');

    /// <summary>
    /// <c>v1,base64(HMAC-SHA256(secret, id.timestamp.body))</c> for each way in which a receiver may decode the secret.
    /// Receivers accept any matching signature.
    /// </summary>
    internal static string Sign(string secret, string messageId, long timestamp, string body)
    {
        var signed = Encoding.UTF8.GetBytes($"{messageId}.{timestamp}.{body}");
        return string.Join(' ',
            KeysOf(secret).Select(key => "v1," + Convert.ToBase64String(HMACSHA256.HashData(key, signed))));
    }

    // Standard Webhooks libraries decode every secret as base64, with or without the prefix.
    private static IEnumerable<byte[]> KeysOf(string secret)
    {
        var isMarked = secret.StartsWith(EncodedSecretPrefix, StringComparison.Ordinal);
        if (!isMarked) yield return Encoding.UTF8.GetBytes(secret);
        var encoded = isMarked ? secret[EncodedSecretPrefix.Length..] : secret;
        var buffer = new byte[encoded.Length];
        if (Convert.TryFromBase64String(encoded, buffer, out var length)) yield return buffer[..length];
    }

    public static string NewSecret() =>
        EncodedSecretPrefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    /// <summary>Returns the error, or null.</summary>
    public static string? CheckSecret(string secret)
    {
        if (secret.Length is < 16 or > 256 || !secret.All(c => c is > ' ' and <= '~'))
            return "Must be 16 to 256 visible ASCII characters.";
        var buffer = new byte[secret.Length];
        return secret.StartsWith(EncodedSecretPrefix, StringComparison.Ordinal)
            && !(Convert.TryFromBase64String(secret[EncodedSecretPrefix.Length..], buffer, out var length)
                && length >= 16)
            ? "The prefix whsec_ must be followed by at least 16 bytes in base64." : null;
    }

    public void Dispose() => client.Dispose();
}
