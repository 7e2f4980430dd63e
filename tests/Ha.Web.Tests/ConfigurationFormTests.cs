using Ha.Core.Configuration;
using Ha.Tests;
using Ha.Web.Model;
using static Ha.Web.Model.ConfigurationTree;
using static Ha.Web.Tests.SampleConfigurations;

namespace Ha.Web.Tests;

public sealed class ConfigurationFormTests(Browser browser, DashboardSite site) : ConfigurationScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task VirtualIp_IsValidatedReviewedAndApplied()
    {
        Configure("2.0", Classic, new SimulatedStep(1, "s1", "vip-192.168.1.101", OperationKind.Start));
        await StartAsync("/configuration");
        await Page.ClickAsync("#open-virtual-ip");

        await Page.FillAsync("#item-parameters-address", "192.168.1.300");
        await Page.ClickAsync("#item-review");
        await Expect("#item-parameters-address").ToHaveAttributeAsync("aria-invalid", "true");
        await AssertUsableAsync("virtual IP form", "#item-parameters-address-error");
        await Page.FillAsync("#item-parameters-address", "192.168.1.101");
        await Page.ClickAsync("#item-review");
        await Expect("#change .effects").ToContainTextAsync("vip-192.168.1.101");
        await AssertUsableAsync("virtual IP review", "#change-diff ins");
        await Page.FillAsync("#change-reason", "shop");
        var sent = await ConfirmAsync();

        Assert.Equal("configure \"2.0\" shop", Assert.Single(Commands).What);
        Assert.Equal(ClassicAddress, Assert.Single(Valid(sent).Colocations).With);
        await Page.AssertUrlAsync("/configuration$");
    }

    [Fact]
    public async Task ResourceThatFailsToStart_IsReportedAlthoughTheConfigurationIsActive()
    {
        Configure("2.0", Setup);
        First.FinalSteps = Second.FinalSteps =
            [new("start vip on s1", StepState.Failed, DateTimeOffset.UtcNow, DateTimeOffset.UtcNow, "no route")];
        await StartAsync("/configuration/virtual-ip");
        await Page.FillAsync("#item-parameters-address", "10.0.0.1");
        await Page.ClickAsync("#item-review");

        await Page.ClickAsync("#change-apply");

        await AssertUsableAsync("failed start", "#change-failed-steps");
        await Expect("#change-operation").ToContainTextAsync("no route");
    }

    [Fact]
    public async Task ResourceInput_SurvivesTheAgentsRejectionAndAConcurrentChange()
    {
        Configure("2.0", Setup);
        await StartAsync("/configuration/resource");
        await Page.FillAsync("#item-id", "data");
        await Page.SelectOptionAsync("#item-type", "heartbeat:Filesystem");
        await Page.FillAsync("#item-parameters-device", "/dev/sdb1");
        await Page.ClickAsync("#item-review");
        await Expect("#item-parameters-directory").ToBeFocusedAsync();
        await Page.FillAsync("#item-parameters-directory", "/srv");
        await Page.ClickAsync("#section-parameters summary");
        await Page.SelectOptionAsync("#item-parameters-fast_stop", "true");
        await AssertUsableAsync("resource form", "#item-parameters-fast_stop");

        Answer(_ => FakeApi.Problem(422, "Invalid", "", new ProblemError("/resources/2/parameters/device", "absent")));
        await Page.ClickAsync("#item-review");
        await Page.ClickAsync("#change-apply");
        await Expect("#item-parameters-device-error").ToHaveTextAsync("absent");

        Answer(_ => FakeApi.Problem(412, "Outdated", ""));
        await Page.ClickAsync("#item-review");
        await Page.ClickAsync("#change-apply");
        await Expect("#form-compare").ToBeVisibleAsync();
        Configure("3.0", Setup.Replace("\"lease\":\"2\"", "\"lease\":\"5\""));
        await Page.ClickAsync("#form-compare");
        var sent = await ConfirmAsync();

        Assert.Equal("configure \"3.0\" ", Commands[^1].What);
        Assert.Equal("5", sent.Find(Resources, "vip").TextAt("/parameters/lease"));
        var added = Valid(sent).Resources[^1];
        Assert.Equal(["/dev/sdb1", "/srv", "true"], added.Parameters.Values);
        Assert.Contains(added.Operations, operation => operation.Interval == TimeSpan.FromSeconds(20));
    }

    [Fact]
    public async Task FenceDevice_IsTestedWithItsMaskedSecret_AndRemovedWithForce()
    {
        var tree = Tree(Setup);
        foreach (var node in Nodes)
        {
            new FenceDeviceDraft(null, Nodes)
            {
                ["/id"] = $"bmc-{node}", Agent = "fence_ipmilan", [$"/plugs/{node}"] = node,
                ["/parameters/ip"] = "10.0.0.1", ["/parameters/password"] = "***",
            }.ApplyTo(tree);
        }

        Configure("2.0", tree.Root.ToJsonString());
        await StartAsync("/configuration");
        await AssertUsableAsync("configuration summary", "[data-item=bmc-s2] a");
        await Page.ClickAsync("[data-item=bmc-s2] a");
        await Page.FillAsync("#item-parameters-ip", "10.0.0.2");
        await Page.ClickAsync("#device-test");
        await AssertUsableAsync("fence device form", "[data-target=s2][data-responds=true]");

        var test = First.DeviceTests.Concat(Second.DeviceTests).First();
        Assert.Equal(("bmc-s2", "10.0.0.2", "***"), (test.Id, test.Parameters!["ip"], test.Parameters["password"]));
        Assert.Empty(Commands);
        await Page.FillAsync("#item-parameters-ip", "10.0.0.3");
        await Page.ClickAsync("#item-remove");
        await Expect("#device-results li").ToHaveCountAsync(0);
        await AssertUsableAsync("fence device removal", "#change-apply.danger");

        Assert.True(Valid(await ConfirmAsync()).Fencing is { Enabled: false, Devices: [{ Id: "bmc-s1" }] });
        Assert.Equal("configure \"2.0\" true", Assert.Single(Commands).What);
    }

    [Fact]
    public async Task Witness_GetsTheKeyOfTheShownCommand_AndIsRemovedWithItsSection()
    {
        Configure("2.0", Setup);
        await StartAsync("/configuration");
        await Page.ClickAsync("#open-witness");
        await Page.FillAsync("#item-address", "https://w1");
        await Page.ClickAsync("#item-review");
        await AssertUsableAsync("witness form", "#item-address-error");
        await Page.FillAsync("#item-address", "w1");
        var command = await Page.InnerTextAsync("#witness-command");
        await Page.ClickAsync("#item-review");

        var added = await ConfirmAsync();

        var key = Convert.FromHexString(Valid(added).Fencing!.Witness!.SharedKey);
        Assert.Equal(WitnessSetup.JoinCommand(Nodes, key), command);
        await Expect("#open-witness").ToBeVisibleAsync();
        Configure("3.0", added.Root.ToJsonString());
        await Page.ReloadAsync();
        await Page.ClickAsync("[data-item=witness] a");
        await Page.ClickAsync("#item-remove");
        Assert.Null(Valid(await ConfirmAsync()).Fencing);
    }

    [Fact]
    public async Task HealthCheckAndPlacement_AreApplied()
    {
        Configure("2.0", Setup);
        await StartAsync("/configuration/health-check");
        await Page.FillAsync("#item-id", "web");
        await Page.FillAsync("#item-parameters-url", "http://127.0.0.1/health");
        await Page.SelectOptionAsync("#item-effect-group", "vip");
        await AssertUsableAsync("health check form", "#item-parameters-url");
        await Page.ClickAsync("#item-review");
        Assert.Equal("vip", Valid(await ConfirmAsync()).Checks.Single(check => check.Id == "web").Effect!.Group);

        await Page.ClickAsync("#open-placement");
        await Page.SelectOptionAsync("#item-preferred-0", "s2");
        await Page.CheckAsync("#failback-on");
        await AssertUsableAsync("placement form", "#failback-on");
        await Page.ClickAsync("#item-review");

        var document = Valid(await ConfirmAsync());
        Assert.Equal(("s2", true), (Assert.Single(document.Locations).Node, document.Options!.Failback));
    }

    [Fact]
    public async Task UserWithoutThePermission_SeesTheSummaryButNoForm()
    {
        Configure("2.0", Setup);
        await StartAsync("/");
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate]);

        await Page.GotoAsync("/configuration/virtual-ip?id=vip");
        await Expect("#permission-title").ToBeVisibleAsync();
        await Page.GotoAsync("/configuration");

        await Expect("#virtual-ip-list [data-item=vip]").ToContainTextAsync("192.168.1.100/24");
        await Expect(".summary-section a").ToHaveCountAsync(0);
    }
}
