using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Routed;
using static Ha.Lab.Routed.RoutedPair;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>Follows docs/operating/cloud-addresses.md. The lab's gateway is the provider.</summary>
public sealed class CloudAddressTests(ITestOutputHelper output) : IDisposable
{
    private readonly RoutedPair pair = new() { Log = output.WriteLine };

    private Server S1 => pair.S1;

    private Server S2 => pair.S2;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Assignment_FollowsASwitchoverAndAPowerLoss()
    {
        using var api = CloudNetwork.StartHetzner(pair);
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);

        S1.Run("ha-agent", "switchover");
        Assert.Equal(FakeHetzner.S2, api.Holder);
        pair.AwaitHealthy(S2);

        S2.Host.Die();
        pair.AwaitServedBy(S1);
        Assert.Equal(FakeHetzner.S1, api.Holder);
    }

    [Fact]
    public void Hetzner_FollowsTheOwner_AndNoApiErrorOrPartitionMovesTheAddressBackAndForth()
    {
        using var api = CloudNetwork.StartHetzner(pair);
        api.IsDownFor = static _ => true;
        Assert.Throws<InvalidOperationException>(() => Follow("Set up a pair"));
        Assert.Equal("", S1.Host.Read("/etc/ha.d/ha.cf"));
        api.IsDownFor = static _ => false;
        S1.Shell("echo interval=3 >>/root/cloud.conf");
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);

        using (var clients = new ConnectionAttempts(pair.Lab, Address))
        {
            Follow("Test it");
            pair.AwaitHealthy(S1);
            S1.Run("ha-agent", "restart");
            pair.AwaitHealthy(S1);
            SurviveAnApiOutage(api);
            Assert.Empty(clients.Finish());
        }

        api.Assign(FakeHetzner.S2);
        pair.Await(() => api.Holder == FakeHetzner.S2);
        pair.AwaitHealthy(S1);
        SurviveAPartition(api);

        var owner = api.Holder == FakeHetzner.S1 ? S1 : S2;
        (api.IsDownFor, api.Throttled) = (static _ => true, 5);
        owner.Host.Die();
        pair.AwaitFinding(pair.Other(owner), ServiceFinding.CloudAddressMisdirected);
        output.WriteLine(pair.Diagnostics());
        api.IsDownFor = static _ => false;
        pair.AwaitServedBy(pair.Other(owner));

        var visible = pair.Other(owner).Shell(
            "ha-agent support-bundle /root/b.tar.gz >/dev/null; tar -xzOf /root/b.tar.gz; journalctl; ha-agent events");
        Assert.DoesNotContain(FakeHetzner.Token, visible, StringComparison.Ordinal);
    }

    [Fact]
    public void FailbackAndStandbyDuringAnApiOutage_LeaveTheAddressWhereClientsArrive()
    {
        using var api = CloudNetwork.StartHetzner(pair);
        S1.Shell("echo interval=3 >>/root/cloud.conf");
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
        pair.Edit("""{ "options": { "failback": true } }""");
        S1.Host.Die();
        pair.AwaitServedBy(S2);
        pair.Await(() => Snapshot(S2) is { Transition: null });
        api.IsDownFor = static _ => true;
        using var clients = new ConnectionAttempts(pair.Lab, Address);

        pair.Boot(S1);
        pair.Await(() => Snapshot(S2) is { Transition: null } cluster
            && cluster.Groups[^1] is { ActiveOn: ["s2"] } group && group.Resources[^1].Nodes[0].WaitsFor is not null);

        Assert.Equal(1, S2.Try("ha-agent", "standby", "--wait").ExitCode);
        Assert.Empty(clients.Finish());
        api.IsDownFor = static _ => false;
        S2.Run("ha-agent", "cleanup", "--no-wait");
        pair.AwaitHealthy(S1);
    }

    [Fact]
    public void WithAWitness_APartitionMovesNothing_AndAFailedNodesAddressMovesOnce()
    {
        using var api = CloudNetwork.StartHetzner(pair);
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
        using var witness = pair.AddWitness();
        Follow("Test it");
        pair.AwaitHealthy(S1);
        var before = api.Assignments;

        var heal = pair.Lab.Switch.Disturb("udp dport 694 drop");
        LabClock.Pause(TimeSpan.FromSeconds(10));
        heal();
        pair.AwaitHealthy(S1);
        Assert.Equal(before, api.Assignments);

        S1.Host.Die();
        pair.AwaitServedBy(S2);
        Assert.Equal(before + 1, api.Assignments);
    }

    [Fact]
    public async Task Dashboard_ShowsTheAddressAndAnApiError_ButNotTheToken()
    {
        using var api = CloudNetwork.StartHetzner(pair);
        S1.Shell("echo interval=3 >>/root/cloud.conf");
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
        await using var browser = await ClientBrowser.StartAsync(pair.Lab);
        var page = await browser.SignInAsync(S1, Address);
        await Expect(page.Locator("main")).ToContainTextAsync(Address);
        await ClientBrowser.PictureAsync(page, "cloud-overview");

        api.IsDownFor = static _ => true;

        await Expect(page.Locator("main")).ToContainTextAsync("503");
        await ClientBrowser.PictureAsync(page, "cloud-api-error");
        await page.ClickAsync("nav.pages a[href=configuration]");
        await Expect(page.Locator("#open-witness")).ToBeVisibleAsync();
        await ClientBrowser.PictureAsync(page, "cloud-configuration");
        Assert.DoesNotContain(FakeHetzner.Token, await page.ContentAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public void ElasticIp_Moves_AndItsServicesListenOnTheNodesOwnAddress()
    {
        using var moto = new Moto(pair.Lab.Gateway, Moto.ManualPolicy);
        CloudNetwork.WriteSettings(pair, "AWS", $"endpoint={moto.Url}\nmetadata_endpoint={moto.Url}\n"
            + $"instance.s1={moto.Instance(0)}\ninstance.s2={moto.Instance(1)}\n");
        Assert.Contains(CloudMessages.CloudPublicAddressReleased(Address).Text,
            pair.Follow(CloudNetwork.Manual, "Set up a pair"), StringComparison.Ordinal);
        AwaitHolder("s1");
        pair.Await(() => S1.Try("ha-agent", "switchover").ExitCode == 0);
        AwaitHolder("s2");

        S1.Run("ha-agent", "service", "add", "web", "--listen", $"{Address}:81", "--server", "192.168.1.2:80",
            "--wait");

        Assert.Equal(0, pair.Lab.Client.Try("curl", "-sf", "-m", "5", "http://10.2.0.2:81/").ExitCode);
    }

    [Fact]
    public void Script_GetsItsToken_AndMovesTheAddress()
    {
        const string Title = "Any other provider";
        using var api = CloudNetwork.StartHetzner(pair);
        CloudNetwork.WriteSettings(pair, Title, $"token={FakeHetzner.Token}\n");
        foreach (var server in pair.Both)
        {
            Install(server, "move-address", Recipe.Block(CloudNetwork.Manual, Title, "sh"));
            Install(server, "provider", $$"""
                #!/bin/sh
                api() { curl -sf -H "Authorization: Bearer $PROVIDER_TOKEN" "$@"; }
                case $1 in
                show) api '{{api.Url}}/floating_ips?page=2' | sed -n 's/.*"server":\(471[12]\).*/\1/p' ;;
                assign) api -d "{\"server\":$4}" {{api.Url}}/floating_ips/60/actions/assign && sleep 1.5 ;;
                esac

                """);
        }

        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
        Follow("Test it");
        S1.Host.Die();
        pair.AwaitServedBy(S2);
    }

    [Fact]
    public void BehindALoadBalancer_OnlyTheOwnerPassesTheProbe()
    {
        Follow("Azure and Google Cloud");

        pair.Await(() => Probe(S1) == "200" && Probe(S2) == "503");
        pair.Await(() => S1.Try("ha-agent", "switchover").ExitCode == 0);
        pair.Await(() => Probe(S1) == "503" && Probe(S2) == "200");

        string Probe(Server server) => pair.Lab.Client.Try("curl", "-sk", "-o", "/dev/null", "-w", "%{http_code}",
            $"https://10.{server.Host.Name[^1]}.0.2:8443/groups/vip/active").Output;
    }

    public void Dispose() => pair.Dispose();

    private static void Install(Server server, string name, string script) =>
        server.Shell($"install /dev/stdin /usr/local/sbin/{name} <<'END'\n{script}END");

    private void Follow(string title) => pair.Follow(CloudNetwork.Manual, title);

    private void AwaitHolder(string node) => pair.Await(() => Array.TrueForAll(pair.Both,
        server => server.Try("ha-agent", "cloud").Output.Contains($"node {node}", StringComparison.Ordinal)));

    private void SurviveAnApiOutage(FakeHetzner api)
    {
        api.IsDownFor = static _ => true;
        pair.Await(() =>
            Snapshot(S1)?.ServiceFindings.Count(static finding => finding.Kind == ServiceFinding.CloudApiFailed) == 2);
        output.WriteLine(S1.Try("ha-agent", "status").Output);
        Assert.Equal(1, S2.Try("ha-agent", "cloud").ExitCode);
        Assert.Equal(4, S1.Try("ha-agent", "switchover").ExitCode);
        Assert.Equal(1, S1.Try("ha-agent", "switchover", "--force").ExitCode);
        api.IsDownFor = static _ => false;
        S1.Run("ha-agent", "cleanup", "--wait");
        pair.AwaitHealthy(S1);
    }

    private void SurviveAPartition(FakeHetzner api)
    {
        var before = api.Assignments;
        var heal = pair.Lab.Switch.Disturb("udp dport 694 drop");
        pair.AwaitFinding(S1, ServiceFinding.CloudAddressContested);
        LabClock.Pause(TimeSpan.FromSeconds(7));
        Assert.Equal((before + 1, FakeHetzner.S2), (api.Assignments, api.Holder));
        heal();
        pair.Await(() => Snapshot(S1)?.Groups[^1] is { ActiveOn.Length: 1 } && Snapshot(S1)?.View?.Members.Length == 2);
        pair.AwaitHealthy(Snapshot(S1)!.Groups[^1].ActiveOn[0] == "s1" ? S1 : S2);
    }
}
