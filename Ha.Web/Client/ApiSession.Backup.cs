using System.Net.Http.Headers;

namespace Ha.Web.Client;

/// <summary>The download of an archive, which takes longer and is larger than any other response.</summary>
internal sealed partial record ApiSession
{
    /// <summary>Requests a backup or a support bundle. The caller reads and disposes the response.</summary>
    public async Task<(HttpResponseMessage? Response, ApiFault? Fault)> DownloadAsync(
        ApiEndpoint api, ClusterCommand command, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(command.Method, command.Path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Token);
        request.Headers.TryAddWithoutValidation("X-Asked-For", command.For);
        request.Content = command.Body is { } body ? JsonContent.Create(body, body.GetType(), options: Json) : null;
        try
        {
            var response = await api.Downloads.SendAsync(
                request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            if (response.IsSuccessStatusCode) return (response, null);
            using (response)
            {
                return (null, await FaultOfAsync(api, response, cancellationToken));
            }
        }
        catch (Exception error) when (IsConnectionFailure(error, cancellationToken))
        {
            return (null, ApiFault.OfException(error, api));
        }
    }
}
