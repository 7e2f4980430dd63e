namespace Ha.Web.Client;

internal sealed partial record ApiSession
{
    /// <summary>For the routes that need no token.</summary>
    public static ApiSession Anonymous { get; } = new("");

    /// <summary>Which of some sessions with this token have ended: all of them, if the token's own has.</summary>
    public async Task<ApiResponse<Page<SignOut>>> FindSignOutsAsync(ApiEndpoint api, IReadOnlyList<string> sessions)
    {
        var path = $"api/v1/sign-outs?{string.Join('&', sessions.Select(static id => $"session={id}"))}";
        try
        {
            using var response = await SendAsync(api, HttpMethod.Get, path, null, null, CancellationToken.None);
            var hasEnded = response is
                {
                    StatusCode: HttpStatusCode.Unauthorized,
                    Content.Headers.ContentType.MediaType: "application/problem+json",
                }
                && JsonSerializer.Deserialize<Problem>(await response.Content.ReadAsByteArrayAsync(), Json)
                    is { Code: "session-ended" };
            return hasEnded ? new(api.Name, new([.. sessions.Select(static id => new SignOut(id))], null), null)
                : await ParseAsync<Page<SignOut>>(api, response, CancellationToken.None);
        }
        catch (Exception error) when (IsConnectionFailure(error, CancellationToken.None))
        {
            return new(api.Name, null, ApiFault.OfException(error, api));
        }
    }

    /// <summary>Sends a request to one API on behalf of a browser.</summary>
    public async Task<ApiResponse<T>> SendAsync<T>(
        ApiEndpoint api, ClusterCommand request, CancellationToken cancellationToken)
        where T : class
    {
        try
        {
            using var response = await SendAsync(
                api, request.Method, request.Path, request.Body, null, cancellationToken, request.For);
            return await ParseAsync<T>(api, response, cancellationToken);
        }
        catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
        {
            return new(api.Name, null, ApiFault.OfException(error, api));
        }
    }
}
