using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Tests;

namespace Ha.Packages.Tests;

/// <summary>
/// Uses every feature that stores or sends something. The files of s1 and the witness, and the messages between the
/// nodes, go to artifacts/recording, which a release copies into tests/releases. With <c>HA_RECORD_RELEASE=COMMIT</c>,
/// the package of that commit is installed instead of this build's.
/// </summary>
public sealed class RecordingTests(ITestOutputHelper output) : PackageScenario(nodes: 3)
{
    private const string Api = """
        api() { curl -sk --fail-with-body --oauth2-bearer "$(cat /etc/ha-appliance/api-token)" \
            -X "$1" ${3:+--json "$3"} "https://127.0.0.1:8443/api/v1/$2"; echo; }
        """;

    private const string Backups = "var/backups/ha-appliance";

    private Server Witness => field ??= new(Lab.Nodes[2]);

    [Fact]
    public void EveryFeatureIsUsed_TheNodesSendEveryDeclaredTopicAndNoOther()
    {
        using var capture = SetUpAndCapture();
        var folder = Path.Combine(Programs.RepositoryRoot, "artifacts", "recording");
        try
        {
            AddProviderSession();
            AddUsersAndReceivers();
            AddServices();
            CauseIncidents();
            AddServicesWithEveryField();
            CauseConflict();
            AddWitness();
            // An API without state makes its peer send every record.
            Run(S2, "systemctl stop ha-api; rm -r /var/lib/ha-api/api; systemctl start ha-api");
            Eventually(() => Lacking(capture).Count == 0, () => "no content: " + string.Join(", ", Lacking(capture)));
            DisableReceivers();
            Run(S1, """api PUT services/shop/silence '{"until":"'$(date -Is -d +29days)'","reason":"new shop"}'""");
            ScheduleBackup();
        }
        finally
        {
            Save(capture.Read(), folder);
        }

        Assert.Equal(PeerTopics.All.Select(static topic => topic.Name).Order(),
            capture.Read().Select(static topic => topic.Key).Order());
    }

    private PeerMessageCapture SetUpAndCapture()
    {
        Parallel.ForEach([.. Both, Witness], static server =>
        {
            server.Boot();
            if (Environment.GetEnvironmentVariable("HA_RECORD_RELEASE") is { Length: > 0 } commit)
                Release.InstallPackageOn(server, commit);
            else server.Install();
            PeerMessageCapture.LogKeysOn(server);
        });
        var capture = new PeerMessageCapture(Lab);
        SetUpAsTheReadmeSays();
        WaitForDashboards();
        return capture;
    }

    // The lab has no provider to sign in with.
    private void AddProviderSession()
    {
        Run(S1, """
            systemctl stop ha-api
            install -o ha-api -m 600 /dev/stdin /var/lib/ha-api/api/provider-sessions.json <<<'{"removed":[],
              "records":[{"id":"session2","provider":"o-1","name":"olga (sso)","groups":["noc"],"checkedAt":1,
                "grant":{"subject":"u1","token":"refresh","isRefreshToken":true,"hadGroupsInIdToken":true},
                "expiresAt":4000000000000000}]}'
            systemctl start ha-api
            """);
        WaitForDashboards();
    }

    private void AddUsersAndReceivers() => Run(S1, """
        ha-api user add anna --role administrator --Api:RenewalSeconds=90 <<<'correct horse battery'
        ha-agent user add lena --role operator --service shop --host '*.example.test' <<<'a third password'
        ha-api network add 203.0.113.0/24 --Api:RenewalSeconds=90
        ha-api token --new --scope fencing --Api:RenewalSeconds=90
        api POST accounts '{"name":"oscar","role":"operator","password":"a second password"}'
        api POST users '{"name":"prometheus","rights":[],"expiresAt":"'$(date -Is -d +9years)'"}'
        api PUT single-sign-on '{"issuer":"https://id.example.test","clientId":"ha","clientSecret":"of-the-client",
            "groups":[{"group":"noc","role":"operator"}]}'
        api PUT sign-outs/session1
        api PUT nodes/s2/silence '{"until":"'$(date -Is -d +10seconds)'","reason":"new disk"}'
        api POST webhooks '{"name":"pager","url":"http://192.168.1.2/hook","secret":"secret-of-the-pager"}' >/run/pager
        api POST webhooks '{"name":"chat","url":"http://192.168.1.2/chat","format":"slack"}' >/run/chat
        api PUT alert-settings/mail-server '{"host":"mail.example.test","from":"ha@example.test"}'
        api PUT alert-settings/dead-mans-switch '{"url":"http://192.168.1.2/alive"}'
        api GET webhooks/status
        """);

    private void AddServices()
    {
        S1.Host.Write("/run/haproxy.cfg", S1.Host.Read("/etc/haproxy/haproxy.cfg") + Website);
        Run(S1, """
            ha-agent files add /etc/haproxy/haproxy.cfg --wait
            ha-agent files put /etc/haproxy/haproxy.cfg /run/haproxy.cfg --reason website --wait
            ha-agent certificate add shop --self-signed --domain shop.example.test --wait
            ha-agent service add shop --listen 192.168.1.100:443 --host shop.example.test --certificate shop \
                --server 192.168.1.2:80,weight=2 --persistence source --rate-limit 100/10s --wait
            ha-agent config show >/run/cluster.json; ha-agent config check /run/cluster.json
            ha-agent backup /run/backup.tar.gz
            api GET haproxy/differences
            api GET cluster-settings
            ha-agent service drain shop 192.168.1.2:80 --force --wait
            ha-agent service enable shop 192.168.1.2:80 --wait
            ha-agent service test https://shop.example.test/ --send
            """);
        Lab.Client.Run("curl", "-sk", "--resolve", "shop.example.test:443:192.168.1.100", "https://shop.example.test/");
        Run(S1, "ha-agent service log shop");
        Run(S1, "ha-agent block 203.0.113.7 2001:db8::/48 --reason scans; ha-agent unblock 203.0.113.7");
        // A certificate that does not cover the host name is a finding.
        Run(S1, "ha-agent service set shop --host other.example.test --wait");
        Eventually(() => !S1.Snapshot()!.ServiceFindings.IsEmpty, S1.StatusText);
        Run(S1, "ha-agent undo --yes; ha-agent history");
    }

    private void AddServicesWithEveryField()
    {
        var services = JsonNode.Parse(File.ReadAllText(
            Path.Combine(Programs.RepositoryRoot, "tests/Ha.Packages.Tests/every-service-field.json")))!.AsArray();
        var authority =
            S1.Shell("openssl req -x509 -newkey rsa:2048 -noenc -keyout /run/ca.key -subj /CN=clients -days 3650");
        var byId = services.ToDictionary(static service => (string)service!["id"]!, static service => service!);
        byId["portal"]["clientAuthorities"] = authority;
        byId["wiki"]["pathRules"]![0]!["clientAuthorities"] = authority;
        byId["grpc"]["serverAuthorities"] = authority;
        var fields = Fields(typeof(ServiceDefinition), [.. services]).ToLookup(one => one.IsUsed, one => one.Name);
        Assert.Empty(fields[false].Except(fields[true]));
        Run(S1, "ha-agent access-list set staff --allow 192.168.0.0/16 --wait");
        Run(S1, "ha-agent certificate add portal --self-signed --domain portal.example.test --wait");
        foreach (var service in services)
        {
            S1.Host.Write("/run/service.json", service!.ToJsonString());
            Run(S1, $"ha-agent service add {service["id"]} --file /run/service.json --yes");
        }

        Lab.Client.Run("curl", "-s", "http://192.168.1.100:8002/moved?page=2");
        Eventually(() => S1.Try("ha-agent", "service", "log", "old").Output
            .Contains("/moved", StringComparison.Ordinal), S1.StatusText);
    }

    private static IEnumerable<(string Name, bool IsUsed)> Fields(Type type, List<JsonNode?> samples) =>
        HaJson.Default.GetTypeInfo(type)!.Properties.SelectMany(property =>
        {
            List<JsonNode?> values = [.. samples.Select(sample => sample![property.Name]).OfType<JsonNode>()
                .SelectMany(static value => value is JsonArray items ? items.AsEnumerable() : [value])];
            return Fields(property.PropertyType.GenericTypeArguments.FirstOrDefault(property.PropertyType), values)
                .Append(($"{type.Name}.{property.Name}", values.Count > 0));
        });

    private void CauseConflict()
    {
        Lab.Switch.Cut(S2.Host);
        foreach (var (server, weight) in new[] { (S1, 3), (S2, 4) })
        {
            Eventually(() => server.Snapshot() is { View.Members.Length: 1, Transition: null }, server.StatusText);
            Run(server, $"ha-agent service set closed --server 192.168.1.2:80,weight={weight} --wait");
        }

        Lab.Switch.Heal();
        Assert.All(Both, static server => Eventually(() => server.Try("ha-agent", "config", "conflicts").Output
            .Contains("services/closed", StringComparison.Ordinal), server.StatusText));
        Eventually(() => S1.Snapshot() is { View.Members.Length: 2, Transition: null }, S1.StatusText);
    }

    private void ScheduleBackup()
    {
        var document = JsonNode.Parse(S1.Run("ha-agent", "config", "show"))!;
        (document["options"] ??= new JsonObject())["backupInterval"] = "24h";
        S1.Host.Write("/run/cluster.json", document.ToJsonString());
        Run(S1, "ha-agent config set /run/cluster.json --wait");
        Eventually(() => S1.Try("bash", "-c", $"ls /{Backups}/backup-*Z.tar.gz").ExitCode == 0, S1.StatusText);
    }

    private void AddWitness()
    {
        new RecipeRunner((node, line) => (node == "s1" ? S1 : Witness).Start("bash", "-c", line),
            static _ => Assert.Fail("no reboot is needed"), output.WriteLine).Run(Recipe.Read(
                File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/operating/witness.md")), "Add a witness"));
        Eventually(() => S1.Snapshot()?.Arbiter?.Holder is not null, S1.StatusText);
    }

    private void CauseIncidents()
    {
        var standby = ServedBy() == "s1" ? S2 : S1;
        WaitUntilReadyForFailover(standby);
        // Its outcome does not matter here.
        output.WriteLine(standby.Try("ha-agent", "drill", "kill-haproxy", "--force").Output);
        // So many failed servers are sent in pages.
        Run(S1, "ha-agent service add closed --listen 192.168.1.100:8001 --server=192.168.1.2:{9001..9256} --wait");
        using (var clients = new ConnectedClients(Lab, 2))
        {
            RepeatUntil(Lab.Client, ["curl", "-sm1", "http://192.168.1.100:8001/"],
                static cluster => !cluster.EmptyBackends.IsEmpty && cluster.DownServers.Length >= 2 * 256);
        }

        Run(S1, "ha-agent service set closed --server 192.168.1.2:80 --wait");
        Lab.Gateway.Run("ip", "address", "add", "192.168.1.100/32", "dev", "eth0");
        RepeatUntil(Lab.Gateway, ["arping", "-qUc1", "-I", "eth0", "192.168.1.100"],
            static cluster => !cluster.Duplicates.IsEmpty);
        Lab.Gateway.Run("ip", "address", "del", "192.168.1.100/32", "dev", "eth0");
        Eventually(() => S1.Snapshot()!.Duplicates.IsEmpty, S1.StatusText);
        S2.Host.Die();
        Eventually(() => S1.Snapshot()!.Nodes[1].State == NodeState.Dead, S1.StatusText);
        WaitUntilServedBy(S1);
        S2.Boot();
        WaitForDashboards();
    }

    private void RepeatUntil(LabHost host, string[] command, Func<ClusterSnapshot, bool> isNoticed) => Eventually(() =>
    {
        host.Try(command);
        return isNoticed(S1.Snapshot()!);
    }, S1.StatusText);

    // Tests open the recorded state outside the lab, where it must send nothing.
    private void DisableReceivers() => Run(S1, """
        disable() { api PUT "webhooks/$(grep -o 'wh-[0-9a-f]*' /run/$1)" '{"name":"'$1'","enabled":false,'"$2}"; }
        disable pager '"url":"http://192.168.1.2/hook"'
        disable chat '"url":"http://192.168.1.2/chat","format":"slack"'
        """);

    private static List<string> Lacking(PeerMessageCapture capture)
    {
        var texts = capture.Read();
        return [.. PeerTopics.All.Where(topic => !texts[topic.Name].Any(text => HasContent(topic, text)))
            .Select(static topic => topic.Name)];
    }

    private static bool HasContent(PeerTopic topic, string text) => text != "[]"
        && (!topic.Payload.StartsWith("SyncMessage", StringComparison.Ordinal)
            || JsonNode.Parse(text)!["part"]?["records"] is JsonArray { Count: > 0 });

    private void Save(ILookup<string, string> texts, string folder)
    {
        if (Directory.Exists(folder)) Directory.Delete(folder, recursive: true);
        Directory.CreateDirectory($"{folder}/peer-topics");
        foreach (var topic in texts) File.WriteAllLines($"{folder}/peer-topics/{topic.Key}.txt", Samples(topic));
        S1.Run("systemctl", "stop", "ha-api", "ha-web");
        Copy(S1, "etc/ha.d etc/ha-appliance etc/haproxy/ha-appliance etc/haproxy/haproxy.cfg var/lib/ha-*");
        Copy(S1, Backups);
        Copy(Witness, "var/lib/ha-witness");

        void Copy(Server server, string paths)
        {
            server.Shell($"cd /; tar -cf /run/state.tar --ignore-failed-read {paths} || [ $? = 1 ]");
            Command.Run(["tar", "-xf", server.Host.PathOf("/run/state.tar"), "--no-same-owner", "-C", folder]);
        }
    }

    // The shortest messages that together have every field that was seen, one a line.
    private static IEnumerable<string> Samples(IGrouping<string, string> topic)
    {
        var isJson = PeerTopics.Find(topic.Key)?.Payload != "text";
        HashSet<string> seen = [];
        foreach (var text in topic.OrderBy(static text => text.Length))
        {
            var known = seen.Count;
            seen.AddRange(isJson ? JsonShape.OfSample(JsonNode.Parse(text), "$") : [text.Split(' ')[0]]);
            if (seen.Count > known) yield return text.ReplaceLineEndings(" ");
        }
    }

    private void Run(Server server, string lines) =>
        output.WriteLine(server.Shell($"set -eo pipefail\n{Api}\nset -v\n{lines}"));
}
