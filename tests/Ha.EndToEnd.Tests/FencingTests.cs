using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;

namespace Ha.EndToEnd.Tests;

/// <summary>Two nodes that hang on a power unit: what a lost one had is started only when it is certainly
/// off.</summary>
public sealed class FencingTests(ITestOutputHelper output) : ClusterScenario(output)
{
    // One lab for several facts: it takes longer to build than each of them.
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void HeartbeatsAreCut_PowerIsCut_AnOperatorFences_NeverTwoOwners()
    {
        BuildAndServe(Quick);
        using var unit = new PowerUnit(Cluster);
        var from = LabClock.Now;
        UseUnit(PowerUnit.Password);
        WaitUntil(() => Cluster.Nodes.All(node => node.Snapshot is { Fencing.Devices: { Length: 2 } devices }
            && devices.All(static one => one is { Answers: true, Detail: "on" })), "the devices are not asked");
        Assert.Equal(0, S2.Cli("fence", "s1", "--status").ExitCode);
        Assert.Contains(GuaranteeMessages.GuaranteeFencing(hasArbiter: false).Text,
            S2.Cli("status", "--verbose").Output, StringComparison.Ordinal);

        OnlyHeartbeatsAreCut_TheNodeThatServesSurvives(unit);
        PowerIsCut_TheGroupStartsOnTheOtherOnlyAfterTheDeviceHasConfirmed(unit);
        var fence = S1.Cli("fence", "s2", "--off", "--reason", "smoke", "--wait");
        Assert.True(fence.ExitCode == 0, fence.Output + fence.Error);
        Assert.False(S2.Node.IsRunning);
        AssertNeverTwoOwners(from);
    }

    private void OnlyHeartbeatsAreCut_TheNodeThatServesSurvives(PowerUnit unit)
    {
        var cut = LabClock.Now;
        foreach (var node in Cluster.Nodes)
        {
            node.Node.Run("nft", "add table inet cut; add chain inet cut in { type filter hook input priority 0; }; "
                + "add rule inet cut in udp dport 694 drop");
        }

        // What s2 has of it goes with its power.
        WaitUntil(() => unit.Requests.Count > 0, "nobody is fenced");
        S1.Node.Run("nft", "delete table inet cut");
        WaitUntil(() => S1.View("s2") is { State: NodeState.Online } && S2.View("s1") is { State: NodeState.Online },
            "s2 does not come back");
        Assert.Equal(["off s2", "on s2"], unit.Requests);
        AssertNoChangeOfOwner(cut);
    }

    private void PowerIsCut_TheGroupStartsOnTheOtherOnlyAfterTheDeviceHasConfirmed(PowerUnit unit)
    {
        var before = unit.Requests.Count;
        unit.Works = false;
        S1.Node.Die();
        WaitUntil(() => unit.Requests.Count > before, "s1 is not fenced");
        Last(2);
        Assert.Empty(Cluster.Lab.Vip.Holders);

        unit.Works = true;
        var confirmed = LabClock.Now;
        Probe.WaitUntilAnsweredBy(S2.Node, confirmed, Soon);
        Print($"served {LabClock.Milliseconds(confirmed, LabClock.Now):0} ms after the power unit was let go on");

        // A reboot: it gets its power back, joins, and takes its group home.
        Probe.WaitUntilServedBy(S1.Node, Soon);
        Assert.Equal(["off s1", "on s1"], unit.Requests.Skip(before));
    }

    [Fact]
    public void WrongDevicePassword_BlocksFailover_AndIsReportedBeforeAndAfterTheNodeFails()
    {
        BuildAndServe(Quick);
        using var unit = new PowerUnit(Cluster);
        UseUnit("open-it");
        var warning = FenceMessages.FenceDeviceCheckFailed("power", "s2", "s1", detail: null).Text;
        WaitUntil(() => S2.Cli("status", "--verbose").Output.Contains(warning, StringComparison.Ordinal),
            "status does not warn of the device");

        S1.Node.Die();
        WaitUntil(() => S2.Saw(EventKind.FencingFailed, static one =>
            one.Is(nameof(FenceMessages.FenceCallFailed)) && (one.Fact("device"), one.Fact("node")) is ("power", "s1")
            && one.Sentence.Contains("login failed: wrong password", StringComparison.Ordinal)),
            "no event has the cause");
        Last(3);
        Assert.Empty(Cluster.Lab.Vip.Holders);
        Assert.Empty(unit.Requests);
        WaitUntil(() => S2.Cli("status", "--verbose").Output.Contains(
            "Fencing: fencing of s1 failed", StringComparison.Ordinal), "status does not report the failure");
        Assert.DoesNotContain(S2.Events, static one => one.Sentence.Contains("sesame", StringComparison.Ordinal));

        var generation = S2.View("s1")!.Generation;
        var confirm = S2.Cli(
            "confirm-off", "s1", "--generation", $"{generation}", "--reason", "the plug is out", "--wait");
        Assert.True(confirm.ExitCode == 0, confirm.Output + confirm.Error);
        Probe.WaitUntilServedBy(S2.Node, Soon);
    }

    [Fact]
    public void AgentWithoutReboot_IsNeverSwitchedOn_AndAnAgentThatNeedsUnfencingIsRejected()
    {
        BuildAndServe(Quick);
        using var unit = new PowerUnit(Cluster, declaresReboot: false);
        WriteConfiguration("fence_scsi", []);
        Assert.Equal(6, S1.Cli("config", "check", "/run/new.json").ExitCode);
        var set = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.NotEqual(0, set.ExitCode);
        Assert.Contains("unfencing", set.Output + set.Error, StringComparison.Ordinal);
        UseUnit(PowerUnit.Password);
        var guarantee = GuaranteeMessages.GuaranteeIsolation(["power"], hasArbiter: false).Text;
        WaitUntil(() => S2.Snapshot is { } snapshot && snapshot.Promise.Contains(guarantee, StringComparison.Ordinal),
            "status still guarantees a stopped node");

        S1.Node.Die();
        Probe.WaitUntilServedBy(S2.Node, Soon);
        Last(2);

        Assert.Equal(["off s1"], unit.Requests);
        Assert.Equal(FenceAction.Off, Assert.Single(S2.Snapshot!.Fencing!.History).Action);
    }

    private void WriteConfiguration(string agent, JsonObject parameters)
    {
        var document = JsonNode.Parse(S1.Cli("config", "show").Output)!;
        document["fencing"] = new JsonObject
        {
            ["devices"] = new JsonArray(new JsonObject
            {
                ["id"] = "power",
                ["agent"] = agent,
                ["parameters"] = parameters,
                ["plugs"] = new JsonObject { ["s1"] = "s1", ["s2"] = "s2" },
                ["timeout"] = "30s",
            }),
        };
        S1.Node.Write("/run/new.json", document.ToJsonString());
    }

    private void UseUnit(string password)
    {
        WriteConfiguration(PowerUnit.Agent, new() { ["ip"] = Cluster.Lab.Gateway.Address, ["password"] = password });
        var set = S1.Cli("config", "set", "/run/new.json", "--wait");
        Assert.True(set.ExitCode == 0, set.Output + set.Error);
        WaitUntil(() => Cluster.Nodes.All(
            static node => node.Snapshot is { Transition: null, ConfigurationVersion: "2.0" }),
            "the configuration does not settle");
    }
}
