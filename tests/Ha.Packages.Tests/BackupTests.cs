using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Packages.Tests;

/// <summary>Backup, restore and support bundle on the installed package.</summary>
public sealed class BackupTests : PackageScenario
{
    private const string Passphrase = "correct horse battery";
    private const string Certificate = "/etc/ssl/private/www.example.test.pem";
    private const string Archive = "/var/backups/cluster";

    // An HAProxy that the agent starts itself, which the distribution's unit must make room for.
    private const string WithoutUnit = """
        {
          "options": { "noQuorumPolicy": "ignore" },
          "resources": [
            { "id": "own-haproxy", "type": "builtin:haproxy" },
            { "id": "address", "type": "builtin:vip",
              "parameters": { "address": "192.168.1.100", "prefix": "24", "interface": "eth0" } }
          ],
          "clones": [ { "id": "haproxies", "resource": "own-haproxy" } ],
          "colocations": [ { "id": "with-haproxy", "resource": "address", "with": "haproxies" } ]
        }
        """;

    private string token = "";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OneArchive_RestoresTwoBlankHosts_WithServiceDashboardUsersReceiversAuditAndHistory()
    {
        BootCluster();
        token = S1.Host.Read("/etc/ha-appliance/api-token").Trim();
        AddTlsAndAPassword();
        Eventually(() => Both.All(server => Get(server, "cluster") is not null), () => Journal(S1));
        var user = (string)Post(S1, "users", """{"name":"user1","rights":["operate"]}""")["token"]!;
        Post(S2, "webhooks", """{"url":"http://192.168.1.2/hook/canary-path"}""");
        Post(S2, "accounts", """{"name":"anna","password":"canary of anna","role":"viewer"}""");
        Eventually(() => Both.All(server => Count(server, "webhooks") == 1 && Count(server, "users") == 1
            && Count(server, "accounts") == 1 && Count(server, "events") > 0), () => Journal(S1));
        var oldEvent = (string)Get(S1, "events")!["items"]![0]!["id"]!;
        var haCf = Both.Select(static server => server.Host.Read("/etc/ha.d/ha.cf")).ToList();

        CheckSupportBundle(user);
        var downloaded = Download();
        S2.Host.Write("/etc/variant.json", WithoutUnit);
        S2.Shell("ha-agent config set /etc/variant.json --expect 1.0 --force --reason variant --no-wait");
        Eventually(() => S2.Host.Read("/var/lib/ha-appliance/cluster.json").Contains("own-haproxy"), () => Status(S2));
        var variant = BackUpWithoutS1();

        ReplaceBoth(downloaded);
        CheckRejections();
        Parallel.Invoke(
            () => S1.Shell($"ha-agent restore {Archive} --passphrase-file - <<<'{Passphrase}'"),
            () => RestoreOnATerminal(S2));

        WaitUntilRestored();
        Assert.Equal(haCf, Both.Select(static server => server.Host.Read("/etc/ha.d/ha.cf")));
        Assert.NotEqual(S1.Shell("od /var/lib/ha-appliance/uuid"), S2.Shell("od /var/lib/ha-appliance/uuid"));
        foreach (var server in Both)
        {
            Assert.Equal("user1", (string?)Get(server, "session", user)?["name"]);
            Assert.Equal(1, Count(server, "webhooks"));
            Assert.NotNull(Get(server, $"events/{Uri.EscapeDataString(oldEvent)}"));
        }

        Eventually(() => Both.All(server => Count(server, "audit") == 3), () => Journal(S1));
        Assert.All(Both, server => Assert.Equal(
            ["POST /api/v1/accounts", "POST /api/v1/webhooks", "POST /api/v1/users"], Audit(server)));
        Assert.All(Both, server => Assert.Equal("anna", (string?)Get(server, "session", SignIn(server))?["name"]));
        Assert.Equal(4, S1.Try("ha-agent", "restore", Archive).ExitCode);

        // s1 is forced over its running cluster; s2 is blank again. The archive has no files of s1.
        Replace(S2, variant);
        File.WriteAllBytes(S1.Host.PathOf(Archive), variant);
        Parallel.Invoke(() => S1.Run("ha-agent", "restore", Archive, "--force"),
            () => S2.Run("ha-agent", "restore", Archive));

        WaitUntilRestored();
        Assert.Equal(haCf, Both.Select(static server => server.Host.Read("/etc/ha.d/ha.cf")));
        Assert.All(Both, static server =>
            Assert.Equal("inactive\n", server.Try("systemctl", "is-active", "haproxy").Output));
    }

    private void AddTlsAndAPassword()
    {
        S1.Shell("mkdir -p /etc/ssl/private; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes "
            + $"-subj /CN=www.example.test -keyout - -out - >{Certificate} 2>/dev/null");
        foreach (var server in Both)
        {
            server.Host.Write(Certificate, S1.Host.Read(Certificate), UnixFileMode.UserRead | UnixFileMode.UserWrite);
            server.Host.Write("/etc/haproxy/haproxy.cfg", server.Host.Read("/etc/haproxy/haproxy.cfg")
                .Replace("bind *:80\n", $"bind *:80\n    bind *:443 ssl crt {Certificate}\n")
                + "userlist admins\n    user admin insecure-password canary-password\n");
        }
    }

    private void CheckSupportBundle(string user)
    {
        var result = S1.Try("ha-agent", "support-bundle", "/root/bundle.tar.gz");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        var names = S1.Shell(
            "mkdir /root/bundle; cd /root/bundle; tar -xvzf ../bundle.tar.gz; sha256sum -c SHA256SUMS");
        Assert.DoesNotContain(".error", names, StringComparison.Ordinal);
        foreach (var node in (string[])["s1", "s2"])
        {
            string Read(string name) => S1.Run("cat", $"/root/bundle/nodes/{node}/{name}");
            Assert.Equal(node, (string?)JsonNode.Parse(Read("snapshot.json"))!["snapshot"]!["node"]);
            Assert.Contains("192.168.1.100", Read("config/cluster.json") + Read("events.jsonl"));
            Assert.IsType<JsonArray>(JsonNode.Parse(Read("incidents.json"))!["incidents"]!["incidents"]);
            Assert.Contains("server web1", Read("config/haproxy/etc/haproxy/haproxy.cfg"));
            Assert.Contains("Starting", Read("logs/ha-agent.service.log"));
        }

        var key = S1.Host.Read("/etc/ha.d/authkeys").Trim().Split(' ')[^1];
        Assert.All([key, token, user, "canary", "PRIVATE KEY"],
            secret => Assert.Equal("", S1.Try("grep", "-rF", "--", secret, "/root/bundle").Output));
    }

    private byte[] Download()
    {
        S1.Run("curl", "-skf", "-H", $"Authorization: Bearer {token}", "-o", Archive, "--create-dirs",
            "--json", $$"""{"passphrase":"{{Passphrase}}"}""", "https://127.0.0.1:8443/api/v1/backups");
        Eventually(() => S1.Run("ls", "-A", "/var/lib/ha-appliance/outgoing") == "", () => "the archive is kept");
        return File.ReadAllBytes(S1.Host.PathOf(Archive));
    }

    private byte[] BackUpWithoutS1()
    {
        S1.Host.Die();
        Eventually(() => Get(S2, "nodes/s1")?["state"]?.ToString() == "dead", () => Status(S2));
        var bundle = S2.Try("ha-agent", "support-bundle", "/root/bundle.tar.gz");
        Assert.Equal((1, true), (bundle.ExitCode, bundle.Error.Contains("s1", StringComparison.Ordinal)));
        Assert.NotNull(JsonNode.Parse(S2.Shell("tar -xOzf /root/bundle.tar.gz manifest.json"))!["missingNodes"]!["s1"]);
        Assert.Equal(1, S2.Try("sh", "-c", $"mkdir -p /var/backups; ha-agent backup {Archive}").ExitCode);
        Assert.Equal("600\n", S2.Run("stat", "-c", "%a", Archive));
        return File.ReadAllBytes(S2.Host.PathOf(Archive));
    }

    private void CheckRejections()
    {
        S1.Shell($"head -c -100 {Archive} >/root/cut; echo '{Passphrase}' >/root/right; echo wrong >/root/wrong");
        (string Arguments, int Code)[] attempts =
        [
            (Archive, 2), ($"{Archive} --passphrase-file /root/wrong", 1),
            ("/root/cut --passphrase-file /root/right", 1),
            ($"{Archive} --passphrase-file /root/right --node s9", 6),
            ($"{Archive} --passphrase-file /root/right --check", 0),
        ];
        Assert.All(attempts, attempt =>
            Assert.Equal(attempt.Code, S1.Try(["ha-agent", "restore", .. attempt.Arguments.Split(' ')]).ExitCode));
        Assert.Equal("", S1.Shell("ls -d /etc/ha.d/* /var/lib/ha-* /var/tmp/ha-agent-* 2>/dev/null; true"));
    }

    private static void RestoreOnATerminal(Server server)
    {
        using var terminal = server.Start("script", "-qec", $"ha-agent restore {Archive}", "/dev/null");
        var output = "";
        while (!output.EndsWith("Passphrase:", StringComparison.Ordinal)
            && terminal.StandardOutput.Read() is >= 0 and var letter) output += (char)letter;
        terminal.StandardInput.Write(Passphrase + "\n");
        terminal.StandardInput.Flush();
        output += terminal.StandardOutput.ReadToEnd();
        terminal.WaitForExit();
        Assert.True(terminal.ExitCode == 0, output);
        Assert.DoesNotContain(Passphrase, output, StringComparison.Ordinal);
    }

    private void ReplaceBoth(byte[] archive)
    {
        S2.Host.Die();
        Parallel.ForEach(Both, server => Replace(server, archive));
    }

    private static void Replace(Server server, byte[] archive)
    {
        BootBlank(server);
        server.Run("mkdir", "-p", "/var/backups");
        File.WriteAllBytes(server.Host.PathOf(Archive), archive);
    }

    private void WaitUntilRestored()
    {
        Eventually(() => Curl("%{http_code}", $"https://{Laboratory.VirtualAddress}/") == "200", () => Status(S1));
        foreach (var server in Both)
        {
            Eventually(() => Get(server, "cluster")?["view"]?["members"]?.AsArray().Count == 2
                && Curl("%{http_code}", $"https://{server.Host.Address}:8080/sign-in") == "200", () => Journal(server));
            Assert.Equal("disabled\nenabled\nenabled\nenabled\n",
                server.Try("systemctl", "is-enabled", "haproxy", "ha-agent", "ha-api", "ha-web").Output);
        }
    }

    private string SignIn(Server server) => (string)JsonNode.Parse(Lab.Client.Run("curl", "-skf", "--json",
        """{"name":"anna","password":"canary of anna"}""",
        $"https://{server.Host.Address}:8443/auth/v1/password"))!["token"]!;

    private IEnumerable<string> Audit(Server server) => Get(server, "audit?order=time")!["items"]!.AsArray()
        .Select(static entry => (string)entry!["request"]!);

    private int? Count(Server server, string path) => Get(server, path)?["items"]?.AsArray().Count;

    private JsonNode? Get(Server server, string path, string? bearer = null) =>
        Request(server, path, bearer ?? token) is { ExitCode: 0 } result ? JsonNode.Parse(result.Output) : null;

    private JsonNode Post(Server server, string path, string body)
    {
        var result = Request(server, path, token, "--json", body);
        Assert.True(result.ExitCode == 0, result.Output);
        return JsonNode.Parse(result.Output)!;
    }

    private CommandResult Request(Server server, string path, string bearer, params string[] options) =>
        Lab.Client.Try(["curl", "-sk", "--fail-with-body", "-m", "30", "-H", $"Authorization: Bearer {bearer}",
            .. options, $"https://{server.Host.Address}:8443/api/v1/{path}"]);

    private string Curl(string format, string url) =>
        Lab.Client.Try("curl", "-sk", "-m", "10", "-o", "/dev/null", "-w", format, url).Output;

    private static string Status(Server server) => server.Try("ha-agent", "status").Output;

    private static string Journal(Server server) =>
        Status(server) + server.Try("journalctl", "--no-pager", "-n", "30", "-u", "ha-api", "-u", "ha-web").Output;
}
