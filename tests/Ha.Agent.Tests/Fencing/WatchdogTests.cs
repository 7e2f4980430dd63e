using System.Diagnostics;
using Ha.Agent.Node.State;
using Ha.Agent.Safety.Fencing;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration.Documents;
using Ha.Core.Model.Safety;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.Fencing.FakeWatchdogDriver;

namespace Ha.Agent.Tests.Fencing;

/// <summary>The watchdog of a node: a file stands for the device, and tells what was written to it.</summary>
public sealed class WatchdogTests : IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly string device = Path.GetTempFileName();

    public void Dispose() => File.Delete(device);

    [Fact]
    public void PettedOnlyWithAuthority_AndStoppedWithTheMagicLetter()
    {
        var mayGoOn = true;
        var alarms = new List<Message>();
        using var watchdog = Open(new FakeWatchdogDriver());
        watchdog.RequireAuthority(() => Volatile.Read(ref mayGoOn), alarm => { lock (alarms) alarms.Add(alarm); });
        Await(() => Written.Length > 2, "it is not petted");

        Volatile.Write(ref mayGoOn, false);
        Await(() => { lock (alarms) return alarms.Count == 1; }, "no alarm is raised");
        var last = Written;
        Assert.Equal(WatchdogMessages.WatchdogNotFed(device), alarms[0]);
        Volatile.Write(ref mayGoOn, true);
        Await(() => Written.Length > last.Length, "it is not petted again");

        Assert.Null(watchdog.Stop());
        Assert.Equal('V', Written[^1]);
        Assert.Equal(Written.Length - 1, Written.Count(static letter => letter == '\0'));
    }

    [Fact]
    public void LoopWasLateOnce_NoAlarmIsRaised()
    {
        var requested = 0;
        var alarms = new List<Message>();
        using var watchdog = Open(new FakeWatchdogDriver());

        watchdog.RequireAuthority(
            () => Interlocked.Increment(ref requested) != 2, alarm => { lock (alarms) alarms.Add(alarm); });
        Await(() => Volatile.Read(ref requested) > 4, "nobody asks for the authority");

        lock (alarms) Assert.Empty(alarms);
    }

    [Fact]
    public void AgentIsLost_TheDeviceIsNotStopped()
    {
        var watchdog = Open(new FakeWatchdogDriver());
        Await(() => Written.Length > 0, "it is not petted");

        watchdog.Dispose();

        Assert.DoesNotContain('V', Written);
    }

    [Fact]
    public void DriverTakesLongerThanOthersCountOn_TheNodeDoesNotServe()
    {
        var refused = Assert.Throws<StateException>(
            () => WatchdogOpening.Of(Settings, Promised, new FakeWatchdogDriver { Least = 60 }));

        Assert.Contains(WatchdogMessages.WatchdogTimeoutTooLong(device, 60 * Second, 10 * Second, null).Text,
            refused.Message, StringComparison.Ordinal);
        Assert.Equal("V", Written);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void PretimeoutOfHpwdt_IsDisabledBeforeTheTimeoutIsShortened(bool isCountedOn)
    {
        var driver = new FakeWatchdogDriver { Options = MagicClose | HasPretimeout, Pretimeout = 9 };

        using var watchdog = Watchdog.Open(Settings, isCountedOn ? Promised : new SafetySettings(), driver);

        Assert.Equal((10, 0, 10), (driver.Timeout, driver.Pretimeout, driver.ShortestGrace));
        Assert.Equal(Second, watchdog.Pause);
        Assert.Empty(watchdog.Warnings);
    }

    [Fact]
    public void PretimeoutCannotBeDisabled_TheDeviceIsPettedFourTimesBeforeIt()
    {
        var driver = new FakeWatchdogDriver { Pretimeout = 9 };

        using var watchdog = Watchdog.Open(Settings, Promised, driver);

        Assert.Equal((1, Second / 4), (driver.ShortestGrace, watchdog.Pause));
        Assert.Single(watchdog.Warnings);
    }

    [Theory]
    [InlineData("Software Watchdog", MagicClose, false, true)]
    [InlineData("IPMI", 0u, false, true)]
    [InlineData("DA9063 Watchdog", 0u, false, false)]
    [InlineData("DA9063 Watchdog", 0u, true, true)]
    [InlineData("iamt_wdt", AlarmOnly, true, false)]
    public void DriverThatMayNotReset_IsRejectedForANewConfiguration_AndAWarningForAStoredOne(
        string name, uint options, bool noWayOut, bool isReliable)
    {
        using var place = new FencePlace();
        var counting = new ConfigurationDocument
        {
            Fencing = new ConfiguredFencing { Watchdog = new ConfiguredWatchdog { Timeout = 10 * Second } },
        };

        var opening = WatchdogOpening.Of(
            Settings, Promised, new FakeWatchdogDriver { Name = name, Options = options, NoWayOut = noWayOut });
        using var watchdog = opening.Open!;
        var check = new FenceDeviceCheck(place.Agents, watchdog.Defect?.Text);

        Assert.Equal((isReliable ? 0 : 1) + (noWayOut ? 1 : 0), opening.Warnings.Length);
        Assert.Equal(isReliable ? [] : [FindingSeverity.Error],
            check.Check(counting, new ConfigurationDocument()).Select(static finding => finding.Severity));
        Assert.Empty(check.Check(new ConfigurationDocument(), counting));
    }

    [Fact]
    public void AdoptedConfigurationCountsOnADriverWithoutMagicClose_AnAlarmIsRaised()
    {
        var alarms = new List<Message>();
        using var watchdog = Open(new FakeWatchdogDriver { Options = 0 });
        watchdog.RequireAuthority(static () => true, alarm => { lock (alarms) alarms.Add(alarm); });

        watchdog.Configure(Promised);

        Await(() => { lock (alarms) return alarms.Count == 1; }, "no alarm is raised");
        Assert.Equal(WatchdogMessages.WatchdogUnreliable(watchdog.Defect!), alarms[0]);
    }

    [Fact]
    public void DeviceIsMissing_TheNodeServes_UnlessOthersCountOnIt()
    {
        var missing = Settings with { Watchdog = "/dev/no-such-watchdog" };

        var opening = WatchdogOpening.Of(missing, new SafetySettings(), new FakeWatchdogDriver());

        Assert.Null(opening.Open);
        Assert.Contains(
            "ExecStartPre=-modprobe softdog", Assert.Single(opening.Warnings), StringComparison.Ordinal);
        Assert.Throws<StateException>(() => WatchdogOpening.Of(missing, Promised, new FakeWatchdogDriver()));
    }

    [Fact]
    public void SomethingElseThanAWatchdog_IsLeftAlone()
    {
        var opening = WatchdogOpening.Of(Settings, new SafetySettings(), new FakeWatchdogDriver { Name = null });

        Assert.Contains("not a watchdog", opening.Warnings.Single(), StringComparison.Ordinal);
        Assert.Equal("", Written);
    }

    [Fact]
    public void ProgramThatHoldsTheDevice_IsNamed()
    {
        using var holder = Process.Start("sh", ["-c", $"exec 9>>{device}; exec sleep 1000"]);
        try
        {
            Await(() => WatchdogHolder.Find(device) is { Name: "sleep" } found && found.Process == holder.Id,
                "nobody is found");
        }
        finally
        {
            holder.Kill();
            holder.WaitForExit();
        }
    }

    private HaCf Settings => new()
    {
        Nodes = ["s1", "s2"], Media = [], Watchdog = device, Deadtime = 30 * Second, Keepalive = 2 * Second,
        Realtime = false,
    };

    private static SafetySettings Promised => new()
    {
        Watchdog = new WatchdogSettings(10 * Second, Second), AuthorityValidity = 5 * Second,
    };

    private string Written
    {
        get
        {
            using var reading = new FileStream(device, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var text = new StreamReader(reading);
            return text.ReadToEnd();
        }
    }

    private Watchdog Open(FakeWatchdogDriver driver) => Watchdog.Open(Settings, new SafetySettings(), driver);

    private static void Await(Func<bool> condition, string otherwise) => Wait.Until(condition, otherwise);
}
