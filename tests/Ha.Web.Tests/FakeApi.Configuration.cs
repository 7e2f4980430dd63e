using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>The routes of the cluster configuration.</summary>
internal sealed partial class FakeApi
{
    private void MapConfiguration()
    {
        const string Path = "/api/v1/configuration";
        app.MapGet(Path, (HttpResponse response) =>
        {
            response.Headers["X-Served-By"] = snapshot.Node;
            response.Headers.ETag = $"\"{Configuration.Version}\"";
            return HttpResults.Text(Configuration.Document, "application/json");
        });
        app.MapPost($"{Path}/check", async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            return HttpResults.Json(OnCheck(await reader.ReadToEndAsync()), ApiSession.Json);
        });
        app.MapPut(Path, (HttpRequest request) =>
            CommandAsync($"configure {request.Headers.IfMatch} {request.Query["reason"]}", request));
        app.MapPost($"{Path}/rollback", (HttpRequest request) => CommandAsync("rollback", request));
        app.MapGet($"{Path}/history", () => HttpResults.Json(new Page<ConfigurationView>(
            [Version(NodeConfiguration.VersionOf(Configuration.Version), "more servers"), Version("1.0", "")], null),
            ApiSession.Json));
        app.MapGet($"{Path}/history/1.0", () => HttpResults.Text("{}", "application/json"));
        app.MapGet($"{Path}/differences", () => HttpResults.Json(
            new Page<ConfigurationDifference>([new("/options/batchLimit", "1", "2")], null), ApiSession.Json));
    }

    private static ConfigurationView Version(string version, string reason) => new()
    {
        Version = version, Hash = "", Actor = "anna", At = DateTimeOffset.UtcNow.AddHours(-1), Reason = reason,
    };
}
