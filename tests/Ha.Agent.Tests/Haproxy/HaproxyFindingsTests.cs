using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>What a real HAProxy without a systemd unit reports to its administrator.</summary>
public sealed class HaproxyFindingsTests : IDisposable
{
    private readonly HaproxyBench bench = new();

    public void Dispose() => bench.Dispose();

    [Fact]
    public void SecondInstanceOnTheSameFiles_IsAFinding_UntilItEnds()
    {
        Start();

        WithUnmanagedInstance(() => AwaitKinds(ServiceFinding.SecondInstance));

        AwaitKinds();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void PeriodicStatus_FindsAnUnmanagedInstanceAfterItsPause_AndItsEndAtOnce(bool isRunning)
    {
        Start();
        if (!isRunning) Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        var pause = PeriodicProcessSearch.Pause;
        Assert.Equal((isRunning, false), At(TimeSpan.Zero));

        WithUnmanagedInstance(() =>
        {
            Assert.Equal((isRunning, false), At(pause / 2));
            Assert.Equal((isRunning, true), At(pause));
            Assert.Equal((isRunning, true), At(pause));
        });

        Assert.Equal((isRunning, false), At(pause));

        (bool IsRunning, bool HasUnmanaged) At(TimeSpan time)
        {
            var status = bench.PeriodicStatus(time);
            return (status.IsRunning, status.ForeignPid is not null);
        }
    }

    [Fact]
    public void PeriodicStatus_FollowsAStopAndAStart_DuringItsPause()
    {
        Start();
        Assert.True(bench.PeriodicStatus().IsRunning);

        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Stop).Outcome);
        Assert.False(bench.PeriodicStatus().IsRunning);

        Start();
        Assert.True(bench.PeriodicStatus().IsRunning);
    }

    [Fact]
    public void ReplacedProgramAndMissingFrontend_AreFindings_UntilAReloadFixesThem()
    {
        var (installed, program) = (bench.Settings.Binary, bench.File("haproxy"));
        Install(installed, program);
        bench.Parameters["binary"] = program;
        File.WriteAllText(bench.Config, $"global\n  maxconn 10\n  stats socket {bench.File("stats.sock")}\n");
        Start();
        AwaitKinds(ServiceFinding.NoFrontend);

        Install(installed, program);
        AwaitKinds(ServiceFinding.NoFrontend, ServiceFinding.OutdatedProgram);

        bench.WriteConfiguration();
        Assert.Null(bench.Reload());
        AwaitKinds();
    }

    // By another process: a child that a parallel test forks would inherit the open file and make it busy.
    private static void Install(string source, string target) => Assert.Equal(0, new ProgramRun(null, null).Run(
        new ProgramCall(OperationKind.Start, HaproxyBench.Limit, static _ => { }), "/usr/bin/install",
        [source, target], [], "install").Code);

    private void WithUnmanagedInstance(Action check)
    {
        var other = bench.Settings with { Socket = bench.File("other.sock") };
        try
        {
            bench.Host.Run(() => new ProgramRun(null, null).Run(
                new ProgramCall(OperationKind.Start, HaproxyBench.Limit, static _ => { }), other.Binary,
                ["-D", "-W", "-S", other.Socket, .. other.ConfigArguments], [], "start"));
            check();
        }
        finally
        {
            HaproxyProcesses.Kill(other, HaproxyBench.Limit);
        }
    }

    private void Start()
    {
        var started = bench.Run(OperationKind.Start);
        Assert.True(started.Outcome == OperationOutcome.Succeeded, started.Output);
    }

    private void AwaitKinds(params string[] kinds) => Wait.Until(
        () => bench.Status() is { Process: not null } status
            && HaproxyFindings.Of(status).Select(static finding => finding.Kind).SequenceEqual(kinds),
        $"the findings are [{string.Join(", ", kinds)}]", 50);
}
