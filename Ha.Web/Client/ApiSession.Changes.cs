using System.Net.Http.Headers;

namespace Ha.Web.Client;

/// <summary>Changes of services, certificates and files.</summary>
internal sealed partial record ApiSession
{
    // A preview runs the service's validator, for which the API allows two minutes.
    private static readonly TimeSpan ChangeTimeout = TimeSpan.FromSeconds(130);

    public async Task<ApiResponse<T>> ChangeAsync<T>(
        ApiEndpoint api, ChangeRequest change, CancellationToken cancellationToken)
        where T : class
    {
        using var request = new HttpRequestMessage(change.Method, change.Path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Token);
        if (change.From is { } from) request.Headers.TryAddWithoutValidation("X-Asked-For", from);
        if (change.IfMatch is { } tag) request.Headers.IfMatch.Add(new EntityTagHeaderValue($"\"{tag}\""));
        if (change.IsCreation) request.Headers.IfNoneMatch.Add(EntityTagHeaderValue.Any);
        request.Content = change.Body switch
        {
            null => null,
            byte[] bytes => new ByteArrayContent(bytes) { Headers = { ContentType = new("application/octet-stream") } },
            var body => JsonContent.Create(body, body.GetType(), options: Json),
        };

        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ChangeTimeout);
        try
        {
            using var response = await api.Downloads.SendAsync(request, timeout.Token);
            return await ParseAsync<T>(api, response, timeout.Token);
        }
        catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
        {
            return new ApiResponse<T>(api.Name, null, ApiFault.OfException(error, api));
        }
    }
}
