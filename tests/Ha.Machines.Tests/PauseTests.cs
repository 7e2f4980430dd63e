using System.Net;
using Ha.Core.Contracts;
using Ha.Lab;

namespace Ha.Machines.Tests;

/// <summary>
/// QEMU's <c>stop</c> and <c>cont</c>. Unlike a frozen process, the guest's clocks stand still, so its agent sees no
/// stall, and the packets that arrive meanwhile wait for it.
/// </summary>
public sealed class PauseTests(ITestOutputHelper output) : MachineScenario(output)
{
    internal const int Port = 8080;

    // An emulated machine needs seconds to respond at times.
    private const string Document = $$"""
        {
          "options": { "noQuorumPolicy": "ignore", "failback": false, "earlyTakeover": "2s", "stallTolerance": "30s" },
          "resources": [ { "id": "vip", "type": "builtin:vip", "parameters": { "address": "{{VirtualAddress}}" } } ],
          "locations": [ { "id": "vip-prefers-s1", "resource": "vip", "node": "s1", "score": 100 } ]
        }
        """;

    [Fact]
    public void ActiveMachinePausesWithinTheDeadtime_ThePeerServesNewClients_AndNoConnectionIsCut()
    {
        StartAndServe(Document, Serve, settings: "");
        var service = new IPEndPoint(IPAddress.Parse(VirtualAddress), Port);
        using WebConnection before = new(Rack, service), during = new(Rack, service);
        Assert.Equal("s1", before.Request());

        var from = LabClock.Now;
        S1.Pause();
        WaitUntilOwnedBy(S2);
        Print($"s2 took over after {Seconds(from, Claims.FirstOf(S2, from))}");
        Assert.Equal("s2", during.Request());
        S1.Resume();
        Print($"s1 was paused for {Seconds(from)}");

        Assert.Equal(("s1", "s2"), (before.Request(), during.Request()));
        WaitUntil(() => Saw(S1, static one => one.Kind == EventKind.ClientsDrained), "s1 does not drain");
        using var after = new WebConnection(Rack, service);
        Assert.Equal(("s1", "s2", "s2"), (before.Request(), during.Request(), after.Request()));
        Assert.False(Saw(S2, static one => one.Kind == EventKind.NodeDead));
    }

    // A server that keeps its connections open, a gateway, and the kernel's modules, which load slowly here.
    internal static void Serve(Machine machine)
    {
        machine.Write("/run/serve", $"""
            while read -r method _; do [ "$method" != GET ] || echo "fine {machine.Name}"; done
            """);
        machine.Shell($"""
            systemd-run --quiet systemd-socket-activate --listen {Port} --accept --inetd /bin/sh /run/serve
            ip route replace default via {Rack.ClientAddress}
            modprobe -a nf_tables nft_fwd_netdev nft_dup_netdev nft_limit tcp_diag
            """);
    }
}
