using System.Net.Sockets;
using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>Services that affect each other, on the installed package with systemd's HAProxy.</summary>
public sealed class ServiceCombinationTests : PackageScenario
{
    private const string Vip = Laboratory.VirtualAddress, First = "192.168.1.11:7100", Second = "192.168.1.12:7100";

    private string Token => field ??= S1.Run("cat", "/etc/ha-appliance/api-token").Trim();

    [Fact]
    public void DatabasesDrainsCertificatesAndRawRules_AreUnaffectedByOtherChanges()
    {
        using var addresses = new WebServers(Lab);
        using var second = Serve(Second, "second");
        BootCluster();
        new LoadBalancerClient(Lab.S1).WaitUntilCurrent();
        WaitForDashboards();

        var database = $"service add db --template database --listen {Vip}:5432 --server {First} --server {Second}"
            + " --writes all";
        Assert.Matches($"{First}: DOWN.*\n.*{Second}: UP", Agent($"{database} --dry-run"));
        Agent($"{database} --wait");
        Eventually(() => S1.StatusText().Contains(First), S1.StatusText);
        using var pooled = Connect(5432);
        Assert.Equal("second", Ask(pooled));
        using var first = Serve(First, "first");
        Eventually(() => !S1.StatusText().Contains(First), S1.StatusText);
        using (var later = Connect(5432)) Assert.Equal(("second", "second"), (Ask(later), Ask(pooled)));

        Agent($"service add app --mode tcp --listen {Vip}:7100 --server {First} --wait");
        using var drained = Connect(7100);
        Assert.Equal("first", Ask(drained));
        Agent($"haproxy drain app/{First} --force");
        AssertEachHostKeepsItsCertificate();
        var server = JsonNode.Parse(Api(Token, "GET", $"api/v1/haproxy/servers/ha.app/{First}"))!;
        Assert.True((int?)server["traffic"]?["sessions"] == 1, server.ToJsonString());

        // Several reloads later, the pooled connection is in an old worker.
        using (var later = Connect(5432)) Assert.Equal(("second", "second"), (Ask(later), Ask(pooled)));
        Agent($"haproxy maint db/{Second}");
        Eventually(() => Ask(pooled) is null, static () => "the pooled connection is still open");
        using (var later = Connect(5432)) Assert.Equal("first", Ask(later));

        AssertOperatorCannotDisableARawRule();
    }

    [Fact]
    public void AdministratorsCookieAlone_DownloadsNoBackup()
    {
        BootCluster();
        WaitForDashboards();
        Api(Token, "POST", "api/v1/accounts",
            """{"name":"alice","role":"administrator","password":"long enough pw"}""");

        var result = S2.Run("bash", "-c", $$"""
            cd /root; web=https://{{Vip}}:8080
            form() { grep -oP 'name="__RequestVerificationToken" value="\K[^"]+' | head -1; }
            token=$(curl -sk -c jar $web/sign-in | form)
            curl -sk -b jar -c jar -o /dev/null -w '%{http_code}\n' $web/sign-in \
                -d "_handler=sign-in&__RequestVerificationToken=$token&UserName=alice" -d 'Password=long enough pw'
            token=$(curl -sk -b jar $web/account | form)
            curl -sk -b jar $web/configuration/backup \
                -d "__RequestVerificationToken=$token&passphrase=twelve-characters&repeated=twelve-characters" \
                | head -c 8
            """);

        Assert.StartsWith("302", result);
        Assert.DoesNotContain("HABACKUP", result);
    }

    private static string? Ask(StreamReader connection)
    {
        try
        {
            connection.BaseStream.Write("\n"u8);
            return connection.ReadLine();
        }
        catch (IOException)
        {
            return null;
        }
    }

    private void AssertEachHostKeepsItsCertificate()
    {
        S1.Run("sh", "-c", "cd /root && openssl req -x509 -newkey rsa:2048 -nodes -days 90 -keyout pay.key "
            + "-out pay.crt -subj /CN=pay.example.test -addext subjectAltName=DNS:pay.example.test");
        Agent("certificate add pay --file /root/pay.crt --file /root/pay.key --wait");
        Agent("certificate add wild --self-signed --domain *.example.test --wait");
        foreach (var (name, certificate) in ((string, string)[])[("pay", "pay"), ("blog", "wild")])
        {
            Agent($"service add {name} --listen {Vip}:443 --host {name}.example.test --certificate {certificate} "
                + $"--server {WebServers.Address(1)} --wait");
        }

        Assert.Contains("subject=CN = pay.example.test", Lab.Client.Run("sh", "-c",
            $"openssl s_client -connect {Vip}:443 -servername pay.example.test </dev/null"));
    }

    private void AssertOperatorCannotDisableARawRule()
    {
        const string Oscar = """{"name":"oscar","password":"correct horse battery" """;
        const string Service =
            $$"""{"id":"internal","listen":["{{Vip}}:8020"],"servers":[{"address":"127.0.0.1:80"}]""";
        const string Path = "api/v1/services/internal?wait=true";
        Api(Token, "POST", "api/v1/accounts", Oscar + ""","role":"operator"}""");
        var session = (string)JsonNode.Parse(Api("", "POST", "auth/v1/password", Oscar + "}"))!["token"]!;
        Api(Token, "PUT", Path, Service + ""","backendLines":["http-request deny unless { src 10.0.0.0/8 }"]}""");

        Assert.Contains("403", Api(session, "PUT", Path, Service + ""","backendLines":["***"],"mode":"tcp"}"""));

        Assert.Equal(403, SiteResponse.Get(Lab, $"http://{Vip}:8020/").Status);
    }

    private string Agent(string arguments) => S1.Run(["ha-agent", .. arguments.Split(' ')]);

    private string Api(string token, string method, string path, string? body = null) => Lab.Client.Run(
    [
        "curl", "-sk", "-m", "60", "-X", method, "-H", $"Authorization: Bearer {token}",
        .. body is null ? [] : (string[])["--json", body], $"https://{Vip}:8443/{path}",
    ]);

    private Daemon Serve(string address, string name) => Lab.Gateway.StartServer(name, "socat",
        $"TCP-LISTEN:7100,bind={address.Split(':')[0]},fork,reuseaddr", $"SYSTEM:while read l; do echo {name}; done");

    private StreamReader Connect(int port) => NetworkNamespace.Run(Lab.Client.Namespace,
        () => new StreamReader(new TcpClient(Vip, port) { ReceiveTimeout = 30_000 }.GetStream()));
}
