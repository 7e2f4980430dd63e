using System.Net.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Tests;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>Queries of a real HAProxy that get no response in time.</summary>
public sealed class LateQueryTests : IDisposable
{
    private const int Continue = 18;

    private readonly HaproxyBench bench = new();

    public LateQueryTests()
    {
        bench.Parameters["check_interval"] = "60000";
        bench.Parameters["check_timeout"] = "5000";
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
    }

    public void Dispose() => bench.Dispose();

    [Fact]
    public void QueryThatTimesOutBeforeItIsSent_DoesNotBlockTheNext()
    {
        using var line = new WorkerLine();

        Assert.True(line.Query(bench.Socket, TimeSpan.Zero, "show info").IsLate);

        Assert.Null(line.Query(bench.Socket, HaproxyBench.Limit, "show info").Problem);
    }

    [Fact]
    public async Task LostResponse_DoesNotFailTheMonitor()
    {
        var aside = bench.File("run/aside.sock");
        using var silent = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        File.Move(bench.Socket, aside);
        silent.Bind(new UnixDomainSocketEndPoint(bench.Socket));
        silent.Listen();

        var monitor = Task.Run(() => bench.Run(OperationKind.Monitor));
        using var lost = await silent.AcceptAsync().WaitAsync(HaproxyBench.Limit);
        File.Move(aside, bench.Socket, overwrite: true);

        Assert.Equal(OperationOutcome.Succeeded, (await monitor).Outcome);
        Assert.Null(bench.Status().Problem);
    }

    [Fact]
    [Trait("Category", Rounds.Category)]
    public void AnyTimeoutsAndPauses_LeaveTheWorkerAndTheMasterReachable()
    {
        using var line = new WorkerLine();
        var (worker, processes) = (bench.FindWorker(), bench.Processes);
        foreach (var seed in Enumerable.Range(1, Rounds.Of(40)))
        {
            var random = new Random(Rounds.Seed(seed));
            var paused = processes.Where(_ => random.Next(2) == 0).ToList();
            paused.ForEach(StoppedProcess.Stop);
            for (var count = random.Next(1, 15); count > 0; count--)
            {
                var limit = TimeSpan.FromMicroseconds(random.Next(3) * random.Next(1000));
                _ = random.Next(2) == 0 ? line.Query(bench.Socket, limit, "show info", "show stat")
                    : line.Query(bench.Socket, limit, worker, "show stat");
            }

            if (paused.All(process => process == worker))
                Assert.Null(RuntimeSocket.QueryMaster(bench.Socket, HaproxyBench.Limit, "show proc").Problem);
            paused.ForEach(process => bench.Signal(process, Continue));

            var response = line.Query(bench.Socket, HaproxyBench.Limit, "show info");
            Assert.Equal((seed, null, worker), (seed, response.Problem, HaproxyLoad.Number(response.Text, "Pid")));
        }
    }
}
