using System.CommandLine;

namespace Ha.Agent.Commands;

/// <summary>The examples in a command's help and in the command reference.</summary>
internal static class CommandExamples
{
    /// <summary>The arguments of each example.</summary>
    public static readonly ImmutableArray<string> All =
    [
        "import --keepalived s1.conf --keepalived s2.conf --nodes s1,s2 --output cluster.json",
        "import --cib cib.xml --output cluster.json",
        "import --npm /root/npm --server grafana=192.168.1.11 --output sites.json",
        "setup --address 192.168.1.100/24 --service haproxy --peer s2",
        "setup --address 203.0.113.10/32 --peer s2 --bgp-neighbor 10.1.0.1 --bgp-as 65010 --bgp-neighbor-as 65000",
        "setup --address 203.0.113.10/32 --service haproxy --peer s2 --cloud cloud.conf",
        "setup --secret-file secret --name lb --peer s1 --peer s2 --address 192.168.1.100/24 --service haproxy",
        "export",
        "export --secrets secrets",
        "apply appliance.json --dry-run --exit-code",
        "apply appliance.json --prune",
        "block 203.0.113.7 --for 1h --reason scans",
        "block --file drop.txt --reason drop",
        "unblock 203.0.113.7",
        "unblock --with-reason drop",
        "blocks 203.0.113.0/24",
        "undo --dry-run",
        "undo haproxy@7",
        "doctor acknowledge witness --reason \"both nodes share one switch\"",
        "doctor acknowledge --warnings",
        "reboot --if-required",
        "backup-schedule --every 6h --keep 28",
        "backup-schedule --passphrase-file passphrase --copy-command \"rclone copy {file} offsite:ha\"",
        "alert-settings mail-server mail.example.com --from lb@example.com --user lb",
        "alert-settings remove dead-mans-switch",
        "network add 203.0.113.0/24 2001:db8::7",
        "witness add 192.168.1.9",
        "witness remove",
        "witness remove s1+s2",
        "service add blog --host blog.example.com --server 192.168.1.2:80 --acme",
        "service add shop --listen 192.168.1.100:8081 --server 192.168.1.2:80",
        "service add www --template web --listen 192.168.1.100:443 --certificate www --server 10.0.0.1:80",
        "service add db --file db.json --dry-run",
        "service set shop --check http --check-path /health --persistence cookie",
        "service set shop --maintenance on --unset rate-limit",
        "service add-server shop 192.168.1.3:80,weight=2",
        "service remove-server shop 192.168.1.2:80",
        "service drain shop 192.168.1.2:80",
        "service enable shop 192.168.1.2:80",
        "service log shop --status 5xx --follow",
        "service log --unmatched",
        "service test https://shop.example.com/admin --client 203.0.113.7",
        "service change-address 192.168.1.100 192.168.1.110",
        "certificate add www --acme --domain www.example.com --email ops@example.com --accept-terms",
        "certificate add www --file fullchain.pem --file key.pem --replace",
        "certificate add test --self-signed --domain test.example.com",
        "certificate import /root/certificates/*.pem",
        "certificate providers cloudflare",
        "certificate renew www",
        "certificate dashboard www",
        "files add /etc/haproxy/haproxy.cfg",
        "files add /etc/nginx --set nginx --resource nginx --validate \"nginx -t\" --reload \"nginx -s reload\"",
        "files put /etc/haproxy/haproxy.cfg new.cfg --reason \"longer timeouts\"",
        "files edit /etc/haproxy/haproxy.cfg",
        "files get /etc/haproxy/haproxy.cfg --version 3",
        "files diff --from 3 --to 5",
        "files diff --drift s2",
        "files adopt --from s2",
        "files rollback 3",
    ];

    /// <summary>The command lines that use a command, or one of its subcommands.</summary>
    public static string[] Of(Command command)
    {
        var prefix = Prefix(command);
        return [.. All.Where(example => prefix.Length > 0 && example.StartsWith(prefix, StringComparison.Ordinal))
            .Select(static example => $"ha-agent {example}")];
    }

    private static string Prefix(Command command) =>
        command.Parents.FirstOrDefault() is Command parent ? $"{Prefix(parent)}{command.Name} " : "";
}
