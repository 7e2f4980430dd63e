using System.Net;
using Ha.Api.Access.Tokens;

namespace Ha.Api.Tests;

/// <summary><c>ha-api token --new</c> against running APIs.</summary>
public sealed class TokenCommandTests : IDisposable
{
    private readonly string root = Directory.CreateTempSubdirectory("ha-api-").FullName;

    public void Dispose() => Directory.Delete(root, recursive: true);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Renewal_ReachesEveryNode_AndOneThatWasCutOffFollowsLater()
    {
        await using var s1 = await ApiApplication.StartAsync();
        await using var s2 = await ApiApplication.StartAsync(
            before: static api => api.Agent.Show(Sample.Cluster(node: "s2")));
        Connect(s1, s2);

        var first = await RenewAsync(s1);
        var fencing = await RenewAsync(s2, "--scope", "fencing");

        Assert.Equal((0, 0), (first.Code, fencing.Code));
        foreach (var node in (ApiApplication[])[s1, s2])
        {
            Assert.False(await AcceptsAsync(node, node.Token));
            Assert.True(await AcceptsAsync(node, first.Token));
            Assert.True(await AcceptsAsync(node, fencing.Token));
            var stored = await File.ReadAllTextAsync(node.StateFile("cluster-tokens.json"));
            Assert.DoesNotContain(first.Token, stored, StringComparison.Ordinal);
        }

        s1.Agent.Partition();
        s2.Agent.Partition();
        var cluster = Sample.Cluster(2);
        s1.Agent.Show(cluster with { Nodes = [cluster.Nodes[0], cluster.Nodes[1] with { State = NodeState.Dead }] });
        var second = await RenewAsync(s1);
        Assert.Equal(3, second.Code);
        Assert.Equal(["s2"], Unconfirmed(second.Report));

        Connect(s1, s2);
        s2.Agent.Show(Sample.Cluster(3, node: "s2") with { View = new("3.s1", "s1", ["s1", "s2"]) });
        await Until.TrueAsync(() => AcceptsAsync(s2, second.Token), "s2 has the second token");
        Assert.False(await AcceptsAsync(s1, first.Token));
        Assert.True(await AcceptsAsync(s1, second.Token));
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public async Task StaleTokenFile_StaysInvalidAfterARestartWithoutContact()
    {
        const string Old = "the-token-that-setup-wrote";
        var file = Path.Combine(root, "api-token");
        await File.WriteAllTextAsync(file, Old);
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        await using var s1 = await ApiApplication.StartAsync();
        await using var s2 = await ApiApplication.StartAsync(
            ["--token-file", file], before: static api => api.Agent.Show(Sample.Cluster(node: "s2")));
        Connect(s1, s2);
        var renewal = await RenewAsync(s1);
        s1.Agent.Partition();

        await s2.RestartProgramAsync();

        Assert.False(await AcceptsAsync(s2, Old));
        Assert.True(await AcceptsAsync(s2, renewal.Token));
    }

    [Fact]
    public async Task UnwritableTokenFile_FailsWithoutATokenAndChangesNothing()
    {
        Directory.CreateDirectory(Path.Combine(root, "api"));

        var (code, token, _) = await RunAsync(
            "--state-dir", root, "--runtime-dir", root, "--token-file", Path.Combine(root, "missing", "token"));

        Assert.Equal((1, ""), (code, token));
        Assert.Empty(Directory.GetFiles(root, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task StoppedAgent_MakesTheRenewalIncomplete()
    {
        var (code, token, _) = await RunAsync("--state-dir", root, "--runtime-dir", root);

        Assert.Equal(3, code);
        Assert.StartsWith("ha_", token, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "#HA_API_TOKEN_FILE=/comment", "/var/lib/ha-api", "/setup")]
    [InlineData("/var/lib/ha-api/", "", "/var/lib/ha-api", "/setup")]
    [InlineData(null, "HA_API_TOKEN_FILE=\"/operator\"", "/var/lib/ha-api", "/operator")]
    [InlineData("/srv/other", "", "/srv/other", null)]
    public void Command_UsesTheSettingsOfTheInstalledService(
        string? named, string byOperator, string stateDirectory, string? tokenFile)
    {
        Directory.CreateDirectory($"{root}/etc/ha-appliance");
        Directory.CreateDirectory($"{root}/etc/default");
        File.WriteAllText($"{root}/etc/ha-appliance/ha-api.env", "HA_API_TOKEN_FILE=/setup\n");
        File.WriteAllText($"{root}/etc/default/ha-api", byOperator);

        Assert.Equal((stateDirectory, tokenFile), new InstalledService(root).Resolve(named));
    }

    private static void Connect(ApiApplication s1, ApiApplication s2)
    {
        s1.Agent.Peers.Add(s2.Agent);
        s2.Agent.Peers.Add(s1.Agent);
    }

    private static IEnumerable<string> Unconfirmed(string report) => report.Split('\n')
        .Where(static line => line.Contains("NOT CONFIRMED", StringComparison.Ordinal))
        .Select(static line => line.Split(':')[0]);

    private static async Task<bool> AcceptsAsync(ApiApplication api, string token)
    {
        using var client = api.NewClient(token);
        using var response = await client.GetAsync("/api/v1/session");
        return response.StatusCode == HttpStatusCode.OK;
    }

    private static Task<(int Code, string Token, string Report)> RenewAsync(ApiApplication api, params string[] more) =>
        RunAsync([.. more, "--state-dir", api.StateDirectory, "--runtime-dir", api.RuntimeDirectory,
            "--Api:RenewalSeconds=240"]);

    private static async Task<(int Code, string Token, string Report)> RunAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        using var errors = new StringWriter();
        var code = await Startup.RunAsync(CommandLine.Parse(["token", "--new", .. arguments]), output, errors);
        return (code, output.ToString().Trim(), errors.ToString());
    }
}
