using System.Collections.Immutable;
using System.Diagnostics;
using Ha.Agent.Safety.Fencing;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using static Ha.Agent.Tests.Fencing.FencePlace;

namespace Ha.Agent.Tests.Fencing;

/// <summary>Debian's fence agents and stonith plugins, with mocks in place of their devices.</summary>
public sealed class RealAgentTests : IDisposable
{
    private readonly FencePlace place = new();

    public void Dispose() => place.Dispose();

    [Fact]
    public void Ifmib_DisablesThePort_AndNeverEnablesItAgain()
    {
        using var mock = new SnmpSwitch();
        var device = Device("fence_ifmib", ("ip", "127.0.0.1"), ("ipport", $"{mock.Port}"), ("community", "private"),
            ("power_wait", "0"));

        var fenced = place.Fence(device, FenceAction.Reboot);
        // Calls for one node run in order, so anything that followed the first has ended after this one.
        var on = place.Fence(device, FenceAction.On);

        Assert.True(fenced.Outcome == FenceOutcome.Succeeded, fenced.Output);
        Assert.Equal((FenceEffect.Isolated, FenceOutcome.Failed), (fenced.Effect, on.Outcome));
        Assert.Equal([SnmpSwitch.Down], mock.Written);
    }

    [Theory]
    [InlineData(FenceAction.Reboot, "cycle", "reset", FenceEffect.AsRequested)]
    [InlineData(FenceAction.Reboot, "onoff", "off", FenceEffect.LeftOff)]
    [InlineData(FenceAction.Off, null, "off", FenceEffect.LeftOff)]
    [InlineData(FenceAction.Reboot, null, "reset", FenceEffect.AsRequested)]
    public void Sbd_ResetsForAReboot_AndReportsANodeThatStaysOff(
        FenceAction action, string? method, string message, FenceEffect effect)
    {
        var sbd = place.AddProgram("sbd", $"""
            slot={place.File("slot")}
            case "$3" in
            dump) echo 'Timeout (msgwait) : 1' ;;
            list) echo "0 7 $(tail -n 1 "$slot" 2>/dev/null || echo clear)" ;;
            message) echo "$5" >> "$slot" ;;
            esac
            """);
        // The agent requires a block device, but only the mock would open it.
        Assert.Equal(0, AgentProgram.Execute("/usr/bin/mknod", [place.File("disk"), "b", "60", "0"]).Code);
        var device = Device("fence_sbd", ("devices", place.File("disk")), ("sbd_path", sbd));
        if (method is not null) device = device with { Parameters = device.Parameters.Add("method", method) };

        var fenced = place.Fence(device, action);
        place.Fence(device, FenceAction.On);

        Assert.True(fenced.Outcome == FenceOutcome.Succeeded, fenced.Output);
        Assert.Equal((effect, message + "\n"), (fenced.Effect, place.Read("slot")));
    }

    [Fact]
    public void Kdump_IsCheckedByMonitor_AndConfirmsACrashKernelWithoutOn()
    {
        const string node = "127.0.0.1";
        var port = LoopbackPort.Free();
        var device = Device("fence_kdump", ("ipport", $"{port}"), ("family", "ipv4")) with
        {
            Plugs = ImmutableSortedDictionary<string, string>.Empty.Add(node, node),
        };
        using var watch = new DeviceWatch("s2", place.Programs, static _ => true);
        watch.Configure(new SafetySettings { Devices = [device] });

        // Its monitor checks that this kernel has memory reserved for a crash kernel.
        var state = Assert.Single(watch.Query(node));
        Assert.Equal(File.ReadAllText("/proc/cmdline").Contains("crashkernel=", StringComparison.Ordinal)
            ? (true, "controlled by this device") : (false, "fence_kdump monitor exited with 1"),
            (state.Answers, state.Detail));

        using var sender = Process.Start(
            "/usr/libexec/fence-agents/fence_kdump_send", ["-p", $"{port}", "-i", "1", "-c", "60", node]);
        try
        {
            var fenced = place.Fence(device, FenceAction.Reboot, node);
            Assert.Equal((FenceOutcome.Succeeded, FenceEffect.LeftOff), (fenced.Outcome, fenced.Effect));
        }
        finally
        {
            sender.Kill();
            sender.WaitForExit();
        }
    }

    [Fact]
    public void StonithSsh_IsResetForARebootAndInQuarantine_AndFailsForOff()
    {
        const string node = "127.0.0.2";
        // The plugin would reboot whatever it reaches: in an empty network namespace it reaches nothing.
        using var isolated = new FencePlace(place.AddProgram("stonith", $"""
            echo "$5 $6" >> {place.File("calls")}
            exec unshare --net {StonithProgram.DefaultPath} "$@"
            """));
        var device = Device(
            StonithDevices.Agent, (StonithDevices.Plugin, "external/ssh"), (StonithDevices.Values, node)) with
        {
            Plugs = ImmutableSortedDictionary<string, string>.Empty.Add(node, node),
        };

        var reboot = isolated.Fence(device, FenceAction.Reboot, node);
        var quarantine = isolated.Fence(device, FenceAction.Off, node, mayReset: true);
        var off = isolated.Fence(device, FenceAction.Off, node);

        Assert.Equal((FenceOutcome.Succeeded, FenceEffect.AsRequested), (reboot.Outcome, reboot.Effect));
        Assert.Equal((FenceOutcome.Succeeded, FenceEffect.Reset), (quarantine.Outcome, quarantine.Effect));
        Assert.Equal(FenceOutcome.Failed, off.Outcome);
        Assert.Equal("-l \n-T reset\n-l \n-T reset\n", place.Read("calls"));
    }

    [Fact]
    public void Scsi_IsNeverCalled_BecauseItWouldConfirmANodeThatWasNeverUnfenced()
    {
        var device = Device("fence_scsi", ("devices", place.File("disk")));

        var fenced = place.Fence(device, FenceAction.Reboot);

        Assert.Equal((FenceOutcome.Failed, KnownFenceAgents.Refusal("fence_scsi")), (fenced.Outcome, fenced.Output));
    }
}
