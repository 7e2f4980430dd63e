using System.Net;
using Ha.Web.Client;
using Ha.Web.Security;

namespace Ha.Web.Tests;

/// <summary>The dashboard follows the API in which addresses and tokens it admits.</summary>
[Trait(Category.Name, Category.Ci)]
public sealed class AdmissionTests : IDisposable
{
    private const string Visitor = "203.0.113.7";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("ha-admission-");

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [InlineData(null, true)]
    [InlineData(true, false)]
    public async Task Token_SignsInUnlessTheApiRestrictsItToRest(bool? isRestOnly, bool signsIn)
    {
        await using var api = await FakeApi.StartAsync(SampleCluster.AtRest("s1", DateTimeOffset.UtcNow));
        api.Caller = new("operator", [Right.Read]) { IsRestOnly = isRestOnly };
        using var endpoint = new ApiEndpoint(api.Address, CertificatePins.Load(folder.FullName, []));
        using var gate = new SignInGate([endpoint]);

        Assert.Equal(signsIn, await gate.CheckAsync(api.Token, "127.0.0.1", CancellationToken.None) is null);
    }

    [Fact]
    public async Task VisitorFromAPublicNetwork_IsToldTheCommand_AndIsAdmittedOnceItHasRun()
    {
        // artifacts/bin/PROJECT/CONFIGURATION
        var binaries = new DirectoryInfo(AppContext.BaseDirectory);
        var program = Path.Combine(binaries.Parent!.Parent!.FullName, "Ha.Api", binaries.Name, "ha-api.dll");
        string[] places = ["--runtime-dir", folder.FullName, "--state-dir", folder.FullName];
        var address = new Uri($"http://127.0.0.1:{DashboardProcess.FreePort()}");
        await using var api = new ServerProcess("dotnet", [program, .. places, "--urls", address.AbsoluteUri,
            "--Logging:LogLevel:Microsoft.Hosting.Lifetime=Information"]);
        await using var dashboard = await DashboardProcess.StartForVisitorsAsync(address);
        await api.ReadAfterAsync("Now listening on");
        using var http = new HttpClient { BaseAddress = dashboard.Address };
        http.DefaultRequestHeaders.Add("X-Forwarded-For", Visitor);

        foreach (var path in (string[])["/sign-in", "/health/live", "/_blazor/negotiate", "/app.js"])
        {
            using var refused = await http.GetAsync(path);
            Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
            Assert.Contains(
                $"ha-agent network add {Visitor}", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        await using var command = new ServerProcess("dotnet", [program, "network", "add", Visitor, .. places]);
        await Waiting.ForAsync(IsAdmitted, "the dashboard admits the visitor");

        bool IsAdmitted()
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/health/live");
            using var response = http.Send(request);
            return response.IsSuccessStatusCode;
        }
    }
}
