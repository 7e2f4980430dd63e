using System.Net;
using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Watching;

namespace Ha.Machines.Tests;

/// <summary>The gate of the lease by majority on Debian's kernel, whose nftables sets expire differently.</summary>
public sealed class WitnessTests(ITestOutputHelper output) : MachineScenario(output)
{
    // An emulated machine needs half a second to vote at times.
    private const string Document = $$"""
        {
          "options": { "noQuorumPolicy": "ignore", "failback": false, "earlyTakeover": "6s" },
          "resources": [
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "{{VirtualAddress}}", "lease": "15" } }
          ],
          "locations": [ { "id": "vip-prefers-s1", "resource": "vip", "node": "s1", "score": 100 } ]
        }
        """;

    [Fact]
    public void AgentStallsAfterAFirewallReload_ItsKernelStopsAcceptingFirst_AndNoConnectionIsCut()
    {
        StartAndServe(Document, PauseTests.Serve, settings: "");
        AddWitness();
        AwaitOffer();
        S1.Run("nft", "flush", "ruleset");
        WaitUntil(() => S1.Try("nft", "list", "set", "netdev", "ha_gate", "armed_ip").Output.Contains(VirtualAddress),
            "the gate does not return");
        AwaitOffer();
        var service = new IPEndPoint(IPAddress.Parse(VirtualAddress), PauseTests.Port);
        var card = Command.Run([.. Rack.Enter, "ip", "-brief", "link", "show", "lan"])
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[2];
        using var watch = new AcceptanceWatch(Rack.Network, "lan", (card, Rack.ClientAddress), service,
            [("s1", S1.HardwareAddress), ("s2", S2.HardwareAddress)], TimeSpan.FromMilliseconds(100));
        using WebConnection before = new(Rack, service), during = new(Rack, service);
        Assert.Equal("s1", before.Request());
        LabClock.Pause(TimeSpan.FromSeconds(10));

        var from = LabClock.Now;
        S1.Run("pkill", "-STOP", "-x", "ha-agent");
        WaitUntilOwnedBy(S2);
        Assert.Equal(("s1", "s2"), (before.Request(), during.Request()));
        S1.Run("pkill", "-CONT", "-x", "ha-agent");
        WaitUntil(() => Saw(S1, static one => one.Kind == EventKind.ClientsDrained), "s1 does not drain");

        var rounds = watch.Rounds;
        var last = rounds.Last(static one => one.Nodes is ["s1"]).At;
        var first = rounds.First(static one => one.Nodes is ["s2"]).At;
        Print($"{S1.Run("uname", "-r").Trim()}: s1 accepted for {Seconds(from, last)}, s2 from {Seconds(from, first)}");
        Assert.True(from < last && last < first);
        Assert.All(rounds, static round => Assert.Single(round.Nodes));
        Assert.Equal(("s1", "s2"), (before.Request(), during.Request()));
        Assert.False(Saw(S2, static one => one.Kind == EventKind.NodeDead));
    }

    private void AddWitness()
    {
        string[] options = ["--witness-dir", Path.Combine(Rack.Folder, "witness")];
        // It ends with the rack's namespaces.
        Command.Start([.. Rack.Enter, Path.Combine(Programs.Published["ha-witness"], "ha-witness"), .. options])
            .Dispose();
        S1.Shell($"systemd-run --quiet -p StandardOutput=file:/run/add ha-agent witness add {Rack.ClientAddress}");
        string[] words = [];
        WaitUntil(() => (words = S1.Try("grep", "witness join", "/run/add").Output.Trim().Split(' ')).Length > 1,
            "s1 prints no command for the witness");
        Command.Run([.. Rack.Enter, Path.Combine(Rack.Program, "ha-agent"), .. words[1..], .. options]);
    }

    private void AwaitOffer() => WaitUntil(() => S1.Try("ha-agent", "status", "--json").Output is ['{', ..] json
        && JsonSerializer.Deserialize(json, HaJson.Default.ClusterSnapshot) is
            { Transition: null, Arbiter.Holder: "s1", EarlyTakeover.Groups: ["vip"] }, "s1 does not offer its address");
}
