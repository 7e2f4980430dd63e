using System.Text.Json.Nodes;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary><c>ha-agent apply</c> and <c>export</c> on the README's pair, as its clients see them.</summary>
public sealed class ApplyTests : PackageScenario
{
    private const string Vip = Laboratory.VirtualAddress, Main = LoadBalancerClient.HaproxyFile;
    private const string Canary = "kanarienvogel-0123456789";
    private const string Login = $$"""{ "users": [{ "name": "a", "password": "{{Canary}}" }] }""";
    private const int Unchanged = 0, Failed = 1, Rejected = 4, Changed = 5;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Frontend_BecomesAServiceWithoutAFailedRequest_AndFailingDocumentsChangeNothing()
    {
        using var servers = new WebServers(Lab);
        BootCluster();
        WaitUntilReadyForFailover(S2);
        S2.Run("ha-agent", "files", "put", Main, Main, "--wait");
        S2.Host.Write("/run/haproxy.cfg", S2.Host.Read(Main).Replace(Website, "", StringComparison.Ordinal));
        var document = $$"""
            { "files": [{ "path": "{{Main}}", "content": { "$file": "haproxy.cfg" } }],
              "services": [{ "id": "www", "listen": ["{{Vip}}:80"], "servers": [{ "address": "192.168.1.11:8000" }] }] }
            """;
        string Export() => S2.Run("ha-agent", "export", "--secrets", "/run/before");
        var (before, haproxy) = (Export(), S2.Host.Read(Main));

        using (var clients = Wrk.Start(Lab, $"http://{Vip}/", pauseMs: 100, keepAlive: false))
        {
            Assert.StartsWith("/run/appliance.json:2: ",
                Apply(Rejected, document.Replace("\"id\"", "\"backendLines\": [\"bogus\"], \"id\""), "--dry-run"));
            Apply(Changed, document, "--dry-run");
            Assert.Equal((before, haproxy), (Export(), S2.Host.Read(Main)));
            Apply(Changed, document);
            var traffic = clients.Stop();
            Assert.True(traffic is { Requests: > 0, Failed: 0 }, traffic.Output);
        }

        Apply(Failed, """
            { "services": [], "users": [{ "name": "anna", "role": "viewer", "password": "a long passphrase" }],
              "fileSets": [{ "name": "a", "directories": ["/etc/a"], "validate": ["true"],
                "reload": ["test", "!", "-e", "/etc/a/b"] }],
              "files": [{ "path": "/etc/a/b", "content": "c" }] }
            """, "--prune");
        Apply(Unchanged, document.Replace("\"files\"", "\"users\": [], \"files\""), "--prune");
        Assert.Equal("web1", SiteResponse.Get(Lab, $"http://{Vip}/").Body);

        Apply(Changed, before, "--prune");
        Apply(Failed, document.Replace(":8000", ":8009", StringComparison.Ordinal));
        Assert.Equal("hello", SiteResponse.Get(Lab, $"http://{Vip}/").Body);

        ExportAndApply(new Random(74), rounds: 2);
    }

    [Fact]
    public void ExportOfAnyAppliance_ChangesNothing_AndHasNoSecret()
    {
        BootCluster();
        WaitUntilReadyForFailover(S2);

        ExportAndApply(new Random(Rounds.Seed(7400)), rounds: 20);
    }

    private void ExportAndApply(Random random, int rounds)
    {
        S2.Shell("openssl req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN=a.test -keyout - >/run/a.pem");
        for (var round = 0; round < rounds; round++)
        {
            var document = Generate(random, round);
            Apply(Changed, document, "--prune", "--yes", "--force");
            var (state, export) = (State(), S2.Run("ha-agent", "export"));

            Apply(Unchanged, document, "--prune");
            Apply(Unchanged, export, "--prune");
            Apply(Unchanged, S2.Run("ha-agent", "export", "--secrets", "/run/secrets"), "--prune");

            Assert.Equal(state, State());
            Assert.All([Canary, "PRIVATE KEY", "$6$"], secret => Assert.DoesNotContain(secret, export));
            Eventually(() => S1.Run("ha-agent", "export") == export, () => S1.Run("ha-agent", "export"));
        }

        string State() => S2.Shell("ha-agent config history; ha-agent files history --set haproxy; pgrep -n haproxy");
    }

    private static string Generate(Random random, int round)
    {
        var services = JsonNode.Parse(File.ReadAllText(
            Path.Combine(Programs.RepositoryRoot, "tests/Ha.Packages.Tests/every-service-field.json")))!.AsArray();
        services[0]!["requestHeaders"]![0]!["value"] = Canary;
        services[0]!["backendLines"]![0] = $"http-request set-header X-Api-Key {Canary}";
        var certificate = random.Next(2) == 0 ? """ "pem": { "$file": "a.pem" } """
            : $""" "source": "selfSigned", "names": ["N{random.Next(2)}.test"] """;
        var chosen = Some([.. services.Select(static service => service!.ToJsonString())]);
        var staff = $$"""{ "id": "staff", "access": { "basicAuth": {{Login}} } }""";
        return $$"""
            { "services": [{{chosen}}],
              "accessLists": [{{(chosen.Contains("staff", StringComparison.Ordinal) ? staff : Some(staff))}}],
              "certificates": [{ "name": "portal", {{certificate}}, {{Some("\"dashboard\": true")}} }],
              "files": [{ "path": "/etc/haproxy/round", "content": "{{round}} ü {{Canary}}\r\n" }, {{Some(
                """{ "path": "/etc/haproxy/a.pem", "content": { "$file": "a.pem" } }""",
                """{ "path": "/etc/haproxy/binary", "base64": "AP8K", "owner": "root:haproxy" }""",
                $$"""{ "path": "/etc/haproxy/tokens.map", "content": "{{Canary}}", "mode": "0640" }""")}}],
              "users": [{{Some($$"""{ "name": "anna", "role": "operator", "password": "{{Canary}}" }""")}}],
              "receivers": [{{Some($$"""{ "name": "a", "url": "http://192.168.1.2/{{Canary}}" }""")}}] }
            """;

        string Some(params string[] items) =>
            string.Join(',', items.Where(_ => random.Next(3) > 0).OrderBy(_ => random.Next()));
    }

    private string Apply(int expected, string document, params string[] options)
    {
        S2.Host.Write("/run/appliance.json", document);
        var result = S2.Try(["ha-agent", "apply", "/run/appliance.json", "--exit-code", .. options]);
        Assert.True(result.ExitCode == expected, $"{result.ExitCode}: {result.Output}{result.Error}{document}");
        return result.Error;
    }
}
