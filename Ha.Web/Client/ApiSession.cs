using System.Net.Http.Headers;
using System.Text.Json.Serialization.Metadata;

namespace Ha.Web.Client;

/// <summary>The API client for one user's bearer token: follows the hub, reads events and sends commands.</summary>
internal sealed partial record ApiSession(string Token)
{
    private const string ServedBy = "X-Served-By";

    /// <summary>The <see cref="HaJson"/> options, extended to types outside that context.</summary>
    public static JsonSerializerOptions Json { get; } = new(HaJson.Default.Options)
    {
        TypeInfoResolver = JsonTypeInfoResolver.Combine(HaJson.Default, new DefaultJsonTypeInfoResolver()),
    };

    /// <summary>Returns null if the API accepts the token.</summary>
    public async Task<ApiFault?> VerifyAsync(ApiEndpoint api, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await SendAsync(api, HttpMethod.Get, "api/v1/cluster", null, null, cancellationToken);
            return response.IsSuccessStatusCode ? null : await FaultOfAsync(api, response, cancellationToken);
        }
        catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
        {
            return ApiFault.OfException(error, api);
        }
    }

    /// <summary>
    /// Sends a command to the first reachable API. The idempotency key ensures that it runs only once.
    /// </summary>
    public async Task<CommandOutcome> CommandAsync(
        IEnumerable<ApiEndpoint> apis, ClusterCommand command, string key, CancellationToken cancellationToken)
    {
        ApiFault? last = null;
        foreach (var api in apis)
        {
            try
            {
                using var response = await SendAsync(api, command.Method, command.Path, command.Body, key,
                    cancellationToken, command.For, command.IsSlow);
                if (response.IsSuccessStatusCode && response.StatusCode != HttpStatusCode.Accepted)
                {
                    var reported = await response.Content.ReadAsByteArrayAsync(cancellationToken);
                    return new CommandOutcome.Done(
                        reported.Length == 0 ? null : JsonSerializer.Deserialize<JsonElement>(reported, Json));
                }

                if (response.IsSuccessStatusCode)
                {
                    var body = await response.Content.ReadAsStreamAsync(cancellationToken);
                    var operation = await JsonSerializer.DeserializeAsync<CommandSnapshot>(
                        body, Json, cancellationToken);
                    return operation is null
                        ? new CommandOutcome.Refused(
                            new ApiFault(ApiFaultKind.Refused, "Empty response", $"from {api.Name}"))
                        : new CommandOutcome.Accepted(operation);
                }

                last = await FaultOfAsync(api, response, cancellationToken);
                if (last.Kind != ApiFaultKind.NotReady) return new CommandOutcome.Refused(last);
            }
            catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
            {
                last = ApiFault.OfException(error, api);
            }
        }

        return new CommandOutcome.Refused(last ?? new ApiFault(ApiFaultKind.Unreachable, "No API available", ""));
    }

    public async Task<ApiResponse<T>> ReadAsync<T>(
        ApiEndpoint api, string path, CancellationToken cancellationToken, object? body = null)
        where T : class
    {
        try
        {
            var method = body is null ? HttpMethod.Get : HttpMethod.Post;
            using var response = await SendAsync(api, method, path, body, null, cancellationToken);
            return await ParseAsync<T>(api, response, cancellationToken);
        }
        catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
        {
            return new ApiResponse<T>(api.Name, null, ApiFault.OfException(error, api));
        }
    }

    /// <summary>Reads a response as JSON, or verbatim if a byte array is requested.</summary>
    private static async Task<ApiResponse<T>> ParseAsync<T>(
        ApiEndpoint api, HttpResponseMessage response, CancellationToken cancellationToken)
        where T : class
    {
        if (!response.IsSuccessStatusCode)
            return new ApiResponse<T>(api.Name, null, await FaultOfAsync(api, response, cancellationToken));
        var value = typeof(T) == typeof(byte[])
            ? await response.Content.ReadAsByteArrayAsync(cancellationToken) as T
            : await JsonSerializer.DeserializeAsync<T>(
                await response.Content.ReadAsStreamAsync(cancellationToken), Json, cancellationToken);
        return new ApiResponse<T>(api.Name, value, null)
        {
            Node = response.Headers.TryGetValues(ServedBy, out var names) ? names.First() : null,
            Version = response.Headers.ETag?.Tag.Trim('"'),
        };
    }

    private static bool IsConnectionFailure(Exception error, CancellationToken cancellationToken) =>
        error is HttpRequestException or IOException or JsonException
        || (error is OperationCanceledException && !cancellationToken.IsCancellationRequested);

    private async Task<HttpResponseMessage> SendAsync(
        ApiEndpoint api, HttpMethod method, string path, object? body, string? key, CancellationToken cancellationToken,
        string? requested = null, bool isSlow = false)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Headers.Authorization = Token.Length == 0 ? null : new AuthenticationHeaderValue("Bearer", Token);
        if (key is not null) request.Headers.Add("Idempotency-Key", key);
        if (requested is not null) request.Headers.TryAddWithoutValidation("X-Asked-For", requested);
        if (body is DocumentText document)
        {
            // Sent verbatim, because the API validates it.
            request.Content = new ByteArrayContent(document.Text.ToArray());
            request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json", "utf-8");
            if (document.Version is { } version)
                request.Headers.IfMatch.Add(new EntityTagHeaderValue($"\"{version}\""));
        }
        else if (body is not null)
        {
            request.Content = JsonContent.Create(body, body.GetType(), options: Json);
        }

        return await (isSlow ? api.Downloads : api.Http).SendAsync(request, cancellationToken);
    }

    private static async Task<ApiFault> FaultOfAsync(
        ApiEndpoint api, HttpResponseMessage reply, CancellationToken cancellationToken)
    {
        var general = ApiFault.OfStatus(reply.StatusCode, api.Name) with { Status = reply.StatusCode };
        if (reply.Content.Headers.ContentType?.MediaType != "application/problem+json") return general;
        try
        {
            var body = await reply.Content.ReadAsStreamAsync(cancellationToken);
            var problem = await JsonSerializer.DeserializeAsync<Problem>(body, Json, cancellationToken);
            return problem is null ? general : general.With(problem);
        }
        catch (JsonException)
        {
            return general; // the response is from a proxy, so only its status is used
        }
    }

    /// <summary>Keeps the token out of logs and other output.</summary>
    public override string ToString() => nameof(ApiSession);
}
