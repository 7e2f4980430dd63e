using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Agent.Tests.Service.ProbedCluster;

namespace Ha.Agent.Tests.Service;

/// <summary>Finding and probing the ports of HAProxy and nginx, in a network namespace.</summary>
public sealed class RealServiceProbeTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly TestHost host = new();
    private readonly TemporaryFolder folder = new();
    private readonly List<SendSideMessage> sent = [];
    private readonly List<ProbePlanner> planners = [];
    private Process? server;

    private string Config => folder.File("service.cfg");

    public void Dispose()
    {
        StopServer();
        planners.ForEach(static planner => planner.Dispose());
        host.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void Haproxy_EveryClientPortIsFound_AndRespondsInItsProtocol()
    {
        host.Execute("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
            "-subj", "/CN=test", "-keyout", folder.File("site.pem.key"), "-out", folder.File("site.pem"));
        File.WriteAllText(Config, $$"""
            defaults
              mode http
            frontend web
              bind *:80
              bind *:81 accept-proxy
              bind {{Address}}:443 ssl crt {{folder.File("site.pem")}}
              bind *:444 ssl crt {{folder.File("site.pem")}} ssl-max-ver TLSv1.2
              http-request return status 403
            frontend by-host
              bind *:82
              use_backend app if { hdr(host) app.example }
            frontend limited
              bind *:83
              stick-table type ip size 1k store conn_rate(10s)
              tcp-request connection track-sc0 src
              tcp-request connection reject if { sc0_conn_rate gt 3 }
              default_backend app
            listen database
              mode tcp
              bind *:3306-3307
              server one 127.0.0.1:9
            listen statistics
              bind {{Address}}:8404
              stats enable
            backend app

            """);
        StartServer(8404, "haproxy", "-db", "-f", Config);

        var targets = Plan(Planner(Configured("builtin:haproxy")), "s1");

        Assert.Equal(
        [
            (80, "http", AttemptOutcome.Responded), (81, "tcp", AttemptOutcome.Connected),
            (82, "http", AttemptOutcome.GatewayError), (83, "tcp", AttemptOutcome.Connected),
            (443, "tls", AttemptOutcome.Responded), (444, "tls", AttemptOutcome.Responded),
            (3306, "tcp", AttemptOutcome.Connected), (3307, "tcp", AttemptOutcome.Connected),
        ], targets.Select(target => (target.Port.Number, target.Port.Protocol, Attempt(target.Port))));
        Assert.Equal([443, 444], targets.Where(static target => target.QuietRevision is not null)
            .Select(static target => target.Port.Number));
        Assert.Equal(80, Assert.Single(targets, static target => target.IsMain).Port.Number);
        Assert.Equal(AttemptOutcome.NoResponse, Attempt(Target(80, ProbeProtocol.Tls).Port));
    }

    [Fact]
    public void Nginx_OwnPortsAreFound_AndStayAfterItDies_ButOtherProgramsDoNotCount()
    {
        using var exporter = Listen(IPAddress.Any, 9100);
        File.WriteAllText(Config, $$"""
            daemon off; master_process off; pid {{folder.File("pid")}};
            events {}
            http {
              access_log off;
              server { listen 127.0.0.1:8081; listen 80; listen {{Address}}:8080; return 204; }
            }
            """);
        StartServer(8080, "nginx", "-e", folder.File("log"), "-c", Config);
        var planner = Planner(Configured("systemd:nginx"));
        Assert.Equal([(80, AttemptOutcome.Responded), (8080, AttemptOutcome.Connected)],
            Plan(planner, "s1").Select(target => (target.Port.Number, Attempt(target.Port))));

        StopServer();

        Assert.Equal([(80, AttemptOutcome.NotConnected), (8080, AttemptOutcome.NotConnected)],
            Plan(planner, "s1").Select(target => (target.Port.Number, Attempt(target.Port))));
    }

    [Fact]
    public void VirtualIpOnly_BoundListenerIsFound_AndIsForgottenByACleanup()
    {
        using var wildcard = Listen(IPAddress.Any, 22);
        var planner = Planner(Configured());
        using (Listen(IPAddress.Parse(Address), 5432)) Plan(planner, "s1");
        Assert.Equal(5432, Assert.Single(Plan(planner, "s1")).Port.Number);

        var cleanup = ExampleCluster.Operation("1", CommandState.Succeeded)
            with { Kind = CommandKind.Cleanup };

        Assert.Empty(host.Run(() => planner.Plan(Snapshot("s1") with { Operations = [cleanup] }, Start)));
    }

    [Theory]
    [InlineData("127.0.0.1", 80, true)]
    [InlineData("127.0.0.1", 81, false)]
    [InlineData(Address, 81, true)]
    [InlineData("192.168.1.2", 80, false)]
    public void Check_NamesAPort_OnlyIfThatBelongsToTheVirtualIp(string address, int port, bool isProbed)
    {
        using var listener = Listen(IPAddress.Any, 80);

        Assert.Equal(isProbed ? 1 : 0, Plan(Planner(WithTcpCheck(port, address)), "s1").Count);
    }

    [Fact]
    public void Standby_TestsItsOwnListeners_ForThePortsOfTheHolder()
    {
        File.WriteAllText(Config, "frontend web\n bind *:80-82,*:443\n default_backend app\n");
        using var wildcard = Listen(IPAddress.Any, 80);
        using var bound = Listen(IPAddress.Parse(Address), 81);
        using (Listen(IPAddress.Any, 443)) Plan(Planner(Configured("builtin:haproxy")), "s1");
        File.Delete(Config);
        var standby = Planner(Configured("builtin:haproxy"));
        standby.Receive(new SideMessageReceived("s1", sent[0].Topic, sent[0].Text));
        var now = Start;
        using var runner = new ProbeRunner(() => now += TimeSpan.FromMilliseconds(50));

        runner.Assign(Snapshot("s2"), [.. Plan(standby, "s2").Where(static target => target.IsStandby)], []);
        for (var step = 0; step < 1000 && runner.Results.Count() < 4; step++) host.Run(runner.Step);

        // No node listens on port 82, as behind DNAT or before a reload.
        Assert.Equal([(80, true, false), (81, true, false), (82, false, true), (443, false, false)],
            runner.Results.Select(static result => (result.Port, result.Problem is null, result.IsNeverReached)));
    }

    [Fact]
    public void HolderAndStandby_ProbeEachOthersFirewall()
    {
        File.WriteAllText(Config, "frontend web\n bind *:80\n default_backend app\n");

        Assert.All((string[])["s1", "s2"], node => Assert.Equal(node == "s1" ? "s2" : "s1", Assert.Single(
            host.Run(() => Planner(Configured("builtin:haproxy")).Plan(Snapshot(node), Start)),
            static target => target.Route == ProbeRoute.Peer).Peer));
    }

    [Theory]
    [InlineData(30_000)]
    [InlineData(50_000)]
    public void PortThatAServerOpensLater_IsProbed_OnlyOnceItIsLongLived(int port)
    {
        using var control = Listen(IPAddress.Any, 21);
        var planner = Planner(Configured());
        Plan(planner, "s1");
        var later = TimeSpan.FromSeconds(1);
        using var data = Listen(IPAddress.Parse(Address), port);

        Assert.Empty(Plan(planner, "s1", later));
        Assert.True(Assert.Single(Plan(planner, "s1", later + ServicePort.LongLived)).Port.IsListening);
    }

    [Fact]
    public void LastFrontend_IsDropped_OnlyIfTheConfigurationIsReadable()
    {
        File.WriteAllText(Config, "frontend web\n bind *:80\n default_backend app\n");
        var planner = Planner(Configured("builtin:haproxy"));
        Plan(planner, "s1");
        File.WriteAllText(Config, "");
        Assert.Single(Plan(planner, "s1"));

        File.WriteAllText(Config, "backend app\n");

        Assert.Empty(Plan(planner, "s1"));
    }

    [Fact]
    public void ListenerTable_AgreesWithProc()
    {
        using var four = Listen(IPAddress.Parse(Address), 80);
        using var six = Listen(IPAddress.IPv6Any, 8443);
        using var table = new ListenerTable();

        Assert.Equal(host.Run(Listener.ReadAll), host.Run(table.Read));
    }

    private ProbePlanner Planner(ActiveConfiguration configuration)
    {
        var search = new PortSearch(
            new(() => configuration, _ => Config, []), static (resource, owner) => resource.Type == owner.Name);
        planners.Add(new ProbePlanner(() => configuration, search, input =>
        {
            sent.Add((SendSideMessage)input);
            return true;
        }));
        return planners[^1];
    }

    private List<ProbeTarget> Plan(ProbePlanner planner, string node, TimeSpan after = default) =>
        [.. host.Run(() => planner.Plan(Snapshot(node), Start + after)).Where(static target => target.Peer is null)];

    private AttemptOutcome Attempt(ServicePort port) => host.Run(() =>
    {
        using var attempt = new ProbeAttempt(new IPEndPoint(IPAddress.Parse(Address), port.Number), port.Protocol);
        var result = attempt.Start();
        while (result is null
            && attempt.Socket.Poll(Limit, attempt.IsConnected ? SelectMode.SelectRead : SelectMode.SelectWrite))
            result = attempt.Continue();
        return (result ?? attempt.TimedOut()).Outcome;
    });

    private TestListener Listen(IPAddress address, int port) => host.Run(() =>
    {
        var listener = new TestListener(new IPEndPoint(address, port));
        listener.Start();
        return listener;
    });

    private void StartServer(int lastPort, string program, params string[] arguments)
    {
        server = host.Run(() => Process.Start(new ProcessStartInfo($"/usr/sbin/{program}", arguments)
        {
            RedirectStandardError = true, UseShellExecute = false,
        }));
        Assert.True(SpinWait.SpinUntil(() => server!.HasExited
            || host.Run(Listener.ReadAll).Exists(listener => listener.EndPoint.Port == lastPort), Limit));
        if (server!.HasExited) Assert.Fail(server.StandardError.ReadToEnd());
    }

    private void StopServer()
    {
        server?.Kill();
        server?.WaitForExit();
        server?.Dispose();
        server = null;
    }
}
