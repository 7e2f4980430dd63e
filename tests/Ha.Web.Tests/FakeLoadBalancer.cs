using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Http;

namespace Ha.Web.Tests;

/// <summary>The services, certificates and files that the fake APIs share, and the changes they received.</summary>
internal sealed class FakeLoadBalancer
{
    public ImmutableArray<ServiceStatus> Services { get; set; } = SampleLoadBalancer.Services;
    public ImmutableArray<ManagedCertificate> Certificates { get; set; } = SampleLoadBalancer.Certificates;
    public ImmutableArray<FileSet> Sets { get; set; } = [SampleLoadBalancer.Set];
    public byte[] Content { get; set; } = Encoding.UTF8.GetBytes(SampleLoadBalancer.MainText);
    public FileDifference Difference { get; set; } = SampleLoadBalancer.Difference;
    public ImmutableArray<FileError> Errors { get; set; } = [];
    public Rollout Rollout { get; set; } = SampleLoadBalancer.Rollout(RolloutState.Succeeded, StepState.Succeeded);
    public bool KnowsRollout { get; set; } = true;

    /// <summary>The response to changes and previews; null accepts them.</summary>
    public ServicePreview Preview { get; set; } = SampleLoadBalancer.Preview;

    public IResult? Rejection { get; set; }

    public ConcurrentQueue<Change> Changes { get; } = new();

    public Func<IQueryCollection, RequestLogPage> Search { get; set; } = static _ => new();

    public ImmutableArray<ClientBlock> Blocks { get; set; } = [];

    public Func<UrlTest, UrlRoute> Route { get; set; } = static _ => new();

    public static IResult Json(object value) => Results.Json(value, ApiSession.Json);

    public async Task<IResult> ChangeAsync(HttpRequest request)
    {
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body);
        if (Rejection is { } rejection) return rejection;
        if (request.Query["preview"] == "true") return Json(Preview);

        Changes.Enqueue(new($"{request.Method} {request.Path}{Uri.UnescapeDataString($"{request.QueryString}")}",
            $"{request.Headers.IfMatch}{request.Headers.IfNoneMatch}".Trim('"'), body.ToArray()));
        return Results.Json(
            SampleLoadBalancer.Rollout(RolloutState.Running, StepState.Running), ApiSession.Json, statusCode: 202);
    }

    public IResult Undo(HttpRequest request)
    {
        if (request.Query["preview"] != "true") Changes.Enqueue(new($"{request.Method} {request.Path}", "", []));
        return Rejection ?? Json(new ApplyResult(
            [new("services/shop", ObjectAction.Update, [new("hosts", """["shpo.test"]""", """["shop.test"]""")])],
            [], []));
    }

    public sealed record Change(string Request, string Precondition, byte[] Body)
    {
        public T As<T>() => JsonSerializer.Deserialize<T>(Body, ApiSession.Json)!;
    }
}
