using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>A real HAProxy is started, adopted, watched and stopped.</summary>
public sealed class HaproxyLifecycleTests : IDisposable
{
    private const int Kill = 9, Continue = 18, Stop = 19;

    private readonly HaproxyBench bench = new();

    public void Dispose() => bench.Dispose();

    [Fact]
    public void Started_ItServes_OutlivesItsAgent_IsAdoptedByTheNext_AndStoppedWhole()
    {
        Assert.Equal(OperationOutcome.NotRunning, bench.Run(OperationKind.Probe).Outcome);

        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        Assert.Equal("hello", bench.Request());
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        var processes = bench.Processes;
        Assert.Equal(2, processes.Length);

        bench.RestartAgent();
        Assert.Equal("hello", bench.Request());
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        Assert.Equal(processes.AsEnumerable(), bench.Processes);

        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.Empty(bench.Processes);
        Assert.False(File.Exists(bench.Socket));
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.DoesNotContain(bench.Posted, static one => one is ResourceDisturbed);
    }

    [Fact]
    public void Killed_ItIsReportedAtOnce_NotByTheNextProbe()
    {
        bench.Parameters["check_interval"] = "60000";
        bench.Run(OperationKind.Start);

        foreach (var process in bench.Processes) bench.Signal(process, Kill);

        var reported = bench.Await<ResourceDisturbed>(static one => one.Resource == HaproxyBench.Id, "the exit event");
        Assert.Contains("exited", $"{reported.Detail}", StringComparison.Ordinal);
        Wait.Until(() => bench.Run(OperationKind.Monitor).Outcome == OperationOutcome.NotRunning,
            "nothing is left", 50);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        Assert.Equal("hello", bench.Request());
    }

    [Fact]
    public void WorkerAloneKilled_IsReportedAtOnce_AndAnotherStartLeavesOnlyOneHaproxy()
    {
        bench.Parameters["check_interval"] = "60000";
        bench.Run(OperationKind.Start);

        bench.Signal(bench.FindWorker(), Kill);

        bench.Await<ResourceDisturbed>(static one => one.Resource == HaproxyBench.Id, "the exit event");
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        Wait.Until(() => bench.Processes.Length == 2, "one master, one worker", 50);
        Assert.Equal("hello", bench.Request());
    }

    [Fact]
    public void StandingStill_IsNoticed_AndEndedAtOnceWhenItIsStopped()
    {
        bench.Parameters["check_interval"] = "100";
        bench.Run(OperationKind.Start);
        var worker = bench.FindWorker();

        StoppedProcess.Stop(worker);

        var reported = bench.Await<ResourceDisturbed>(static one => one.Resource == HaproxyBench.Id, "it is noticed");
        var stopped = HaproxyMessages.HaproxyProcessStopped(worker);
        Assert.Equal(stopped.Text, $"{reported.Detail}");
        var probe = bench.Run(OperationKind.Monitor);
        Assert.Equal((OperationOutcome.Failed, $"{stopped}."), (probe.Outcome, probe.Output));
        Assert.Contains("is stopped (SIGSTOP)", bench.Status().Problem, StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.Empty(bench.Processes);
    }

    [Fact]
    public void StandingStillForLong_ItsMasterStillAnswersOthers()
    {
        bench.Parameters["check_interval"] = "100";
        bench.Parameters["check_timeout"] = "100";
        bench.Run(OperationKind.Start);
        StoppedProcess.Stop(bench.FindWorker());

        for (var i = 0; i < 30; i++)
        {
            Assert.Equal(OperationOutcome.Failed, bench.Run(OperationKind.Monitor).Outcome);
            Assert.NotNull(bench.Status().Problem);
        }

        // It takes ten connections, and keeps those whose worker does not answer.
        var response = RuntimeSocket.QueryMaster(bench.Settings.Socket, HaproxyBench.Limit, "show proc");
        Assert.Null(response.Problem);
        Assert.Contains("worker", response.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void StoppedForMomentsOnly_ItIsHealthy()
    {
        bench.Parameters["check_interval"] = "100";
        bench.Run(OperationKind.Start);
        var worker = bench.FindWorker();

        var tracer = new Thread(() =>
        {
            RealTime.ScheduleCallingThread(1);
            for (var i = 0; i < 2000; i++)
            {
                bench.Signal(worker, Stop);
                Thread.Sleep(1);
                bench.Signal(worker, Continue);
                Thread.Sleep(1);
            }
        });
        tracer.Start();
        while (!tracer.Join(1)) Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);

        Assert.DoesNotContain(bench.Posted, static one => one is ResourceDisturbed);
        Assert.Contains(worker, bench.Processes);
    }

    [Fact]
    public void ConnectionsUsedUp_IsReportedOnce_AndNoFailure()
    {
        bench.WriteConfiguration(connections: 10);
        bench.Parameters["check_interval"] = "100";
        bench.Parameters["check_timeout"] = "300";
        bench.Parameters["check_url"] = "http://127.0.0.1:8080/good";
        bench.Run(OperationKind.Start);

        var idle = bench.Host.Run(() => Enumerable.Range(0, 20).Select(static _ => HaproxyBench.Connect()).ToList());

        var reported = bench.Await<ShellReported>(static one => one.Kind == EventKind.ShortageBegan, "the event");
        Assert.True(reported.Message.Is(nameof(HaproxyMessages.HaproxyBusy)));
        Assert.Equal("10", reported.Message.Fact("maxconn"));
        for (var i = 0; i < 5; i++) Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        foreach (var one in idle) one.Dispose();
        bench.Await<ShellReported>(static one => one.Kind == EventKind.ShortageEnded, "it is over");
        Assert.Single(bench.Posted, static one => one is ShellReported { Kind: EventKind.ShortageBegan });
        Assert.DoesNotContain(bench.Posted, static one => one is ResourceDisturbed);
    }

    [Fact]
    public void RuntimeSocketGone_IsNoticed_AndItCanStillBeStopped()
    {
        bench.Parameters["check_interval"] = "100";
        bench.Run(OperationKind.Start);

        File.Delete(bench.Socket);

        var reported = bench.Await<ResourceDisturbed>(static one => one.Resource == HaproxyBench.Id, "it is noticed");
        Assert.Contains(bench.Socket, $"{reported.Detail}", StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.Failed, bench.Run(OperationKind.Monitor).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.Empty(bench.Processes);
    }

    [Fact]
    public void RequestThroughIt_DecidesToo()
    {
        bench.Parameters["check_url"] = "http://127.0.0.1:8080/bad";
        bench.Run(OperationKind.Start);

        var probe = bench.Run(OperationKind.Monitor);

        Assert.Equal(OperationOutcome.Failed, probe.Outcome);
        Assert.Matches(@"http://127\.0\.0\.1:8080/bad .* 503\.$", probe.Output);
        bench.Parameters["check_url"] = "http://127.0.0.1:8080/good";
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        bench.Parameters["check_url"] = "http://127.0.0.1:8081/";
        Assert.Matches(@"http://127\.0\.0\.1:8081/ .*Connection refused", bench.Run(OperationKind.Monitor).Output);
    }

    [Fact]
    public void OneThatSomebodyElseHasStarted_IsNamed_AndNotDoubled()
    {
        bench.Host.Execute("env", "/usr/sbin/haproxy", "-W", "-D", "-f", bench.Config, "-p",
            bench.File("stranger.pid"));
        Wait.Until(() => File.Exists(bench.File("stranger.pid"))
            && File.ReadAllText(bench.File("stranger.pid")).Length > 0, "it runs", 50);
        var foreign = int.Parse(File.ReadAllText(bench.File("stranger.pid")));
        try
        {
            var start = bench.Run(OperationKind.Start);

            Assert.Equal(OperationOutcome.Failed, start.Outcome);
            Assert.Contains($"{bench.Config} as process {foreign}", start.Output, StringComparison.Ordinal);
            Assert.Equal(HaproxyMessages.HaproxyUnmanagedCondition(foreign).Description.Text, $"{start.WaitsFor}");
            Assert.Empty(bench.Processes);
        }
        finally
        {
            bench.Signal(foreign, 15);
        }
    }

    [Fact]
    public void MasterThatExecutesItselfAgain_IsFoundInEveryMoment()
    {
        // A shell script that does nothing else, for as long as the test's folder is there.
        var again = bench.File("again");
        File.WriteAllText(again, "#!/bin/sh\n[ -e \"$0\" ] && exec \"$0\" \"$@\"\n");
        File.SetUnixFileMode(again, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        bench.Host.Execute("setsid", "-f", again, "-S", bench.Socket);
        Wait.Until(() => bench.Processes.Length == 1, "it runs", 50);

        for (var probe = 0; probe < 300; probe++) Assert.Single(bench.Processes);
    }

    [Fact]
    public void MissingProgramOrConfiguration_RulesTheNodeOut()
    {
        bench.Parameters["binary"] = "/usr/sbin/no-haproxy";
        var start = bench.Run(OperationKind.Start);
        Assert.Equal((OperationOutcome.NotInstalled, "/usr/sbin/no-haproxy"), (start.Outcome, $"{start.WaitsFor}"));
        Assert.Matches("^/usr/sbin/no-haproxy .* parameter binary", start.Output);
        bench.Parameters.Clear();
        File.Delete(bench.Config);
        start = bench.Run(OperationKind.Start);
        Assert.Equal((OperationOutcome.NotInstalled, bench.Config), (start.Outcome, $"{start.WaitsFor}"));
        Assert.Matches($"^{bench.Config} .* parameter config", start.Output);
    }
}
