using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Api.Appliance;
using Ha.Api.Tests.SignIn;
using Ha.Core.Appliance;
using Ha.Core.Configuration.Reading;
using Ha.Core.Masking;
using Ha.Tests;

namespace Ha.Api.Tests;

/// <summary>An export, a dry run and their errors show a value only if it is known to be safe.</summary>
public sealed class ExportMaskingTests
{
    private const string Route = "/api/v1/appliance";

    public static TheoryData<int> Seeds => [.. Rounds.Seeds(3)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait(Category.Name, Rounds.Category)]
    public void Export_HasNoCanary_AndItsSecretFilesHaveAll(int seed)
    {
        var canaries = new Canaries(seed);
        var masked = ApplianceText.ToTree(ApplianceMasks.Hide(canaries.Document));
        Assert.Empty(canaries.In(ApplianceText.Write(masked)));

        var files = ApplianceText.ExtractSecrets(masked, ApplianceText.ToTree(canaries.Document), "secrets");

        Assert.Empty(canaries.In(ApplianceText.Write(masked)));
        Assert.Contains("/files/content", canaries.Fields.Values);
        Assert.Equal(canaries.Fields.Values, canaries.In(string.Concat(files.Values.Select(Encoding.UTF8.GetString))));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait(Category.Name, Rounds.Category)]
    public void Masks_AreRestoredExactly(int seed)
    {
        var canaries = new Canaries(seed);
        var (stored, errors) = (canaries.Configuration, ImmutableArray.CreateBuilder<ProblemError>());
        var (real, export) = (canaries.Document, ApplianceMasks.Hide(canaries.Document));

        var restored = HiddenSecrets.Restore(HiddenSecrets.Write(HiddenSecrets.HideAll(stored)), stored, errors);

        Assert.Empty(errors);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(stored), JsonNode.Parse(restored.Span)));
        var (service, set) = (real.Services!.Value[0], real.FileSets!.Value[0]);
        Assert.Equal(Json(service), Json(ServiceMasks.Restore(export.Services!.Value[0], service)));
        Assert.Equal<string>(set.Reload, ServiceMasks.Restore(export.FileSets!.Value[0].Reload, set.Reload));

        static string Json(ServiceDefinition one) => JsonSerializer.Serialize(one, HaJson.Default.ServiceDefinition);
    }

    [Fact]
    public async Task Routes_TheAuditLogAndTheLog_HaveNoCanary()
    {
        var canaries = new Canaries(4);
        await using var api = await SignInSteps.StartNodeAsync("s1");
        var lines = CanaryCluster.HaproxyFile.Split('\n').Select(static line => new ComparedLine(null, 1, line));
        api.Agent.OnLoadBalancer = request => Task.FromResult(new ControlReply
        {
            // Responses are validated against OpenAPI, which has other types for scores.
            Id = request.Id, Appliance = canaries.Document with { Configuration = JsonElement.Parse("{}") },
            Applied = new([new("files/a", ObjectAction.Update, []) { File = new() { Path = "a", Lines = [.. lines] } }],
                [], []),
        });
        // A control character makes each value invalid.
        var invalid = canaries.Tree.ToJsonString().Replace(Canaries.Marker, $@"\u0000{Canaries.Marker}");

        string[] outputs =
        [
            await api.Client.GetStringAsync(Route), await PutAsync("{}"), await PutAsync(invalid),
            await api.Client.GetStringAsync("/api/v1/audit"), .. api.Logged,
        ];

        Assert.Contains("server web1 10.0.0.1:80 check inter 2s ***", outputs[1], StringComparison.Ordinal);
        Assert.Contains("/services/0/backendLines/0", outputs[2], StringComparison.Ordinal);
        Assert.Empty(canaries.In(string.Concat(outputs)));
        Assert.DoesNotContain(Canaries.Marker, string.Concat(outputs), StringComparison.Ordinal);

        async Task<string> PutAsync(string document)
        {
            using var response = await api.Client.PutAsync($"{Route}?preview=true", new StringContent(document));
            return await response.Content.ReadAsStringAsync();
        }
    }

    [Theory]
    [InlineData("frontend www\n    bind *:80\n    default_backend app\n", true)]
    [InlineData("frontend www\n    http-request set-header X-Origin-Auth VALUE\n", false)]
    [InlineData("frontend www # VALUE\n", false)]
    [InlineData("a.test VALUE\n", false)]
    public void ManagedFile_IsExportedOnlyIfEachLineIsKnownToBeSafe(string content, bool isShown)
    {
        var document = new Canaries(1).Document with { Files = [new("/etc/haproxy/a") { Content = content }] };

        Assert.Equal(isShown ? content : "***", ApplianceMasks.Hide(document).Files!.Value[0].Content);
    }

    [Fact]
    public void SafeLinesHeadersAndCommands_AreExported()
    {
        var service = new ServiceDefinition
        {
            Id = "a", BackendLines = ["retries 5", "timeout queue 5s # VALUE"],
            ResponseHeaders = [new() { Name = "X-Frame-Options", Value = "DENY" }, new() { Name = "X", Value = "V" }],
        };
        var set = new DeclaredFileSet("a", null, [], ["nginx", "-t", "-pVALUE"], ["systemctl", "reload", "nginx"]);

        var export = ApplianceMasks.Hide(new Canaries(1).Document with { Services = [service], FileSets = [set] });

        Assert.Equal<string>(["retries 5", "***"], export.Services!.Value[0].BackendLines);
        Assert.Equal(["DENY", "***"], export.Services.Value[0].ResponseHeaders.Select(static header => header.Value));
        Assert.Equal<string>(["nginx", "-t", "***"], export.FileSets!.Value[0].Validate);
        Assert.Equal<string>(set.Reload, export.FileSets.Value[0].Reload);
    }
}
