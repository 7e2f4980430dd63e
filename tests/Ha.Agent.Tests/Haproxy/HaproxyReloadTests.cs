using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>Reloads of a real HAProxy that <c>haproxy -c</c> says nothing about.</summary>
public sealed class HaproxyReloadTests : IDisposable
{
    private const int OccupiedPort = 8081;

    private readonly HaproxyBench bench = new();
    private readonly List<Socket> sockets = [];

    public void Dispose()
    {
        foreach (var socket in sockets) socket.Dispose();
        bench.Dispose();
    }

    [Fact]
    public void NewBindThatCannotWork_IsRejectedBeforeHaproxyIsTouched()
    {
        bench.Run(OperationKind.Start);
        Occupy();
        foreach (var (bind, named) in new[]
        {
            ("10.9.9.9:80", "10.9.9.9:80"), ("[fd00::9]:80", "[fd00::9]:80"), ("*:8081", "0.0.0.0:8081"),
            ("127.0.0.1:8070,tcp4@127.0.0.1:8079-8082", "127.0.0.1:8081"), (":::8081 v4v6", "[::]:8081"),
        })
        {
            bench.WriteConfiguration(more: "bind " + bind);

            Assert.Contains($"bind {named}:", bench.Reload(), StringComparison.Ordinal);
        }

        Assert.Contains("[failed: 0]", Master("show proc").Text, StringComparison.Ordinal);
        Assert.Equal("hello", bench.Request());
    }

    [Fact]
    public void BindsThatHaproxyInheritsSkipsOrMayMake_AreAccepted()
    {
        const string existing = "bind 10.9.9.1:80\n";
        void Write(string more)
        {
            bench.WriteConfiguration(more: existing + more,
                servers: "frontend off\n bind 10.9.9.4:80\n disabled\nglobal\n noreuseport");
        }

        bench.Host.Execute("ip", "addr", "add", "10.9.9.1/32", "dev", "lo");
        Write("");
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        bench.Host.Execute("ip", "addr", "del", "10.9.9.1/32", "dev", "lo");
        Occupy();

        Write("bind 10.9.9.2:80 transparent\nbind :::8081 v6only\n.if 0\nbind 10.9.9.3:80\n.endif");

        Assert.Null(bench.Reload());
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void BindThatOnlyHaproxyFindsImpossible_FailsTheReload_AndTheOldWorkerServes()
    {
        bench.Run(OperationKind.Start);
        var worker = bench.FindWorker();
        Occupy();
        bench.WriteConfiguration("new", more: $".if 1\nbind 127.0.0.1:{OccupiedPort}\n.endif");

        Assert.Contains("refused connections", bench.Reload(), StringComparison.Ordinal);

        Assert.Equal((worker, "hello"), (bench.FindWorker(), bench.Request()));
    }

    [Fact]
    public void SlowReloadThroughTheMasterSocket_IsNoFailure()
    {
        bench.Parameters["check_interval"] = "100";
        bench.Parameters["check_timeout"] = "1000";
        bench.Turn = HaproxyTurn.Unknown;
        bench.Run(OperationKind.Start);
        // HAProxy sleeps while it retries the bind, for two seconds at most.
        var occupant = Occupy();
        bench.WriteConfiguration("new", more: $"bind 127.0.0.1:{OccupiedPort}");

        Master("reload", seconds: 0.2);
        var during = bench.Run(OperationKind.Monitor);
        occupant.Dispose();

        Assert.Equal(OperationOutcome.Succeeded, during.Outcome);
        Wait.Until(() => bench.Status().Process is not null, "a worker answers again", 50);
        Assert.DoesNotContain(bench.Posted, static input => input is ResourceDisturbed);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void HundredsOfFormerWorkers_KeepTheirConnections_AndTheReloadNamesTheRemedy()
    {
        const string more = "timeout client 1h";
        bench.Parameters["check_timeout"] = "300";
        bench.WriteConfiguration(more: more, servers: "global\n nbthread 1");
        bench.Run(OperationKind.Start);
        string? problem = null;
        while (sockets.Count < 220)
        {
            sockets.Add(bench.Host.Run(HaproxyBench.Connect));
            sockets[^1].Send("GET / HTTP/1.1\r\n"u8);
            problem = bench.Reload();
        }

        // A version without the limit reloads as usual.
        var isLimited = !Master("@1 show info", seconds: 1).Text.Contains("Pid: ", StringComparison.Ordinal);
        Assert.Equal(isLimited, problem?.Contains("mworker-max-reloads", StringComparison.Ordinal) ?? false);
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        Assert.Equal("hello", bench.Request());
        Assert.DoesNotContain(sockets, static socket => socket.Poll(0, SelectMode.SelectRead));

        // The reload that ends the oldest workers still gives the new one a descriptor beyond the limit.
        bench.WriteConfiguration("limited", more, servers: "global\n nbthread 1\n mworker-max-reloads 100");
        bench.Reload();
        Wait.Until(() => bench.Processes.Length <= 102, "the oldest workers have ended", 50);
        Assert.Equal("limited", bench.Request());
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        Assert.Null(InTime(bench.Reload));
        Assert.Null(InTime(() => bench.Status().Problem));
        Assert.DoesNotContain(bench.Posted, static input => input is ResourceDisturbed);

        // A busy machine may miss the short check_timeout. Any other problem is returned at once.
        static string? InTime(Func<string?> query)
        {
            string? found = null;
            Wait.Until(() => (found = query())?.Contains(" within ", StringComparison.Ordinal) != true,
                () => found!, 50);
            return found;
        }
    }

    [Fact]
    public void ConfDirectory_IsWarnedAboutUntilItIsNamed_AndThenServedAndMonitored()
    {
        var directory = Directory.CreateDirectory(bench.File("conf.d")).FullName;
        var part = Path.Combine(directory, "more.cfg");
        File.WriteAllText(part, "frontend more\n bind 127.0.0.1:8090\n default_backend app\n");
        Assert.Single(UnreadDirectory.Findings([bench.Definition]));
        bench.Await<ShellReported>(report => report.Message.Fact("path") == part, "the warning");

        bench.Parameters["config"] = $"{bench.Config} {directory}";

        Assert.Empty(UnreadDirectory.Findings([bench.Definition]));
        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Start).Outcome);
        var worker = bench.FindWorker();
        Assert.Contains(new IPEndPoint(IPAddress.Loopback, 8090), bench.Host.Run(() => Listeners.Of(worker)));
        var files = HaproxyFiles.Find(bench.Settings.Config, []);
        Assert.Equal([bench.Config, directory, part], files.Paths);
        File.AppendAllText(part, " bind 10.9.9.9:80\n");
        Assert.True(files.HaveChanged);
        Assert.Contains("bind 10.9.9.9:80", bench.Reload(), StringComparison.Ordinal);
    }

    [Fact]
    public void MasterWithoutAFreeSession_IsNoFailure_AndGetsNoReloadUntilOneEnds()
    {
        bench.Run(OperationKind.Start);
        var worker = bench.FindWorker();
        while (sockets.Count < 10)
        {
            sockets.Add(bench.Host.Run(static () =>
                new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)));
            sockets[^1].Connect(new UnixDomainSocketEndPoint(bench.Settings.Socket));
        }

        Assert.Equal(OperationOutcome.Succeeded, bench.Run(OperationKind.Monitor).Outcome);
        Assert.NotNull(bench.Reload());
        foreach (var socket in sockets) socket.Dispose();

        Wait.Until(() => bench.Status().Process?.Pid == worker, "the same worker responds");
        Assert.Null(bench.Reload());
        Assert.DoesNotContain(bench.Posted, static input => input is ResourceDisturbed);
    }

    private SocketResponse Master(string command, double seconds = 50) =>
        RuntimeSocket.QueryMaster(bench.Settings.Socket, TimeSpan.FromSeconds(seconds), command);

    private Socket Occupy()
    {
        var socket = bench.Host.Run(static () =>
            new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp));
        sockets.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, OccupiedPort));
        socket.Listen();
        return socket;
    }
}
