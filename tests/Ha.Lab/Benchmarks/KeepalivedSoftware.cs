using Ha.Lab.Clusters;
using Ha.Lab.Hosts;

namespace Ha.Lab.Benchmarks;

/// <summary>
/// keepalived, Debian's package: HAProxy runs on both nodes, a script looks each second whether it does (it cannot look
/// more often), and a file hands the address over.
/// </summary>
internal sealed class KeepalivedSoftware : IClusterSoftware
{
    private const string Configuration = "/etc/keepalived/keepalived.conf";
    private const string HandOver = "/run/keepalived-handover";

    public string Name => "keepalived 2.2.7";

    public string Process => "keepalived";

    public void Install(LabNode node, TimerProfile timers)
    {
        ClusterFiles.Install(node);
        var isFirst = node == node.Lab.S1;
        // Below 100 ms it needs the priority of a real-time process; the limit that it gives itself then kills it on a
        // busy machine.
        var (interval, priority) = timers == TimerProfile.Fastest
            ? ("0.01", "vrrp_rt_priority 50\n  vrrp_no_swap\n  vrrp_rlimit_rttime 1000000")
            : (timers == TimerProfile.Seed ? "2" : "0.1", "");
        node.Write(HandOver, "0\n");
        node.Write(Configuration, $$"""
            global_defs {
              router_id {{node.Name}}
              enable_script_security
              script_user root
              {{priority}}
            }
            vrrp_track_file handover {
              file {{HandOver}}
              weight 1
            }
            vrrp_script haproxy {
              script "/usr/bin/killall -0 haproxy"
              interval 1
              weight 2
            }
            vrrp_instance service {
              state {{(isFirst ? "MASTER" : "BACKUP")}}
              interface eth0
              virtual_router_id 51
              version 3
              priority {{(isFirst ? 101 : 100)}}
              advert_int {{interval}}
              virtual_ipaddress {
                {{Laboratory.VirtualAddress}}/24 dev eth0
              }
              track_file {
                handover
              }
              track_script {
                haproxy
              }
            }

            """);
    }

    public void Start(LabNode node)
    {
        node.Run("/etc/ha.d/resource.d/haproxy", "start");
        node.Write(HandOver, "0\n");
        node.StartDaemon("keepalived", "keepalived", "--dont-fork", "--log-console", "--use-file", Configuration);
    }

    // The eldest is the one that ends the others.
    public void Stop(LabNode node) => node.Run("pkill", "-TERM", "--oldest", "keepalived");

    public bool HasStopped(LabNode node) => node.Processes(Process).Count == 0;

    public void Standby(LabNode node) => node.Write(HandOver, "-50\n");

    public void Return(LabNode node) => node.Write(HandOver, "0\n");

    public bool IsSettled(Laboratory lab) => lab.Nodes.All(node => node.Processes(Process).Count > 0);
}
