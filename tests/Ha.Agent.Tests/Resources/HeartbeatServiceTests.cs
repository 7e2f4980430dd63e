using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Agents;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Resources;

/// <summary>Scripts that Heartbeat kept up for years: each runs on, and what can tell its state is watched.</summary>
public sealed class HeartbeatServiceTests : IDisposable
{
    private readonly ScriptFolder folder = new();
    private readonly List<Message> warnings = [];
    private StartedScripts started;

    public HeartbeatServiceTests() => started = new StartedScripts(folder.File("started"), "boot");

    public void Dispose() => folder.Dispose();

    [Fact]
    public void ScriptThatActsWhateverItIsAsked_IsAskedOnceBeforeItsStart_AndNeverAgain()
    {
        var calls = folder.File("calls");
        var renew = folder.Add("renew", $"""
            echo "$1: the service was killed and started" >> {calls}
            echo "Starting service: [ OK ]"
            """);

        // At the start of an agent, also on the node that does not serve, nothing is killed.
        Assert.Equal(OperationOutcome.NotRunning, Do(renew, OperationKind.Probe).Outcome);
        Assert.False(File.Exists(calls));

        Assert.Equal(OperationOutcome.Succeeded, Do(renew, OperationKind.Start).Outcome);
        for (var i = 0; i < 20; i++) Assert.Equal(OperationOutcome.Succeeded, Do(renew, OperationKind.Monitor).Outcome);

        Assert.Equal(["status: the service was killed and started"], File.ReadAllLines(calls));
        Assert.True(Assert.Single(warnings).Is(nameof(ResourceMessages.ResourceNotMonitored)));
        Assert.Equal("renew", warnings[0].Fact("resource"));
        Assert.Single(started.Unwatched);
    }

    [Theory]
    [InlineData("case \"$1\" in start) exit 0 ;; stop) exit 0 ;; *) echo \"usage: start or stop\" ;; esac")]
    [InlineData(
        "case \"$#:$1\" in 1:status) echo \"the name of a resource is needed for that\"; exit 10 ;; esac; exit 0")]
    [InlineData("case $1 in status) echo 'myservice is stopped'; exit 3 ;; esac")]
    [InlineData("case $1 in status) exit 0 ;; esac")]
    [InlineData("[ \"$1\" = status ] && echo running >&2; exit 0")]
    public void ScriptThatCannotReport_IsStartedOnceAndRunsOn(string body)
    {
        var service = folder.Add("data", body);

        Assert.Equal(OperationOutcome.NotRunning, Do(service, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(service, OperationKind.Start).Outcome);
        for (var i = 0; i < 10; i++)
            Assert.Equal(OperationOutcome.Succeeded, Do(service, OperationKind.Monitor).Outcome);

        Assert.Single(warnings);
        Assert.Equal(OperationOutcome.Succeeded, Do(service, OperationKind.Stop).Outcome);
        Assert.Empty(started.Unwatched);
        Assert.Equal(OperationOutcome.NotRunning, Do(service, OperationKind.Probe).Outcome);
    }

    [Fact]
    public void StatusThatTakesTooLong_StopsNothing()
    {
        var slow = folder.Add("slow", "[ \"$1\" = status ] && { sleep 86400; echo running; }; exit 0");
        var limit = TimeSpan.FromMilliseconds(300);

        Assert.Equal(OperationOutcome.NotRunning, Do(slow, OperationKind.Probe, limit).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(slow, OperationKind.Start).Outcome);
        for (var i = 0; i < 5; i++)
            Assert.Equal(OperationOutcome.Succeeded, Do(slow, OperationKind.Monitor, limit).Outcome);
        Assert.Single(warnings);
    }

    [Fact]
    public void ScriptThatCanReport_IsBelieved()
    {
        var httpd = Httpd();

        Assert.Equal(OperationOutcome.NotRunning, Do(httpd, OperationKind.Probe).Outcome);
        Do(httpd, OperationKind.Start);
        Assert.Equal(OperationOutcome.Succeeded, Do(httpd, OperationKind.Monitor).Outcome);
        File.Delete(folder.File("on"));

        var end = Do(httpd, OperationKind.Monitor);

        Assert.Equal((OperationOutcome.NotRunning, "stopped"), (end.Outcome, end.Output));
        Assert.Empty(warnings);
    }

    [Fact]
    public void UserWhoSwitchesTheMonitorOnByName_IsBelievedMoreThanTheScriptsText()
    {
        var service = folder.Add("odd", $"test -e {folder.File("on")} && echo running") with
        {
            Monitors = [new MonitorDefinition(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(20)) { IsWanted = true }],
        };

        Do(service, OperationKind.Start);

        Assert.Equal(OperationOutcome.NotRunning, Do(service, OperationKind.Monitor).Outcome);
    }

    [Fact]
    public void NextGenerationOfTheAgent_KnowsWhatRunsWithoutAsking_AndAnotherBootForgetsIt()
    {
        var calls = folder.File("calls");
        var data = folder.Add("data", $"echo $1 >> {calls}");
        Do(data, OperationKind.Start);
        var before = File.ReadAllLines(calls);

        started = new StartedScripts(folder.File("started"), "boot");
        Assert.Equal(OperationOutcome.Succeeded, Do(data, OperationKind.Probe).Outcome);

        started = new StartedScripts(folder.File("started"), "another boot");
        Assert.Equal(OperationOutcome.NotRunning, Do(data, OperationKind.Probe).Outcome);
        Assert.Equal(before, File.ReadAllLines(calls));
    }

    [Fact]
    public void NextGenerationOfTheAgent_DoesNotBelieveWhatCouldNotReportBefore()
    {
        var disk = folder.Add("disk", "case $1 in status) echo 'the name of a resource is needed' ;; esac");
        Do(disk, OperationKind.Start);
        for (var i = 0; i < 3; i++) Do(disk, OperationKind.Monitor);

        started = new StartedScripts(folder.File("started"), "boot");

        Assert.Equal(OperationOutcome.Succeeded, Do(disk, OperationKind.Probe).Outcome);
    }

    [Fact]
    public void ServiceOfTwoGroups_IsSharedOnOneNode_AndStopsWithTheLastOfThem()
    {
        var first = Httpd();
        var second = first with { Id = "httpd-2" };

        Do(first, OperationKind.Start);
        Assert.Equal(OperationOutcome.NotRunning, Do(second, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(second, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(first, OperationKind.Stop).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(second, OperationKind.Monitor).Outcome);
        Assert.Equal(["start"], File.ReadAllLines(folder.File("calls")));

        Do(second, OperationKind.Stop);

        Assert.Equal(["start", "stop"], File.ReadAllLines(folder.File("calls")));
    }

    [Fact]
    public void ResourceGetsAnotherId_ItsServiceGoesOnUnderThat()
    {
        var before = Httpd();
        var after = before with { Id = "web" };
        Do(before, OperationKind.Start);

        Assert.Equal(OperationOutcome.Succeeded, Do(after, OperationKind.Probe, formerId: before.Id).Outcome);
        Assert.Equal(["start"], File.ReadAllLines(folder.File("calls")));

        Do(after, OperationKind.Stop);
        Assert.Equal(["start", "stop"], File.ReadAllLines(folder.File("calls")));
    }

    [Fact]
    public void StopThatFailsBecauseNothingRuns_IsDoneInTheEnd_AsWithHeartbeat()
    {
        var service = folder.Add("kill", "case $1 in stop) echo 'no process found'; exit 1 ;; esac");
        Do(service, OperationKind.Start);

        Assert.Equal(OperationOutcome.Failed, Do(service, OperationKind.Stop).Outcome);
        Assert.Equal(OperationOutcome.Failed, Do(service, OperationKind.Stop).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(service, OperationKind.Stop).Outcome);
    }

    [Theory]
    [InlineData("case $1 in start|restart) x ;; status|monitor) y ;; esac", true)]
    [InlineData("if [ \"x$1\" = xstatus ]; then echo running; fi", true)]
    [InlineData("case $1 in\nstatus*) look ;;\nesac", true)]
    [InlineData("/etc/init.d/httpd $1", true)]
    [InlineData("op=$2\nOCF_TYPE=apache\nra_execocf $op", true)]
    [InlineData("exec /usr/local/bin/real \"$@\"", true)]
    [InlineData("# usage: start|status\necho \"usage: $0 {start|stop|status}\"", false)]
    [InlineData("killall nfsd; /etc/init.d/nfs restart; exit 0", false)]
    [InlineData("case $1 in\nstart)\n  run ;;\nstop)\n  end ;;\nesac", false)]
    public void TextOfAScript_ShowsWhetherItKnowsStatus(string body, bool knows)
    {
        folder.Add("script", body);
        Assert.Equal(knows, ScriptText.ImplementsStatus(Path.Combine(folder.Directory, "resource.d", "script")));
    }

    [Fact]
    public void ScriptsOfTheDistribution_KnowStatus()
    {
        foreach (var name in new[] { "apache", "Filesystem", "MailTo", "Delay", "LVM", "OCF", "db2" })
            Assert.True(ScriptText.ImplementsStatus($"/etc/ha.d/resource.d/{name}"), name);
        Assert.True(ScriptText.ImplementsStatus("/bin/true"));
    }

    [Theory]
    [InlineData("Störung")]
    [InlineData("切换")]
    [InlineData("Übernahme\uF7F6")]
    public void ArgumentsReachTheScript_ByteForByte(string argument)
    {
        var report = folder.Add("tell", $"printf %s \"$1\" > {folder.File("seen")}") with { Arguments = [argument] };

        Do(report, OperationKind.Start);

        Assert.Equal(ByteText.Encode(argument), File.ReadAllBytes(folder.File("seen")));
    }

    private ResourceDefinition Httpd() => folder.Add("httpd", $"""
        case "$1" in
        start) touch {folder.File("on")}; echo $1 >> {folder.File("calls")} ;;
        stop) rm -f {folder.File("on")}; echo $1 >> {folder.File("calls")} ;;
        status) [ -e {folder.File("on")} ] && echo running || echo stopped ;;
        esac
        """);

    private OperationResult Do(
        ResourceDefinition resource, OperationKind kind, TimeSpan? limit = null, string formerId = "") =>
        new HeartbeatService(new HeartbeatScript(folder.Environment, folder.Programs), folder.Environment, started,
            (_, message) => warnings.Add(message))
            .Run(new AgentCall(resource, kind, limit ?? TimeSpan.FromMinutes(1), 0, static _ => { })
            {
                FormerId = formerId,
            });
}
