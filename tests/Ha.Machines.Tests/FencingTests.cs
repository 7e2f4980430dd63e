using System.Text.Json.Nodes;
using Ha.Core.Catalog;
using Ha.Lab;
using Ha.Lab.Hosts;

namespace Ha.Machines.Tests;

/// <summary>
/// A file system on a disk that both machines reach: mounted on both at once, it is lost. Only the board controller of
/// the one proves to the other that it may mount.
/// </summary>
public sealed class FencingTests(ITestOutputHelper output) : MachineScenario(output)
{
    private const string Data = "/data";

    [Fact]
    public void NodeIsCutOff_ItsBoardSwitchesItOff_AndOnlyThenTheDiskIsMountedOnTheOther()
    {
        StartAndServe(Document(BoardController.Password));
        WaitUntil(() => Saw(S2, static one => one.Is(nameof(FenceMessages.FenceDeviceResponds))
            && (one.Fact("device"), one.Fact("node")) is ("board-s1", "s2")), "the board does not respond");
        S1.Run("systemd-run", "--quiet", "sh", "-c",
            $"while date >>{Data}/log; do sync {Data}/log; sleep 0.2; done");
        var board = Rack.Boards[0];
        board.Obeys = false;
        var cut = LabClock.Now;
        S1.Plug(0, isIn: false);
        S1.Plug(1, isIn: false);

        WaitUntilFencingOfS1Fails();
        Print($"the board has said 'done' {board.Requests.Count} times, and s1 still has power after {Seconds(cut)}");
        AssertNothingRunsOn(S2);
        var lines = Lines(S1);

        board.Obeys = true;
        WaitUntilOwnedBy(S2);
        AssertOffBeforeTheOtherServes(cut);
        Assert.True(Lines(S2) >= lines, "s2 does not have what s1 has written");
        Assert.Equal([S1.HardwareAddress, S2.HardwareAddress], Claims.Owners);

        WaitUntilOwnedBy(S1);
        Print($"s1 got its power back, and serves after {Seconds(cut)}");
        Assert.True(Lines(S1) >= lines, "s1 does not have what it has written");
    }

    [Fact]
    public void PasswordIsWrong_ThenTheBoardFails_NothingIsMounted_AndBothAreReported()
    {
        StartAndServe(Document("open-it"));
        var warning = FenceMessages.FenceDeviceCheckFailed("board-s1", "s2", "s1", detail: null).Text;
        WaitUntil(() => Status(S2).Contains(warning, StringComparison.Ordinal), "status does not warn of the device");
        S1.PowerOff();
        WaitUntilFencingOfS1Fails();
        AssertNothingRunsOn(S2);

        Rack.Boards[0].Kill();
        var dead = S2.Try("ha-agent", "fence", "s1", "--off", "--reason", "the service is needed", "--wait");
        Print(dead.Output + dead.Error);
        Assert.NotEqual(0, dead.ExitCode);
        AssertNothingRunsOn(S2);
        // A machine that is slow for a moment says that first.
        WaitUntil(() => Status(S2).Contains("failed on all devices", StringComparison.Ordinal),
            "status does not report the failure");

        var generation = JsonNode.Parse(S2.Run("ha-agent", "nodes", "--json"))!["nodes"]!.AsArray()
            .Single(static node => node!["name"]!.GetValue<string>() == "s1")!["generation"];
        S2.Run("ha-agent", "confirm-off", "s1", "--generation", $"{generation}", "--reason", "no power", "--wait");
        WaitUntilOwnedBy(S2);
    }

    [Fact]
    public void MachineIsPaused_AndWakesUpBeforeItCouldBeFenced_OrIsOff_NeverTwoOwners()
    {
        StartAndServe(Document(BoardController.Password));
        var board = Rack.Boards[0];
        board.Kill();
        var paused = LabClock.Now;
        S1.Pause();
        WaitUntilFencingOfS1Fails();
        AssertNothingRunsOn(S2);
        S1.Resume();
        var awake = LabClock.Now;
        WaitUntil(() => Claims.FirstOf(S1, awake) is not null, "s1 does not go on");
        Print($"s1 slept for {Seconds(paused, awake)}, and serves again after {Seconds(awake)}");
        Assert.Equal([S1.HardwareAddress], Claims.Owners);

        board.Start();
        paused = LabClock.Now;
        S1.Pause();
        WaitUntilOwnedBy(S2);
        AssertOffBeforeTheOtherServes(paused);
        Assert.Equal([S1.HardwareAddress, S2.HardwareAddress], Claims.Owners);
        Assert.Contains("off", board.Requests);
    }

    private void WaitUntilFencingOfS1Fails() => WaitUntil(
        () => Saw(S2, static one => one.Is(nameof(FenceMessages.FenceCallFailed))
            && (one.Fact("device"), one.Fact("node")) is ("board-s1", "s1")),
        "no event reports that fencing failed");

    private void AssertOffBeforeTheOtherServes(long fault)
    {
        var served = Claims.FirstOf(S2, fault)!.Value;
        Assert.True(S1.OffAt > fault && S1.OffAt < served, "s2 served before s1 was off");
        Print($"s1 has lost its power {Seconds(fault, S1.OffAt)} after the fault, s2 serves "
            + $"{Seconds(S1.OffAt.Value, served)} later");
    }

    private static void AssertNothingRunsOn(Machine machine)
    {
        Assert.NotEqual(0, machine.Try("mountpoint", "-q", Data).ExitCode);
        Assert.DoesNotContain(VirtualAddress, machine.Run("ip", "address"), StringComparison.Ordinal);
    }

    private static int Lines(Machine machine) => int.Parse(machine.Shell($"wc -l <{Data}/log"));

    private static string Document(string password) => new JsonObject
    {
        ["resources"] = new JsonArray(
            new JsonObject
            {
                ["id"] = "disk", ["type"] = "ocf:heartbeat:Filesystem",
                // An emulated machine needs seconds for a script that a real one runs in a tenth.
                ["operations"] = new JsonArray([.. ((string[])["probe", "start", "stop", "monitor"]).Select(
                    static name => new JsonObject { ["name"] = name, ["timeout"] = "10min" })]),
                ["parameters"] = new JsonObject
                {
                    ["device"] = "/dev/vdb", ["directory"] = Data, ["fstype"] = "ext4",
                },
            },
            new JsonObject
            {
                ["id"] = "address", ["type"] = "builtin:vip",
                ["parameters"] = new JsonObject
                {
                    ["address"] = VirtualAddress, ["prefix"] = "24", ["interface"] = "eth0",
                },
            }),
        ["groups"] = new JsonArray(new JsonObject
        {
            ["id"] = "service", ["members"] = new JsonArray("disk", "address"),
        }),
        ["locations"] = new JsonArray(new JsonObject
        {
            ["id"] = "home", ["resource"] = "service", ["node"] = "s1", ["score"] = 100,
        }),
        ["fencing"] = BoardFencing.Section(password),
    }.ToJsonString();
}
