using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab.LoadBalancing;
using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.Packages.Tests;

/// <summary>A change or a setup works completely, or changes nothing; a node repairs its own files.</summary>
public sealed class AtomicChangeTests : PackageScenario
{
    private const string Readdress = "systemctl stop ha-agent; route=$(ip route show default); "
        + "ip address del 192.168.1.203/24 dev eth0; ip address add 192.168.1.213/24 dev eth0; ip route replace $route";

    private const string Vip = "192.168.1.100", Edited = "/run/edited.json";
    private const string Generated = "/etc/haproxy/ha-appliance/services.cfg";
    private const string Document = "/var/lib/ha-appliance/cluster.json";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void FailingChanges_LeaveTheSiteServed_AndDamagedFilesReturn()
    {
        BootWithShop();
        var before = S2.Run("ha-agent", "config", "show");
        var moved = JsonNode.Parse(before.Replace(Vip, "192.168.1.101", StringComparison.Ordinal))!;
        moved["services"]![0]!["backendLines"] = new JsonArray("bogus");
        S2.Host.Write(Edited, moved.ToJsonString());
        AssertExit(6, S2, $"config check {Edited}");
        AssertExit(6, S2, $"config set {Edited} --wait");

        S2.Host.Write(Edited, $$"""
            { "id": "other", "listen": ["{{Vip}}:81"], "hosts": ["other.test"],
              "frontendLines": ["http-request deny unless { req.hdr(x-ha-probe) -m found }"] }
            """);
        AssertExit(4, S2, $"service add other --file {Edited} --server 192.168.1.2:80 --wait");
        AssertExit(4, S2, $"service add other --file {Edited} --server 192.168.1.2:80 --dry-run");
        AssertExit(4, S2, "service set shop --server 192.168.1.2:8009 --wait");
        Assert.Equal(before, S2.Run("ha-agent", "config", "show"));
        Assert.Equal("hello", Shop());

        S2.Shell($"systemctl stop ha-agent && truncate -s 0 {Generated} && truncate -s 99 {Document} && hostname lb2 "
            + "&& systemctl start ha-agent");
        WaitUntilReadyForFailover(S2);
        S1.Host.Die();
        Eventually(() => Shop() == "hello", S2.StatusText);
        Assert.Equal(99, S2.Host.Read($"{Document}.damaged").Length);
    }

    [Fact]
    public void AddressThatCannotStart_IsUndone_AndAServiceWithoutAListenerIsDown()
    {
        BootWithShop();
        var document = JsonNode.Parse(S2.Run("ha-agent", "config", "show"))!;
        document["resources"]!.AsArray().Single(static one => (string?)one!["id"] == "vip")!["parameters"]!
            ["interface"] = "eth9";
        S2.Host.Write(Edited, document.ToJsonString());
        AssertExit(6, S2, $"config check {Edited}");
        // The interface exists, but is down.
        foreach (var server in Both) server.Shell("ip link add eth9 type veth");
        AssertExit(1, S2, $"config set {Edited} --wait");
        Assert.Equal("hello", Shop());

        foreach (var server in Both) server.Shell($"echo '# edited' >{Generated} && systemctl reload haproxy");
        Eventually(() => S1.Try("ha-agent", "status", "--json").Output.Contains(ServiceFinding.NoListener),
            S1.StatusText);
        var listed = JsonNode.Parse(S1.Run("ha-agent", "service", "list", "--json"))!;
        Assert.Equal("down", (string?)listed[0]!["health"]!["state"]);
    }

    [Fact]
    public void ForeignAddresses_AreRejected_AndAnUnsavedChangeIsReportedAsActive()
    {
        BootWithShop();
        AssertExit(0, S1, "switchover --to s2");
        var before = S1.Run("ha-agent", "config", "show");
        Lab.Gateway.Run("ip", "address", "add", "192.168.1.77/24", "dev", "eth0");
        foreach (var (server, address) in new[] { (S1, "10.71.0.100"), (S2, "10.71.0.100"), (S1, "192.168.1.77") })
        {
            server.Host.Write(Edited, before.Replace(Vip, address, StringComparison.Ordinal));
            AssertExit(6, server, $"config check {Edited}");
            AssertExit(6, server, $"config set {Edited} --wait");
        }

        AssertExit(6, S1, "service add other --listen 192.168.1.77:82 --server 192.168.1.2:80 --wait");
        Assert.Equal(("s2", before), (ServedBy(), S1.Run("ha-agent", "config", "show")));

        S1.Shell("mount -t tmpfs -o ro none /var/lib/ha-appliance/cluster-history");
        AssertExit(1, S1, $"service add other --listen {Vip}:82 --server 192.168.1.2:80 --wait");
        Assert.Equal("hello", Shop(82));
        Eventually(() => S2.Try("ha-agent", "status", "--json").Output.Contains(ServiceFinding.ConfigurationUnsaved),
            S2.StatusText);
    }

    [Fact]
    public void FailedServers_GetNoClient_AfterAnOutsideReload_OrBeforeADatabasesFirstCheck()
    {
        BootWithShop();
        // The first check of the absent server takes seconds to fail.
        AssertExit(0, S1, $"service add db --mode tcp --balance first --listen {Vip}:82 --check http --check-port 80 "
            + "--server 192.168.1.77:80 --server 192.168.1.2:80 --wait");
        const string States = "/etc/haproxy/ha-appliance/server-state";
        Eventually(() => S1.Host.Read(States).Contains("192.168.1.77"), S1.StatusText);
        var oldWorker = Worker(S1);
        // The command only sends a signal, and HAProxy reports no servers while it reloads.
        S1.Run("systemctl", "reload", "haproxy");
        Eventually(() => Worker(S1) is { } worker && worker != oldWorker, S1.StatusText);
        Assert.Equal("down", FirstServer(S1));

        AssertExit(0, S2, "standby s2 --wait");
        AssertExit(0, S2, "online s2 --wait");
        Assert.Equal("down", FirstServer(S2));
        S1.Host.Die();
        Eventually(() => Shop(82) == "hello", S2.StatusText);

        // HAProxy would take a saved state for a fatal warning.
        S2.Shell("systemctl stop ha-agent; printf 'global\\n zero-warning\\n' >>/etc/haproxy/haproxy.cfg; "
            + "systemctl start ha-agent");
        Eventually(() => Shop(82) == "hello", S2.StatusText);
        AssertExit(0, S2, "service add-server shop 192.168.1.2:81 --force --wait");

        static JsonNode Live(Server on) => JsonNode.Parse(on.Run("ha-agent", "haproxy", "--json"))!["live"]![0]!;

        static int? Worker(Server server) => (int?)Live(server)["process"]?["pid"];

        static string? FirstServer(Server server) => (string?)Live(server)["backends"]!.AsArray()
            .Single(static backend => (string?)backend!["name"] == "ha.db")!["servers"]![0]!["state"];
    }

    [Fact]
    public void SetupJoinAndRestore_RefuseWhatCannotWork_AndOfferTheWayOut()
    {
        const string Setup = $"setup --address {Vip}/24 --service haproxy --peer s2";
        Parallel.ForEach(Both, server =>
        {
            BootBlank(server);
            server.Shell($"printf 'frontend own\\n bind {server.Host.Address}:8443\\n' >>/etc/haproxy/haproxy.cfg");
            StartWebsite(server);
        });
        AssertExit(1, S1, Setup);
        using (var setup = S1.Start(["ha-agent", .. Setup.Split(' '), "--api-port", "9443"]))
            Assert.NotNull(Record.Exception(() => S2.Join(setup)));
        S2.Shell("test ! -e /etc/ha.d/ha.cf && systemctl is-active haproxy");

        S1.Shell("sed -i 's/bind .*:8443/bind *:8443/' /etc/haproxy/haproxy.cfg && systemctl reload haproxy");
        using (var invitation = S1.Start("ha-agent", "setup", "--invite")) S2.Join(invitation);
        Assert.All(Both, server => Eventually(() => Lab.Client.Try(
            "curl", "-skf", $"https://{server.Host.Address}:9443/health/ready").ExitCode == 0, server.StatusText));

        AssertExit(0, S2, "backup /var/outdated");
        foreach (var server in Both)
            server.Shell("printf 'auth 9\\n9 sha256 %064d\\n' 4711 >/etc/ha.d/authkeys; systemctl stop ha-agent");
        foreach (var server in Both) server.Shell("systemctl start ha-agent");
        WaitUntilReadyForFailover(S2);
        AssertExit(0, S2, "restore /var/outdated --force");
        WaitUntilReadyForFailover(S2);

        AssertExit(0, S2, "backup /var/backup");
        S2.Shell("systemctl stop ha-agent");
        AssertExit(1, S2, "restore /var/outdated --force");
        S2.Shell(Readdress);
        AssertExit(1, S2, "restore /var/backup --force");
        AssertExit(0, S1, "node replace s2 192.168.1.213");
        AssertExit(0, S2, "restore /var/backup --force --new-address 192.168.1.203=192.168.1.213");
        WaitUntilReadyForFailover(S2);
        Assert.Contains("https://192.168.1.213:9443", S2.Host.Read("/etc/ha-appliance/ha-web.env"));
    }

    [Fact]
    public void SetupJoinAndRestore_ThatFailHalfway_LeaveTheHostAsItWas()
    {
        const string Setup = $"setup --address {Vip}/24 --service haproxy --peer s2";
        Parallel.ForEach(Both, server =>
        {
            BootBlank(server);
            server.Shell($"echo '# of {server.Host.Name}' >>/etc/haproxy/haproxy.cfg");
            StartWebsite(server);
        });
        S1.Shell("systemd-run -u other socat -u UDP4-RECV:694 /dev/null");
        Eventually(() => S1.Run("ss", "-Huln").Contains(":694"), S1.StatusText);
        AssertExit(1, S1, Setup);
        S1.Shell("systemctl stop other && test ! -e /etc/ha.d/ha.cf");
        AssertUndone(S1, "ha-web", () => AssertExit(1, S1, Setup));
        AssertUndone(S1, "ha-agent", () => AssertExit(1, S1, Setup));
        using (var setup = S1.Start(["ha-agent", .. Setup.Split(' ')]))
            AssertUndone(S2, "ha-agent", () => Assert.NotNull(Record.Exception(() => S2.Join(setup))));

        AssertExit(1, S1, "backup /run/backup");
        S2.Host.Write("/run/backup.txt", S1.Shell("base64 /run/backup"));
        S2.Shell("base64 -d /run/backup.txt >/run/backup");
        AssertUndone(S2, "ha-api", () => AssertExit(1, S2, "restore /run/backup"));
        AssertUndone(S2, "ha-agent", () => AssertExit(1, S2, "restore /run/backup"));
        AssertExit(0, S2, "restore /run/backup");
        WaitUntilReadyForFailover(S2);

        static void AssertUndone(Server server, string failing, Action step)
        {
            const string State = """
                find /etc/ha* /var/lib/ha-* /var/tmp/ha-* -printf '%p %m %u %g\n' -type f -exec cksum {} + | sort
                systemctl is-enabled haproxy ha-agent ha-api ha-web; pgrep -c '^ha-'; curl -s http://127.0.0.1/
                """;
            var (before, folder) = (server.Shell(State), $"/run/systemd/system/{failing}.service.d");
            server.Shell($"mkdir {folder}; printf '[Service]\\nExecStart=\\nExecStart=/bin/false\\n' >{folder}/a.conf; "
                + "systemctl daemon-reload");
            step();
            Assert.Equal(before.Split('\n'), server.Shell(State).Split('\n'));
            server.Shell($"rm -r {folder}; systemctl daemon-reload");
        }
    }

    [Fact]
    public void FileThatFailsTheChecksOfAService_IsUndone_WhileTheSecondNodeServes()
    {
        const string Own = "/etc/haproxy/haproxy.cfg";
        BootWithShop();
        S1.Shell($"ha-agent files add {Own} --wait && ha-agent switchover --to s2");
        var original = S1.Host.Read(Own);
        S1.Host.Write(Edited, $"{original}frontend inner\n bind 127.0.0.1:90\n http-request return status 200\n");
        AssertExit(0, S1, $"files put {Own} {Edited} --wait");
        AssertExit(0, S1, $"service add inner --mode tcp --listen {Vip}:82 --server 127.0.0.1:90 --wait");
        Eventually(() => S1.Run("ha-agent", "haproxy", "--json") is var live && !live.Contains("\"INI\""),
            S1.StatusText);

        S1.Host.Write(Edited, original);
        AssertExit(4, S1, $"files put {Own} {Edited} --wait");

        Assert.Equal(200, SiteResponse.Get(Lab, $"http://{Vip}:82/").Status);
        Assert.All(Both, static server => Assert.Contains("frontend inner", server.Host.Read(Own)));
    }

    [Fact]
    public async Task LastServer_IsGuardedInEveryInterface()
    {
        BootWithShop();
        WaitForDashboards();
        AssertExit(0, S1, "service set shop --server 192.168.1.2:80,name=a --server 192.168.1.202:80,name=b --wait");
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.SignInAsync(S2, S2.Host.Address);
        await page.ClickAsync("nav.pages a[href=haproxy]");
        await page.GetByRole(AriaRole.Button, new() { Name = "Edit ha.shop/a" }).ClickAsync();
        await page.Locator(".server-actions").GetByRole(AriaRole.Button, new() { Name = "Disable" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog, new() { Name = "Disable shop/a?" });
        await Assertions.Expect(dialog).ToBeVisibleAsync();

        AssertExit(0, S2, "service drain shop b --wait");

        AssertExit(4, S2, "service drain shop a --wait");
        Assert.Equal(409, S2.Rest("PUT", "haproxy/servers/shop/a/state", "--json", """{"state":"drain"}""").Status);
        Assert.Equal(404, S2.Rest("PUT", "haproxy/servers/shop/c/state", "--json", """{"state":"drain"}""").Status);
        AssertExit(4, S2, "haproxy maint shop/a");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Disable shop/a" }).ClickAsync();
        await Assertions.Expect(dialog).ToContainTextAsync(ChangeMessages.ChangeLeavesNoServer("shop").Text[1..]);
        await ClientBrowser.PictureAsync(page, "last-server");
        Assert.Equal("hello", Shop());
    }

    [Fact]
    public async Task NodeWithANewAddress_HasADashboardWithoutItsPeer()
    {
        BootCluster();
        S2.Shell(Readdress);
        AssertExit(0, S1, "node replace s2 192.168.1.213");
        S2.Shell("systemctl restart ha-agent ha-api ha-web");
        WaitUntilReadyForFailover(S2);
        S1.Host.Die();
        SiteResponse.WaitFor(Lab, $"https://{Vip}:8443/health/ready", static _ => true, "--insecure");
        SiteResponse.WaitFor(Lab, $"https://{Vip}:8080/sign-in", static _ => true, "--insecure");

        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.SignInAsync(S2, Vip);

        await Assertions.Expect(page.Locator("main")).ToContainTextAsync(Vip);
    }

    private static void AssertExit(int code, Server server, string command)
    {
        var result = server.Try(["ha-agent", .. command.Split(' ')]);
        Assert.True(result.ExitCode == code, result.ToString());
    }

    private void BootWithShop()
    {
        BootCluster();
        new LoadBalancerClient(Lab.S1).WaitUntilCurrent();
        AssertExit(0, S1, $"service add shop --listen {Vip}:81 --server 192.168.1.2:80 --wait");
    }

    private string Shop(int port = 81) =>
        Lab.Client.Try("curl", "-s", "-m", "2", $"http://{Vip}:{port}/").Output.Trim();
}
