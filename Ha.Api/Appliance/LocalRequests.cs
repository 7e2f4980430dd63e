using System.Net;
using Ha.Api.Access.Users;
using Ha.Core.Contracts;
using Microsoft.AspNetCore.Http.Features;

namespace Ha.Api.Appliance;

/// <summary>
/// Passes the REST requests of root's commands through the whole pipeline, so that they get the validation and the
/// audit log of any other request.
/// </summary>
internal sealed class LocalRequests(IServiceScopeFactory scopes) : IStartupFilter
{
    private static readonly TokenHolder Root = new("(command line)", Rights.All);

    private readonly TaskCompletionSource<RequestDelegate> pipeline =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use(rest =>
        {
            pipeline.TrySetResult(rest);
            return rest;
        });
        next(app);
    };

    public async Task<LocalResponse> RespondAsync(LocalRequest request, CancellationToken cancel)
    {
        await using var scope = scopes.CreateAsyncScope();
        using MemoryStream sent = new(Encoding.UTF8.GetBytes(request.Body ?? "")), received = new();
        var target = request.Path.Split('?', 2);
        var context = new DefaultHttpContext
        {
            RequestServices = scope.ServiceProvider, RequestAborted = cancel,
            Connection = { RemoteIpAddress = IPAddress.Loopback },
            Request =
            {
                Method = request.Method, Path = PathString.FromUriComponent(target[0]),
                QueryString = new(request.Path[target[0].Length..]), Body = sent,
                ContentType = request.Body is null ? null : "application/json",
            },
            Response = { Body = received },
        };
        context.Features.Set(Root);
        context.Features.Set<IHttpRequestBodyDetectionFeature>(new Content(request.Body is not null));
        await (await pipeline.Task.WaitAsync(cancel))(context);
        await context.Response.CompleteAsync();
        return new(context.Response.StatusCode, Encoding.UTF8.GetString(received.ToArray()));
    }

    private sealed record Content(bool CanHaveBody) : IHttpRequestBodyDetectionFeature;
}
