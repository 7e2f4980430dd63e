using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>A cluster of the previous release and the package of this build.</summary>
public sealed class MixedVersionTests : PackageScenario
{
    private const string Agent = "/usr/lib/ha-appliance/ha-agent";

    // s1 creates the cluster, coordinates it and serves first; s2 joins.
    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void EachVersionCommandsReplicatesAndTakesOver_AndTheUpgradeInterruptsNothing(string released)
    {
        var (old, current) = released == "s1" ? (S1, S2) : (S2, S1);
        BootBoth();
        Parallel.Invoke(() => Release.InstallPackageOn(old, Release.Previous), () => current.Install());
        Assert.NotEqual(current.Run("sha256sum", Agent), old.Run("sha256sum", Agent));
        SetUpAsTheReadmeSays();
        WaitUntilServedBy(S1);
        WaitUntilBothAreOnline();

        foreach (var (one, other) in new[] { (S1, S2), (S2, S1) })
        {
            AssertConfigurationReplicates(one, other);
            AssertUsersReplicate(one, other);
        }

        SwitchOver(S1, S2);
        SwitchOver(S2, S1);
        FailOver(S1, S2);
        FailOver(S2, S1);

        using var probe = new Probe(Lab);
        var from = LabClock.Now;
        old.Install();
        Assert.Equal(current.Run("sha256sum", Agent), old.Run("sha256sum", Agent));
        WaitUntilBothAreOnline();
        Assert.Empty(probe.Recording.Broken(from));
        Assert.Equal("", Lab.Vip.Ownership.Since(from));
    }

    private void SwitchOver(Server from, Server to)
    {
        to.Run("ha-agent", "standby", from.Host.Name, "--wait");
        WaitUntilServedBy(to);
        from.Run("ha-agent", "online", from.Host.Name, "--wait");
    }

    private void FailOver(Server from, Server to)
    {
        WaitUntilServedBy(from);
        from.Host.Die();
        WaitUntilServedBy(to);
        from.Boot();
        WaitUntilBothAreOnline();
    }

    private static void AssertConfigurationReplicates(Server from, Server to)
    {
        var document = JsonNode.Parse(from.Run("ha-agent", "config", "show"))!;
        var threshold = from.Host.Name == "s1" ? 7 : 8;
        (document["resourceDefaults"] ??= new JsonObject())["migrationThreshold"] = threshold;
        from.Host.Write("/etc/changed.json", document.ToJsonString());
        from.Run("ha-agent", "config", "set", "/etc/changed.json", "--wait");

        LabClock.WaitUntil(() => (int?)JsonNode.Parse(to.Run("ha-agent", "config", "show"))!
            ["resourceDefaults"]?["migrationThreshold"] == threshold, Soon, () => to.Run("ha-agent", "status"));
    }

    private static void AssertUsersReplicate(Server from, Server to)
    {
        var shared = from.Run("cat", "/etc/ha-appliance/api-token").Trim();
        WaitForStatus(from, shared, 200);
        var user = JsonNode.Parse(Call(from, shared, "users", "--fail-with-body",
            "--json", $$"""{"name":"made on {{from.Host.Name}}"}""").Output)!;
        var token = (string)user["token"]!;
        WaitForStatus(to, token, 200);

        Assert.Equal(0, Call(to, shared, $"users/{user["id"]}", "--fail", "--request", "DELETE").ExitCode);
        WaitForStatus(from, token, 401);
    }

    private static void WaitForStatus(Server server, string token, int status) => LabClock.WaitUntil(
        () => Call(server, token, "session", "--output", "/dev/null", "--write-out", "%{http_code}").Output
            == $"{status}",
        Soon, () => $"the API of {server.Host.Name} does not answer {status}: {Call(server, token, "session")}");

    private static CommandResult Call(Server server, string token, string route, params string[] options) =>
        server.Try(["curl", "--insecure", "--silent", "--max-time", "30", "--oauth2-bearer", token, .. options,
            $"https://127.0.0.1:8443/api/v1/{route}"]);

    private void WaitUntilBothAreOnline()
    {
        foreach (var server in (Server[])[S1, S2])
        {
            LabClock.WaitUntil(() => server.Try("ha-agent", "status", "--json").Output is { Length: > 0 } json
                && JsonNode.Parse(json) is { } cluster && cluster["transition"] is null
                && cluster["view"]?["members"] is JsonArray { Count: 2 }
                && cluster["nodes"]!.AsArray().All(static node => (string?)node!["state"] == "online"),
                Soon, () => server.Try("ha-agent", "status").ToString());
        }
    }
}
