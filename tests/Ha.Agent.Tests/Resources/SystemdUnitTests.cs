using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Node.Configuration;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

public sealed class SystemdUnitTests : IDisposable
{
    private readonly ScriptFolder folder = new();

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData("loaded", "active", "running", OperationOutcome.Succeeded, "is active (running)")]
    [InlineData("loaded", "reloading", "reload", OperationOutcome.Succeeded, "is reloading")]
    [InlineData("not-found", "active", "running", OperationOutcome.Succeeded, "is active")]
    [InlineData("loaded", "inactive", "dead", OperationOutcome.NotRunning, "is inactive (dead)")]
    [InlineData("loaded", "failed", "failed", OperationOutcome.NotRunning, "(exit-code): see journalctl -u web")]
    [InlineData("loaded", "activating", "start", OperationOutcome.Failed, "is activating (start)")]
    [InlineData("loaded", "deactivating", "stop", OperationOutcome.Failed, "is deactivating (stop)")]
    [InlineData("not-found", "inactive", "dead", OperationOutcome.NotInstalled, "web.service does not exist")]
    [InlineData("masked", "inactive", "dead", OperationOutcome.NotInstalled, "systemctl unmask web.service")]
    [InlineData("bad-setting", "inactive", "dead", OperationOutcome.NotInstalled, "systemd-analyze verify web.service")]
    public void State_DecidesWhetherItRuns(
        string load, string active, string detail, OperationOutcome outcome, string text)
    {
        FakeSystemctl($"printf 'LoadState={load}\\nActiveState={active}\\nSubState={detail}\\nResult=exit-code\\n'");

        var result = Run("web", OperationKind.Monitor);

        Assert.Equal(outcome, result.Outcome);
        Assert.Contains(text, result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("web", "inactive", "inactive", "start web.service")]
    [InlineData("web", "active", "inactive", "restart web.service")]
    [InlineData("web", "active", "active", "start web.service")]
    [InlineData("a.mount", "active", "inactive", "start a.mount")]
    public void ActiveService_IsRestartedByAStart_UnlessAnActiveServiceNeedsIt(
        string name, string state, string dependentState, string command)
    {
        FakeSystemctl($"case \"$3 $5\" in 'show user.service') echo ActiveState={dependentState} ;;\n"
            + $"show*) printf 'ActiveState={state}\\nWantedBy=multi-user.target user.service\\n' ;;\n"
            + $"*) echo \"$3 $4\" >{folder.File("last")} ;; esac");

        Assert.Equal(OperationOutcome.Succeeded, Run(name, OperationKind.Start).Outcome);

        Assert.Equal($"{command}\n", File.ReadAllText(folder.File("last")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("--root=/x")]
    [InlineData("../web")]
    public void WordThatIsNoUnit_IsRefused(string name)
    {
        FakeSystemctl("echo called");

        Assert.Equal(OperationOutcome.NotConfigured, Run(name, OperationKind.Start).Outcome);
    }

    [Fact]
    public void HostWithoutSystemd_SaysSo()
    {
        var environment = folder.Environment with
        {
            Systemctl = "/no/such/systemctl", UnitDirectory = folder.File("u"),
        };
        var result = Run("web", OperationKind.Probe, environment: environment);

        Assert.Equal(OperationOutcome.NotInstalled, result.Outcome);
        Assert.Contains("/no/such/systemctl does not exist", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void AllProgramsOfOneOperation_ShareItsLimit()
    {
        FakeSystemctl("[ $3 = show ] || exec sleep 600");

        Assert.Equal(OperationOutcome.TimedOut,
            Run("web", OperationKind.Start, TimeSpan.FromMilliseconds(300)).Outcome);

        // Settings that systemd has not read must be written again by the next start.
        Assert.Empty(Directory.GetFiles(folder.File("units"), "*", SearchOption.AllDirectories));
    }

    [Fact]
    public void UnitsOfARealSystemd_AreStartedWatchedAndStopped()
    {
        using var host = new SystemdHost();
        host.AddUnit("good.service", "[Service]\nExecStart=/bin/sleep 1000\n");
        host.AddUnit("bad.service", "[Service]\nType=oneshot\nExecStart=/bin/false\n");
        host.AddUnit("slow.service", "[Service]\nType=notify\nExecStart=/bin/sleep 1000\n");
        host.AddUnit("brief.service", "[Service]\nExecStart=/bin/true\n");
        var environment = folder.Environment with { Systemctl = host.Systemctl, UnitDirectory = host.UnitDirectory };
        OperationOutcome Do(string unit, OperationKind kind, double seconds = 120) =>
            Run(unit, kind, TimeSpan.FromSeconds(seconds), environment).Outcome;

        Assert.Equal(OperationOutcome.NotRunning, Do("good", OperationKind.Probe));
        Assert.Equal(OperationOutcome.Succeeded, Do("good", OperationKind.Start));
        Assert.Equal(OperationOutcome.Succeeded, Do("good", OperationKind.Monitor));
        // The agent leaves the cluster before systemd stops the unit at the host's shutdown.
        Assert.Contains("ha-agent.service", host.Run("show", "--property=Before", "good.service"),
            StringComparison.Ordinal);
        Assert.Equal("Restart=no", host.Run("show", "--property=Restart", "good.service"));
        host.Run("kill", "--signal=KILL", "good.service");
        Wait.Until(() => Do("good", OperationKind.Monitor) == OperationOutcome.NotRunning, "its end is seen");
        Assert.Equal(OperationOutcome.Succeeded, Do("good", OperationKind.Start));
        Assert.Equal(OperationOutcome.Succeeded, Do("good", OperationKind.Stop));
        Assert.Equal(OperationOutcome.NotRunning, Do("good", OperationKind.Monitor));
        // An agent that is being stopped itself would else wait for a stop that waits for the agent.
        Assert.DoesNotContain("ha-agent.service", host.Run("show", "--property=Before", "good.service"),
            StringComparison.Ordinal);

        var bad = Run("bad", OperationKind.Start, TimeSpan.FromSeconds(120), environment);
        Assert.Equal(OperationOutcome.Failed, bad.Outcome);
        Assert.Contains("journalctl -u bad.service", bad.Output, StringComparison.Ordinal);

        // The job is awaited: a unit that never says that it is ready does not count as started.
        // On a busy machine a second may end before systemd has even begun.
        foreach (var seconds in new[] { 1, 10, 60 })
        {
            Assert.Equal(OperationOutcome.TimedOut, Do("slow", OperationKind.Start, seconds));
            if (Do("slow", OperationKind.Monitor) == OperationOutcome.Failed) break;
        }

        Assert.Equal(OperationOutcome.Failed, Do("slow", OperationKind.Monitor));
        Assert.Equal(OperationOutcome.Succeeded, Do("slow", OperationKind.Stop));
        Assert.Equal(OperationOutcome.NotRunning, Do("slow", OperationKind.Probe));

        // A start that says done for what is not running: the first monitor decides.
        Assert.Equal(OperationOutcome.Succeeded, Do("brief", OperationKind.Start));
        Wait.Until(() => Do("brief", OperationKind.Monitor) == OperationOutcome.NotRunning, "it does not run");

        Assert.Equal(OperationOutcome.NotInstalled, Do("absent", OperationKind.Start));
        Assert.Equal(OperationOutcome.NotInstalled, Do("absent", OperationKind.Probe));
        Assert.Equal(OperationOutcome.Succeeded, Do("absent", OperationKind.Stop));
    }

    [Theory]
    [InlineData("php8.2-fpm", "php8.2-fpm.service")]
    [InlineData("postgresql@9.6-main", "postgresql@9.6-main.service")]
    [InlineData("web.service", "web.service")]
    [InlineData("a.mount", "a.mount")]
    public void Name_IsAService_UnlessItEndsInAUnitType(string name, string unit)
    {
        FakeSystemctl($"echo \"$*\" >{folder.File("last")}");

        Assert.Equal(OperationOutcome.Succeeded, Run(name, OperationKind.Start).Outcome);

        Assert.EndsWith($" start {unit}\n", File.ReadAllText(folder.File("last")), StringComparison.Ordinal);
        Assert.Equal(unit != "a.mount", Directory.Exists(folder.File($"units/{unit}.d")));
        Assert.Equal(unit, BootUnits.UnitOf(new ResourceDefinition { Id = "res", Class = "systemd", Type = name }));
        Assert.False(BootUnits.StartsAtBoot(unit, folder.Directory));
    }

    [Fact]
    public void CrashedHaproxyUnit_IsStartedAgainWithoutAReloadOfSystemd_AndIsHandedBackAtTheEnd()
    {
        using var host = new SystemdHost();
        host.AddUnit("proxy.service",
            "[Service]\nExecStart=/bin/sh -c 'exec sleep 1000' -S /run/a.sock -f /etc/a.cfg\nRestart=always\n");
        var calls = folder.File("calls");
        FakeSystemctl($"echo \"$3\" >>{calls}; exec sh {host.Systemctl} \"$@\"");
        var environment = folder.Environment with
        {
            Systemctl = folder.File("systemctl"), UnitDirectory = host.UnitDirectory,
        };
        var unit = new HaproxyUnit("proxy.service", new SystemdUnit(environment, new ProgramRun(null, null)));
        static ProgramCall Call() => new(OperationKind.Start, TimeSpan.FromSeconds(120), static _ => { });
        void Crash()
        {
            host.Run("kill", "--signal=KILL", "proxy.service");
            Wait.Until(() => host.Run("is-active", "proxy.service") == "failed", "the unit has crashed", 60);
        }

        Assert.Equal(OperationOutcome.Succeeded, unit.Start(Call()).Outcome);
        Crash();
        File.Delete(calls);
        Assert.Equal(OperationOutcome.Succeeded, unit.Stop(Call()).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, unit.Start(Call()).Outcome);
        Assert.Equal(["start"], File.ReadLines(calls).Where(static verb => verb != "show"));
        Assert.Equal("active", host.Run("is-active", "proxy.service"));

        Assert.Equal(OperationOutcome.Succeeded, unit.Stop(Call()).Outcome);
        Assert.Equal("Restart=always", host.Run("show", "--property=Restart", "proxy.service"));

        Assert.Equal(OperationOutcome.Succeeded, unit.Start(Call()).Outcome);
        Crash();
        unit.Abandon();
        Assert.Equal("Restart=always", host.Run("show", "--property=Restart", "proxy.service"));
    }

    [Fact]
    public void MetaUnitOfARealSystemd_IsMonitoredAndStoppedByItsInstances()
    {
        const string first = "db@15-main.service", second = @"db@16\x2da.service";
        using var host = new SystemdHost();
        // The dependencies of Debian's postgresql.service and postgresql@.service, with a server that stops slowly.
        host.AddUnit("db@.service", "[Unit]\nPartOf=db.service\nBefore=db.service\n"
            + "[Service]\nExecStart=/bin/sleep 1000\nExecStop=/bin/sleep 0.3\nRestart=always\n");
        host.AddUnit("skipped.service",
            "[Unit]\nPartOf=db.service\nConditionPathExists=/absent\n[Service]\nExecStart=/bin/sleep 1000\n");
        host.AddUnit("once.service", "[Unit]\nPartOf=db.service\n[Service]\nType=oneshot\nExecStart=/bin/true\n");
        host.AddUnit("db.service", $"[Unit]\nWants={first} {second} skipped.service once.service\n"
            + "[Service]\nType=oneshot\nExecStart=/bin/true\nRemainAfterExit=on\n");
        var environment = folder.Environment with { Systemctl = host.Systemctl, UnitDirectory = host.UnitDirectory };
        OperationOutcome Do(OperationKind kind) => Run("db", kind, environment: environment).Outcome;
        void Kill(string unit)
        {
            host.Run("kill", "--signal=KILL", unit);
            Wait.Until(() => host.Run("is-active", unit) == "failed", $"{unit} has ended and is not restarted", 60);
        }

        Assert.Equal(OperationOutcome.NotRunning, Do(OperationKind.Probe));
        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Start));
        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Monitor));
        Kill(first);
        Assert.Equal(OperationOutcome.Failed, Do(OperationKind.Monitor));
        Kill(second);
        Assert.Equal(OperationOutcome.NotRunning, Do(OperationKind.Monitor));
        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Start));
        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Monitor));

        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Stop));
        Assert.Equal("inactive\ninactive", host.Run("is-active", first, second));

        // An instance that runs without its meta unit must not pass for stopped.
        host.Run("start", first);
        Assert.Equal(OperationOutcome.Failed, Do(OperationKind.Probe));
        Assert.Equal(OperationOutcome.Succeeded, Do(OperationKind.Stop));
        Assert.Equal(OperationOutcome.NotRunning, Do(OperationKind.Probe));
    }

    [Fact]
    public void MetaUnit_AndAnInstanceThatItStartsAtBoot_AreWarnedAbout()
    {
        string Add(string path)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(folder.File(path))!);
            return folder.File(path);
        }

        string[] Advice(string type) =>
        [
            .. MetaUnits.Findings([new() { Id = "res", Class = "systemd", Type = type }], folder.Directory)
                .Select(static finding => finding.Advice),
        ];
        var template = Add("lib/systemd/system/db@.service");
        File.WriteAllText(template, "[Unit]\nPartOf=db.service\n");
        File.WriteAllText(Add("lib/systemd/system/web@.service"), "[Unit]\n");
        File.CreateSymbolicLink(Add("run/systemd/generator/db.service.wants/db@15-main.service"), template);

        Assert.Contains("db@15-main", Assert.Single(Advice("db")), StringComparison.Ordinal);
        Assert.Empty(Advice("web"));
        Assert.Empty(Advice("db@15-main"));

        File.CreateSymbolicLink(Add("etc/systemd/system/multi-user.target.wants/db.service"), template);
        Assert.Contains("disable db.service", Assert.Single(Advice("db@15-main")), StringComparison.Ordinal);
        Assert.Empty(Advice("db@16-manual"));
    }

    private void FakeSystemctl(string body) => folder.AddRaw("systemctl", "#!/bin/sh\n" + body + "\n", folder: ".");

    private OperationResult Run(
        string unit, OperationKind kind, TimeSpan? limit = null, ScriptEnvironment? environment = null) =>
        new SystemdUnit(
            environment ?? folder.Environment with
            {
                Systemctl = folder.File("systemctl"),
                UnitDirectory = Directory.CreateDirectory(folder.File("units")).FullName,
            },
            folder.Programs)
            .Run(new AgentCall(
                new ResourceDefinition { Id = "res", Class = "systemd", Type = unit }, kind,
                limit ?? TimeSpan.FromSeconds(60), 0, static _ => { }));
}
