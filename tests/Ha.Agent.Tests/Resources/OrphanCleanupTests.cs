using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Resources.Agents;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

/// <summary>Processes that a stop overlooks. Each operation runs as in a new agent, without cgroups.</summary>
public sealed class OrphanCleanupTests : IDisposable
{
    private readonly ScriptFolder folder = new() { Groups = null };
    private readonly TestHost host = new();
    private readonly List<OperationMark> marks = [];
    private ScriptEnvironment environment;

    public OrphanCleanupTests() => environment = folder.Environment with { RecordDirectory = folder.File("records") };

    public void Dispose()
    {
        foreach (var process in marks.SelectMany(static mark => mark.Find())) process.Signal(Libc.SignalKill);
        host.Dispose();
        folder.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NginxMasterIsKilled_ItsWorkersAreEnded_AndItStartsAgain(bool stopped)
    {
        var nginx = Nginx();
        Succeed(nginx, OperationKind.Start);
        Succeed(nginx, OperationKind.Monitor);
        var master = Process("nginx");
        Wait.Until(() => marks[0].Find().Count == 3, "the master and two workers run", 60);

        master.Signal(Libc.SignalKill);
        Wait.Until(() => !Directory.Exists($"/proc/{master.Id}"), "the master is gone", 60);
        Assert.Equal(OperationOutcome.NotRunning, Run(nginx, OperationKind.Monitor).Outcome);
        Assert.Equal(2, marks[0].Find().Count);
        if (stopped) Succeed(nginx, OperationKind.Stop);
        Assert.Equal(stopped ? 0 : 2, marks[0].Find().Count);

        Succeed(nginx, OperationKind.Start);
        Assert.Empty(marks[0].Find());
    }

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData("HA_LOGFILE", "/dev/null")]
    [InlineData("HA_LOGFILE", "ha-log")]
    [InlineData("HA_DEBUGLOG", "ha-debug")]
    public void NginxCannotBind_TheReasonIsTheErrorThatItsAgentLogged(string variable, string file)
    {
        environment = environment with
        {
            Variables = environment.Variables.Replace($"{variable}=/dev/null", $"{variable}={folder.File(file)}"),
        };
        using var occupant = host.Run(static () => new TcpListener(IPAddress.Any, 8077));
        host.Run(() => occupant.Start());

        var result = Run(Nginx(), OperationKind.Start);

        Assert.Equal(OperationOutcome.Failed, result.Outcome);
        Assert.Contains("(failed): nginx: [emerg] bind() to 0.0.0.0:8077", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Stop_EndsOnlyTheWorkersOfTheDaemonThatEnded()
    {
        // The shared daemon has the same process group as the master; the session has one of its own.
        var service = Service("""
            sh -c 'sleep 600 & echo $! >shared-child.pid; wait' & echo $! >shared.pid
            sh -c 'sleep 600 & echo $! >worker.pid
                (trap "" TERM; exec sleep 600) & echo $! >stubborn.pid
                setsid sh -c "echo \$\$ >session.pid; exec sleep 600" & wait' & echo $! >master.pid
            until [ -s session.pid ] && [ -s shared-child.pid ]; do sleep 0.01; done
            """, stop: "kill -9 $(cat master.pid); while grep -qs ') [^Z]' /proc/$(cat master.pid)/stat; do :; done");
        Succeed(service, OperationKind.Start);
        string[] names = ["shared", "shared-child", "session", "master", "worker", "stubborn"];
        var processes = names.ToDictionary(static name => name, Process);
        var renamed = service with { Id = "renamed" };
        Succeed(renamed, OperationKind.Probe, formerId: service.Id);

        Succeed(renamed, OperationKind.Stop, seconds: 12);

        Assert.Equal(names[..3], names.Where(name => ProcessStatus.Read(processes[name].Id) is not null));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void DaemonThatReplacedItsLauncher_SurvivesAStopThatLeavesItRunning(bool monitored)
    {
        var service = Service("""
            sh -c 'sleep 600 & echo $! >daemon.pid; wait' & echo $! >launcher.pid
            until [ -s daemon.pid ]; do sleep 0.01; done
            """, stop: ":");
        Succeed(service, OperationKind.Start);
        var (launcher, daemon) = (Process("launcher"), Process("daemon"));
        launcher.Signal(Libc.SignalKill);
        Wait.Until(() => ProcessStatus.Read(launcher.Id) is null, "the launcher has exited", 60);

        if (monitored) Succeed(service, OperationKind.Monitor);
        Succeed(service, OperationKind.Stop);

        Assert.NotNull(ProcessStatus.Read(daemon.Id));
    }

    private ProcessStatus Process(string name) =>
        ProcessStatus.Read(int.Parse(File.ReadAllText(folder.File(name + ".pid"))))!;

    private ResourceDefinition Service(string start, string stop)
    {
        folder.Add("service",
            $"cd {folder.Directory}; exec >/dev/null 2>&1\ncase $1 in\nstart) {start} ;;\nstop) {stop} ;;\nesac");
        return new() { Id = "service", Class = "exec", Type = folder.File("resource.d/service") };
    }

    private ResourceDefinition Nginx()
    {
        File.WriteAllText(folder.File("nginx.conf"), $$"""
            pid {{folder.File("nginx.pid")}};
            worker_processes 2;
            error_log {{folder.File("error.log")}};
            events { worker_connections 64; }
            http {
                access_log off;
                server { listen 8077; }
            }
            """);
        return new()
        {
            Id = "nginx", Class = "ocf", Provider = "heartbeat", Type = "nginx",
            Parameters = ImmutableSortedDictionary<string, string>.Empty.Add("configfile", folder.File("nginx.conf")),
        };
    }

    private void Succeed(ResourceDefinition resource, OperationKind kind, int seconds = 120, string formerId = "")
    {
        var result = Run(resource, kind, seconds, formerId);
        Assert.True(result.Outcome == OperationOutcome.Succeeded, $"{kind}: {result}");
    }

    private OperationResult Run(
        ResourceDefinition resource, OperationKind kind, int seconds = 120, string formerId = "")
    {
        var call = new AgentCall(resource, kind, TimeSpan.FromSeconds(seconds), 0, static _ => { })
        {
            FormerId = formerId,
        };
        var result = host.Run(() => new AgentClasses(environment, folder.Programs).Run(call));
        if (kind == OperationKind.Start) marks.Add(call.Program!.Value.Mark);
        return result;
    }
}
