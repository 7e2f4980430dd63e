using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using static Ha.Web.Tests.FakeLoadBalancer;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>The routes of services, certificates and files.</summary>
internal sealed partial class FakeApi
{
    public FakeLoadBalancer Balancer { get; set; } = new();

    private static IResult PageOf<T>(ImmutableArray<T> items) => Json(new Page<T>(items, null));

    private void MapLoadBalancer()
    {
        var api = app.MapGroup("/api/v1");
        api.MapGet("services", () => PageOf(Balancer.Services));
        api.MapGet("services/{id}", (string id) =>
            Balancer.Services.FirstOrDefault(status => status.Service.Id == id) is { } found
                ? Json(found) : HttpResults.NotFound());
        api.MapGet("services/{id}/requests", (HttpRequest request) => Json(Balancer.Search(request.Query)));
        api.MapGet("requests", (HttpRequest request) => Json(Balancer.Search(request.Query)));
        api.MapGet("requests/clients", (HttpRequest request) => Json(Balancer.Search(request.Query)));
        api.MapGet("blocks", () => Json(new BlockPage(Balancer.Blocks, Balancer.Blocks.Length)));
        api.MapPost("blocks", (BlockRequest block) =>
        {
            Balancer.Blocks = Balancer.Blocks.AddRange(block.Addresses.Select(address =>
                new ClientBlock(address, DateTimeOffset.UtcNow, "anna", block.Reason ?? "") { Until = block.Until }));
            return Json(new BlockOutcome(block.Addresses.Length, 0));
        });
        api.MapDelete("blocks", (string address) =>
        {
            Balancer.Blocks = Balancer.Blocks.RemoveAll(block => block.Address == address);
            return Json(new BlockOutcome(1, 0));
        });
        api.MapGet("requests/export", (HttpRequest request) => HttpResults.Text($"{request.QueryString}", "text/csv"));
        api.MapGet("url-test", (string url, string? client) =>
            client is null || System.Net.IPAddress.TryParse(client, out _)
            ? PageOf([Balancer.Route(new(url, client))])
            : Problem(400, "Malformed request", "", new ProblemError("?client", "This is no IP address.")));
        api.MapGet("dns-providers", () => PageOf<DnsProvider>([new("cloudflare"), new("rfc2136")]));
        api.MapGet("dns-providers/{code}", (string code) => Json(new DnsProvider(code)
        {
            Fields = [new("TOKEN", "An API token", IsCredential: true), new("TTL", "Seconds", IsCredential: false)],
        }));
        api.MapGet("service-templates", () => PageOf(ServiceTemplates.All));
        api.MapGet("access-lists", () => PageOf<AccessListStatus>(
            [new() { List = new() { Id = "staff", Access = new() { Allow = ["10.0.0.0/8"] } }, Tag = "1" }]));
        api.MapGet("certificates", () => PageOf(Balancer.Certificates));
        api.MapGet("files", () => PageOf(Balancer.Sets));
        api.MapGet("files/content", () => HttpResults.Bytes(Balancer.Content));
        api.MapGet("files/history", () => PageOf(SampleLoadBalancer.History));
        api.MapGet("files/diff", () => PageOf([Balancer.Difference]));
        api.MapPost("files/check", () =>
            Json(new FileValidation { Errors = Balancer.Errors, Differences = [SampleLoadBalancer.Difference] }));
        api.MapGet("changes", () => PageOf<ChangeRecord>(
        [
            new("2.0", DateTimeOffset.UtcNow, "anna", "new name", "anna changed service shop",
                ["""service shop, hosts: [ "shop.test" ] -> [ "shpo.test" ]"""]),
            new("haproxy@2", DateTimeOffset.UtcNow.AddHours(-2), "ben", "", "ben added certificate shop",
                ["certificate shop: added"]),
        ]));
        api.MapPost("changes/{id}/undo", (HttpRequest request) => Balancer.Undo(request));
        api.MapGet("rollouts/{id}", () => Balancer.KnowsRollout ? Json(Balancer.Rollout) : HttpResults.NotFound());
        foreach (var route in new[] { "services", "access-lists", "certificates", "dashboard-certificate", "files" })
        {
            api.MapMethods(route + "/{**rest}", ["POST", "PUT", "DELETE"],
                (HttpRequest request) => Balancer.ChangeAsync(request));
        }
    }
}
