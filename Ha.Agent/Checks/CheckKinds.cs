using Ha.Agent.Linux.Programs;
using Ha.Agent.Linux.Systemd;
using Ha.Core.Model;

namespace Ha.Agent.Checks;

/// <summary>Maps each kind of check to its implementation.</summary>
/// <param name="agent">The path of this executable, for probes that run in a separate process.</param>
/// <param name="findBusy">Why an HAProxy of this node may not answer in time; null when it should.</param>
/// <param name="service">The check that compares the nodes.</param>
internal sealed class CheckKinds(ScriptEnvironment environment, ProgramRun programs, string agent,
    Func<string?> findBusy, ServiceCheck service)
{
    private readonly PingCheck ping = new();
    private readonly BusyServiceCheck tcp = new(new TcpCheck(), findBusy);
    private readonly BusyServiceCheck http = new(new HttpCheck(environment, programs, agent), findBusy);
    private readonly InterfaceCheck link = new();
    private readonly UdpCheck udp = new();
    private readonly DnsCheck dns = new();
    private readonly ProcessCheck process = new();
    private readonly SystemdCheck systemd = new(new SystemdUnit(environment, programs));
    private readonly FileCheck file = new(TimeProvider.System);
    private readonly ExecCheck exec = new(environment, programs);

    public ICheckKind Of(CheckKind kind) => kind switch
    {
        CheckKind.Ping => ping,
        CheckKind.Tcp => tcp,
        CheckKind.Http => http,
        CheckKind.Dns => dns,
        CheckKind.Process => process,
        CheckKind.Systemd => systemd,
        CheckKind.File => file,
        CheckKind.Exec => exec,
        CheckKind.Service => service,
        CheckKind.Interface => link,
        CheckKind.Udp => udp,
    };
}
