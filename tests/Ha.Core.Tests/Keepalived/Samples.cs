using System.Collections.Immutable;
using Ha.Core.Compatibility.Keepalived;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;

namespace Ha.Core.Tests.Keepalived;

internal static class Samples
{
    public const string Everything = """
        ! A comment
        $NET=10.0.0
        global_defs {
          router_id lb1
          script_user www-data www-data
          notification_email {
            ops@example.org
          }
          smtp_server mail.example.org 587
          vrrp_garp_master_refresh 30
        }
        vrrp_script proxy {
          script "/usr/local/bin/check 'two words' #1"   # a comment
          interval 2
          fall 3
        }
        vrrp_track_process daemon {
          process nginx
          quorum 2
        }
        track_file drain {
          file /run/drain
          weight 0
        }
        vrrp_sync_group router {
          group {
            outside
            inside
          }
          track_interface {
            eth2 weight -30
          }
          notify /bin/group
        }
        vrrp_instance outside {
          interface eth0
          virtual_router_id 51
        @s1 priority 120
        @^s1 priority 100
          preempt_delay 60
          use_vmac
          smtp_alert
          authentication {
            auth_type PASS
            auth_pass hunter2
          }
          virtual_ipaddress {
            ~SEQ(N, 1, 2) ${NET}.${N}/24
          }
          virtual_routes {
            10.9.0.0/16 via 10.0.0.254 dev eth0
          }
          track_script { proxy }
          track_process { daemon }
          track_file { drain }
          notify "/bin/any x"
          notify_master /bin/promote postgres
        }
        vrrp_instance inside
        {
          interface eth1
          virtual_router_id 52
          virtual_ipaddress {
            FD00:0::1
          }
        }
        virtual_server_group web {
          10.0.0.1-2 80
        }
        virtual_server group web {
          delay_loop 9
          lb_algo rr
          lb_kind DR
          persistence_timeout 50
          sorry_server 10.0.0.30 80
          real_server 10.0.0.31 8080 {
            weight 2
            notify_down /bin/page
            HTTP_GET {
              url {
                path /health
                status_code 200 301
              }
              connect_timeout 2
            }
          }
        }
        """;

    public static readonly ImmutableArray<string> Nodes = ["s1", "s2"];

    public static string Instance(string settings, string script = "script /bin/check", string track = "check") => $$"""
        vrrp_script check {
          {{script}}
        }
        vrrp_instance web {
          interface eth0
          virtual_router_id 51
          virtual_ipaddress {
            10.0.0.1
          }
          track_script {
            {{track}}
          }
          {{settings}}
        }
        """;

    public static KeepalivedImport Import(params string[] texts) => Import(new KeepalivedHost(), texts);

    public static KeepalivedImport Import(KeepalivedHost host, params string[] texts) => KeepalivedImport.Of(
        Nodes, [.. texts.Select(static (text, index) => new KeepalivedFile($"/etc/{index}.conf", text))], _ => host);

    public static ConfigurationReading Read(ConfigurationDocument document) =>
        ConfigurationReader.Read(ConfigurationText.Write(document), new(Nodes, TimeSpan.FromSeconds(2), TimeSpan.Zero));
}
