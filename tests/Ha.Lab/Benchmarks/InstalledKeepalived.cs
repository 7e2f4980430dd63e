using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// Debian's keepalived under its own unit, with the usual configuration for HAProxy: default advertisement interval,
/// preemption, and a script that checks for the process every 2 s. A switchover is a stop of the unit.
/// </summary>
/// <param name="isQuick">Whether it advertises every 100 ms instead.</param>
internal sealed class InstalledKeepalived(bool isQuick = false) : InstalledSoftware
{
    public override string Name => new KeepalivedSoftware().Name + (isQuick ? ", 100 ms" : "");

    public override string Process => "keepalived";

    public override void Standby(LabNode node) => On(node).Run("systemctl", "stop", "--no-block", Process);

    public override void Return(LabNode node) => On(node).Run("systemctl", "start", Process);

    /// <summary>systemd restarts HAProxy by itself; this only clears its start rate limit.</summary>
    public override void RepairHaproxy(LabNode node) => On(node).Run("systemctl", "reset-failed", "haproxy");

    /// <summary>Waits for the preemption by s1.</summary>
    public override void FailBack(Laboratory lab) => LabClock.WaitUntil(
        () => lab.Vip.IsOnlyOn(lab.S1), TimeSpan.FromSeconds(90), () => "keepalived on s1 did not preempt");

    public override bool IsSettled(Laboratory lab) => !lab.Nodes.Any(HasStopped);

    protected override void Install(Server server)
    {
        var isFirst = server.Host == server.Host.Lab.S1;
        server.Host.Write("/etc/keepalived/keepalived.conf", $$"""
            global_defs {
              enable_script_security
              script_user root
              {{(isQuick ? "vrrp_version 3" : "")}}
            }
            vrrp_script haproxy {
              script "/usr/bin/killall -0 haproxy"
              interval 2
              weight 2
            }
            vrrp_instance service {
              state {{(isFirst ? "MASTER" : "BACKUP")}}
              interface eth0
              virtual_router_id 51
              {{(isQuick ? "advert_int 0.1" : "")}}
              priority {{(isFirst ? 101 : 100)}}
              virtual_ipaddress {
                {{Laboratory.VirtualAddress}}/24
              }
              track_script {
                haproxy
              }
            }

            """);
        server.Run("systemctl", "enable", "--now", "--quiet", Process);
    }
}
