using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>
/// Runs every recipe of docs/operating/routine-tasks.md on one cluster that setup has built. A client sends requests
/// all the time, and none may fail.
/// </summary>
public sealed class OperationsManualTests : PackageScenario
{
    private const string HaproxyFile = "/etc/haproxy/haproxy.cfg";
    private const string NewAddress = "192.168.1.110";

    // The nodes have no mirror, so this repackages the installed HAProxy with a higher version in a local repository.
    private const string OfferNewerHaproxy = """
        set -e
        mkdir -p /tmp/tree/DEBIAN /var/lib/updates
        dpkg -L haproxy | grep '^/' | while read -r file; do [ ! -f "$file" ] || echo "$file"; done \
            | xargs cp --parents -P -t /tmp/tree
        for file in conffiles preinst postinst prerm postrm; do
            [ ! -e /var/lib/dpkg/info/haproxy.$file ] || cp /var/lib/dpkg/info/haproxy.$file /tmp/tree/DEBIAN/$file
        done
        dpkg -s haproxy | grep -E '^(Package|Version|Architecture|Maintainer|Description):' \
            | sed '/^Version:/s/$/+1/' >/tmp/tree/DEBIAN/control
        cd /var/lib/updates
        dpkg-deb -Znone --build /tmp/tree haproxy.deb
        { cat /tmp/tree/DEBIAN/control; echo 'Filename: ./haproxy.deb'; echo "Size: $(stat -c %s haproxy.deb)"
          echo "SHA256: $(sha256sum haproxy.deb | cut -d ' ' -f 1)"; } >Packages
        rm -f /etc/apt/sources.list.d/*
        echo 'deb [trusted=yes] file:/var/lib/updates ./' >/etc/apt/sources.list
        apt-get update
        """;

    private readonly ITestOutputHelper output;
    private readonly Server s3;
    private string token = "";

    public OperationsManualTests(ITestOutputHelper output) : base(nodes: 3)
    {
        this.output = output;
        s3 = new Server(Lab.Nodes[2]);
    }

    private Server[] Pair => [S1, S2];

    [Fact]
    public void EveryRecipe_HasItsEffect_AndNoRequestFails()
    {
        var backup = Array.Empty<byte>();
        // Each check gets a function that runs the recipe's commands and returns their output.
        (string Title, string[] NewOwners, Action<Func<string>> Check)[] recipes =
        [
            ("Publish a site", [], PublishSite),
            ("Change HAProxy's files", [], ChangeHaproxyFiles),
            ("Update HAProxy", [], UpdateHaproxy),
            ("Apply ha.cf", [], ApplyHaCf),
            ("Change the key", [], ChangeKey),
            ("Renew the API token", [], RenewToken),
            ("Move a service", ["s2", "s1"], MoveService),
            ("Run a failover drill", ["s2", "s1", "s2", "s1"], TryTakeover),
            ("Update a kernel", ["s2", "s1"], RunUntilReady),
            ("Suspend the cluster", [], RunUntilReady),
            ("Investigate an incident", [], ReadEvents),
            ("Collect a support bundle", [], CollectSupportBundle),
            ("Back up", [], run => backup = BackUp(run)),
            ("Restore a node", [], run => RestoreNode(run, backup)),
            ("Replace a node", [], ReplaceNode),
            ("Add a node", [], AddNode),
            ("Remove a node", [], RemoveNode),
            ("Resolve a configuration conflict", [], ChooseSide),
            ("Change an address", [], ChangeAddress),
            ("Add a service", [], AddService),
        ];
        // A busy machine may need more than the usual 10 s for the confirmations.
        var manual = Recipe.Manual.Replace(
            "# ha-agent token replace", "# Api__RenewalSeconds=90 ha-agent token replace", StringComparison.Ordinal);
        Assert.Equal(Recipe.Titles(manual).Order(StringComparer.Ordinal),
            recipes.Select(static recipe => recipe.Title).Order(StringComparer.Ordinal));

        BootCluster();
        token = S1.Run("cat", "/etc/ha-appliance/api-token").Trim();
        WaitUntilReady(Pair);
        var runner = new RecipeRunner((node, line) => Node(node).Start("bash", "-c", line),
            Reboot, output.WriteLine);
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(25), TimeSpan.FromMinutes(30), timeoutMs: 10_000);
        Assert.All(recipes, recipe =>
        {
            var began = LabClock.Now;
            output.WriteLine($"== {recipe.Title}");
            recipe.Check(() => runner.Run(Recipe.Read(manual, recipe.Title)));
            var ended = LabClock.Now;
            probe.WaitUntilAnsweredBy(S1.Host, ended, Soon);
            output.WriteLine($"== {recipe.Title}: {LabClock.Milliseconds(began, ended) / 1000:0} s");
            Assert.Equal(recipe.NewOwners, Lab.Vip.Ownership.Changes
                .Where(change => change.At >= began && change.Holds).Select(static change => change.Node));
            Assert.Empty(probe.Recording.Records.Where(request => request.End >= began && !request.IsAnswered)
                .Select(request => $"{request.Outcome} at {LabClock.Milliseconds(began, request.Start):0} ms"));
        });

        probe.Dispose();
        RemoveOldAddress();
    }

    private void PublishSite(Func<string> run)
    {
        run();
        Assert.Equal("200", Curl("%{http_code}", "https://192.168.1.100/"));
    }

    private void AssertHasTheSite(Server server)
    {
        const string State = "cd /etc/haproxy/ha-appliance && sha256sum services.cfg certs/shop.pem "
            + "&& ha-agent files history --json";
        Eventually(() => server.Try("sh", "-c", State).Output == S1.Shell(State), () => Status(server));
    }

    private void ChangeHaproxyFiles(Func<string> run)
    {
        S1.Shell($"(cat {HaproxyFile}; echo '    http-response set-header X-Edition second') >/root/new.cfg");
        run();
        foreach (var server in Pair)
            Eventually(() => Header(server.Host.Address, "x-edition") == "second", () => Status(server));
    }

    private void UpdateHaproxy(Func<string> run)
    {
        Parallel.ForEach(Pair, static server => server.Shell(OfferNewerHaproxy));
        run();
        foreach (var server in Pair)
        {
            Assert.EndsWith("+1", server.Run("dpkg-query", "-W", "-f=${Version}", "haproxy"), StringComparison.Ordinal);
            // The link of a process that still runs the replaced file ends with "(deleted)".
            string Programs() => server.Shell("for pid in $(pidof haproxy); do readlink /proc/$pid/exe; done | uniq");
            Eventually(() => Programs() == "/usr/sbin/haproxy\n", Programs);
        }
    }

    private void ApplyHaCf(Func<string> run)
    {
        foreach (var server in Pair) server.Run("sed", "-i", "s/^deadtime .*/deadtime 4/", "/etc/ha.d/ha.cf");
        run();
        Eventually(() => Snapshot(S1)?.Nodes.All(static node => node.DeadtimeMs == 4000) == true, () => Status(S1));
    }

    private void ChangeKey(Func<string> run)
    {
        var oldKey = Key(S1);
        run();
        Assert.Equal(Key(S1), Key(S2));
        Assert.All(Pair, server =>
            Assert.DoesNotContain(oldKey, server.Host.Read("/etc/ha.d/authkeys"), StringComparison.Ordinal));
    }

    private void RenewToken(Func<string> run)
    {
        var oldToken = token;
        WaitUntilReady(Pair);
        token = run().Trim();
        Assert.All(Pair, server => Assert.Equal(("401", "200"), (Api(server, oldToken), Api(server, token))));
    }

    private void MoveService(Func<string> run)
    {
        using var clients = new ConnectedClients(Lab, count: 5);
        Eventually(() => clients.Answers > 0, () => clients.Problem);
        run();
        AssertStillConnected(clients);
    }

    private void TryTakeover(Func<string> run)
    {
        WaitUntilReady(Pair);
        run();
        Assert.Equal("active\n", S1.Run("systemctl", "is-active", "ha-drill.timer"));
        // The timer's service must work too; it fails if the drill does.
        WaitUntilReady(Pair);
        S1.Run("systemctl", "start", "ha-drill.service");
    }

    private void RunUntilReady(Func<string> run)
    {
        run();
        WaitUntilReady(Pair);
    }

    private static void ReadEvents(Func<string> run) => Assert.Contains("new kernel", run(), StringComparison.Ordinal);

    private void CollectSupportBundle(Func<string> run)
    {
        run();
        var names = S1.Shell("tar -tzf /root/support.tar.gz");
        Assert.All(Pair, server => Assert.Contains($"{server.Host.Name}/", names, StringComparison.Ordinal));
        var content = S1.Shell("tar -xzOf /root/support.tar.gz");
        Assert.All([token, Key(S1), "PRIVATE KEY"],
            secret => Assert.DoesNotContain(secret, content, StringComparison.Ordinal));
    }

    private byte[] BackUp(Func<string> run)
    {
        run();
        return Convert.FromBase64String(S2.Run("base64", "/root/backup.tar.gz"));
    }

    private void RestoreNode(Func<string> run, byte[] backup)
    {
        InstallBlank(S2);
        File.WriteAllBytes(S2.Host.PathOf("/var/tmp/backup.tar.gz"), backup);
        S2.Run("mv", "/var/tmp/backup.tar.gz", "/root");
        run();
        WaitUntilReady(Pair);
        AssertHasTheSite(S2);
    }

    private void ReplaceNode(Func<string> run)
    {
        InstallBlank(S2);
        run();
        WaitUntilReady(Pair);
        AssertHasTheSite(S2);
    }

    private void AddNode(Func<string> run)
    {
        InstallBlank(s3);
        run();
        WaitUntilReady([S1, S2, s3]);
        AssertHasTheSite(s3);
        Assert.Equal("stop", (string?)Configuration(s3)["options"]!["noQuorumPolicy"]);
        Assert.All([S1, S2, s3], server =>
            Assert.Contains(s3.Host.Address, DashboardApis(server), StringComparison.Ordinal));
    }

    private void RemoveNode(Func<string> run)
    {
        run();
        s3.Host.Die();
        WaitUntilReady(Pair);
        foreach (var server in Pair)
        {
            Assert.Equal(["s1", "s2"], Snapshot(server)!.Nodes.Select(static node => node.Name));
            Assert.DoesNotContain(s3.Host.Address, DashboardApis(server), StringComparison.Ordinal);
        }
    }

    private void ChooseSide(Func<string> run)
    {
        // Each node gets another change while it has no contact with the other.
        S2.Run("systemctl", "stop", "ha-agent");
        S1.Host.Write("/run/changed.json", WithRecheckInterval("5min"));
        S1.Run("ha-agent", "config", "set", "/run/changed.json", "--wait");
        S2.Host.Write("/var/lib/ha-appliance/cluster.json", WithRecheckInterval("7min"), ClusterFiles.SecretMode);
        S2.Run("systemctl", "start", "ha-agent");
        Eventually(() => Saw(S1, EventKind.ConfigurationAgreed), () => Status(S1));
        run();
        Assert.All(Pair, server => Assert.Equal("7min", (string?)Configuration(server)["options"]!["recheckInterval"]));
        WaitUntilReady(Pair);

        string WithRecheckInterval(string interval)
        {
            var configuration = Configuration(S1);
            configuration["options"]!["recheckInterval"] = interval;
            return configuration.ToJsonString();
        }
    }

    private void ChangeAddress(Func<string> run)
    {
        run();
        Assert.Equal("s1", Header(NewAddress, "x-served-by"));
    }

    private void AddService(Func<string> run)
    {
        foreach (var server in Pair)
        {
            server.Host.Write("/etc/systemd/system/report.service", "[Service]\nExecStart=/usr/bin/sleep infinity\n");
            server.Run("systemctl", "daemon-reload");
        }

        run();
        Assert.Equal(["active\n", "inactive\n"],
            Pair.Select(static server => server.Try("systemctl", "is-active", "report").Output));
    }

    // The second half of "Change an address", which the manual gives in words. It ends the probe's address.
    private void RemoveOldAddress()
    {
        S1.Run("ha-agent", "service", "set", "shop", "--listen", $"{NewAddress}:443", "--wait");
        using var clients = new ConnectedClients(Lab, count: 5, address: NewAddress);
        var configuration = Configuration(S1);
        var resources = configuration["resources"]!.AsArray();
        resources.Single(static resource => (string?)resource!["id"] == "vip")!["parameters"]!["address"] = NewAddress;
        resources.RemoveAll(static resource => (string?)resource!["id"] == "vip-2");
        configuration.Remove("groups");
        S1.Host.Write("/run/changed.json", configuration.ToJsonString());
        output.WriteLine(S1.Run("ha-agent", "config", "set", "/run/changed.json", "--wait"));
        Eventually(() => ServedBy() == "", () => Status(S1));
        AssertStillConnected(clients);
        Assert.Equal("s1", Header(NewAddress, "x-served-by"));
    }

    private static void AssertStillConnected(ConnectedClients clients)
    {
        var before = clients.Answers;
        Eventually(() => clients.Cut > 0 || clients.Answers > before + 1, static () => "the clients get no response");
        Assert.Equal("", clients.Problem);
    }

    // A new server with Debian's HAProxy, running with its stock file, and the package.
    private void InstallBlank(Server server)
    {
        if (server.Host.IsRunning)
        {
            server.Host.Die();
            Directory.Delete(server.Host.Disk, recursive: true);
            Eventually(() => Snapshot(S1)?.View?.Members.Contains(server.Host.Name) == false, () => Status(S1));
        }

        server.Boot();
        server.Run("systemctl", "enable", "--now", "--quiet", "haproxy");
        server.Install();
    }

    // Each node is a member, serves the website on its own address, accepts the token and shows the dashboard.
    private void WaitUntilReady(Server[] servers)
    {
        foreach (var server in servers)
        {
            var address = server.Host.Address;
            Eventually(() => Snapshot(server) is { Transition: null, View: { } view }
                && view.Members.Length == servers.Length
                && Header(address, "x-served-by") == server.Host.Name, () => Status(server));
            Eventually(() => Api(server, token) == "200"
                && Curl("%{http_code}", "--location", $"https://{address}:8080/") == "200",
                () => server.Shell("journalctl --no-pager -n 40 -u ha-api -u ha-web"));
        }
    }

    private void Reboot(string name)
    {
        var server = Node(name);
        server.Reboot();
        Eventually(() => Snapshot(server)?.View?.Members.Length == 2, () => Status(server));
    }

    private Server Node(string name) => ((Server[])[S1, S2, s3]).Single(server => server.Host.Name == name);

    private string Header(string address, string name) => Curl($"%header{{{name}}}", $"http://{address}/");

    private string Api(Server server, string bearer) => Curl("%{http_code}", "--oauth2-bearer", bearer,
        $"https://{server.Host.Address}:8443/api/v1/session");

    private string Curl(string format, params string[] arguments) =>
        Lab.Client.Try(["curl", "-ks", "-m", "20", "-o", "/dev/null", "-w", format, .. arguments]).Output;

    private static ClusterSnapshot? Snapshot(Server server) => ControlClient.Snapshot(server.Host);

    private static bool Saw(Server server, EventKind kind) =>
        ControlClient.Events(server.Host).Any(entry => entry.Event.Kind == kind);

    private static string Status(Server server) => server.Try("ha-agent", "status").Output;

    private static JsonObject Configuration(Server server) =>
        JsonNode.Parse(server.Run("ha-agent", "config", "show"))!.AsObject();

    private static string Key(Server server) => server.Host.Read("/etc/ha.d/authkeys").Trim().Split(' ')[^1];

    private static string DashboardApis(Server server) =>
        server.Run("grep", "^HA_WEB_API=", "/etc/ha-appliance/ha-web.env");
}
