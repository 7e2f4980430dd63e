using System.Collections.Immutable;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Contracts;
using static Ha.Agent.Tests.Fencing.FencePlace;

namespace Ha.Agent.Tests.Fencing;

/// <summary>Calls of fence devices: what they are told, and that nobody is believed to be off who may still
/// run.</summary>
public sealed class FenceCallsTests : IDisposable
{
    private const string Works = """
        echo "$action $plug" >> "$log"
        case "$action" in
        off | on) echo "$action" > "$log.power" ;;
        status) [ "$(cat "$log.power")" = off ] && exit 2 ;;
        esac
        exit 0
        """;

    private readonly FencePlace place = new();

    public void Dispose() => place.Dispose();

    [Fact]
    public void Reboot_IsOffThenOn_AndConfirmedAsSoonAsTheNodeIsOff()
    {
        // It gets its power back only when the test says so: recovery does not wait for that.
        place.Add("fence_test", $"""
            if [ "$action" = on ]; then while [ ! -e "$log.go" ]; do sleep 0.05; done; fi
            {Works}
            """);
        var device = Device("fence_test", ("log", place.File("log")));

        Assert.Equal(FenceOutcome.Succeeded, place.Fence(device, FenceAction.Reboot).Outcome);

        Assert.Equal("off 7\nstatus 7\n", place.Read("log"));
        File.WriteAllText(place.File("log.go"), "");
        Assert.Equal(FenceOutcome.Succeeded, place.Fence(device, FenceAction.On).Outcome);
        Assert.Equal("off 7\nstatus 7\non 7\non 7\n", place.Read("log"));
    }

    [Fact]
    public void DeviceSaysDoneWithoutEffect_ItIsNotBelieved()
    {
        place.Add("fence_test", "exit 0");

        var response = place.Fence(Device("fence_test") with { Timeout = TimeSpan.FromSeconds(1) });

        Assert.Equal(FenceOutcome.Failed, response.Outcome);
        Assert.Contains("s1 still has power", response.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Secrets_GoByStandardInputOnly_AndComeBackInNoAnswer()
    {
        place.Add("fence_test", """
            tr '\0' ' ' < /proc/$$/cmdline > "$log"; env >> "$log"
            echo "login refused for $password" >&2
            exit 1
            """);

        var response = place.Fence(Device("fence_test", ("log", place.File("log")), ("password", "sesame42")));

        Assert.Equal((FenceOutcome.Failed, "login refused for ***"), (response.Outcome, response.Output));
        Assert.DoesNotContain("sesame42", place.Read("log"), StringComparison.Ordinal);
        Assert.Contains("fence_test", place.Read("log"), StringComparison.Ordinal);
    }

    [Fact]
    public void AgentHangs_ItIsKilledAndNothingIsConfirmed()
    {
        place.Add("fence_test", "sleep 1000");

        var response = place.Fence(Device("fence_test") with { Timeout = TimeSpan.FromSeconds(1) });

        Assert.Equal(FenceOutcome.TimedOut, response.Outcome);
        Assert.Contains("was killed", response.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void AgentPrintsWithoutEnd_TheAnswerIsShort()
    {
        place.Add("fence_test", "yes out of order");

        var response = place.Fence(Device("fence_test") with { Timeout = TimeSpan.FromSeconds(1) });

        Assert.Equal(FenceOutcome.TimedOut, response.Outcome);
        Assert.InRange(response.Output.Length, 100, 4096);
    }

    [Fact]
    public void AgentIsMissing_TheAnswerSaysWhatToInstall()
    {
        var response = place.Fence(Device("fence_nobody"));

        Assert.Equal(FenceOutcome.NotInstalled, response.Outcome);
        Assert.Contains("package fence-agents", response.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void LineEndInAParameter_ReachesNoAgent()
    {
        place.Add("fence_test", "touch \"$log\"");

        var response = place.Fence(Device("fence_test", ("log", place.File("log")), ("note", "x\naction=on")));

        Assert.Equal(FenceOutcome.Failed, response.Outcome);
        Assert.False(File.Exists(place.File("log")));
    }

    [Fact]
    public void DebiansOwnAgent_IsCalledAsItIs()
    {
        var device = Device("fence_dummy", ("type", "file"), ("status_file", place.File("power")));
        Assert.NotNull(place.Agents.Read("fence_dummy").MetaData);
        File.WriteAllText(place.File("power"), "on");

        var response = place.Fence(device);

        Assert.Equal((FenceOutcome.Succeeded, "off"), (response.Outcome, place.Read("power")));
    }

    [Fact]
    public void StonithLine_GoesThroughDebiansProgram_AndOnlyToTheHostsOfTheDevice()
    {
        var device = Device(
            StonithDevices.Agent, (StonithDevices.Plugin, "null"), (StonithDevices.Values, "s2 s1")) with
        {
            Plugs = ImmutableSortedDictionary<string, string>.Empty.Add("s1", "s1"),
        };
        Assert.Equal(FenceOutcome.Succeeded, place.Fence(device).Outcome);

        var response = place.Fence(device with { Parameters = device.Parameters.SetItem(StonithDevices.Values, "s2") });

        Assert.Equal(FenceOutcome.Failed, response.Outcome);
        Assert.Contains("does not control s1, only s2", response.Output, StringComparison.Ordinal);
    }
}
