using System.Reflection;
using Ha.Tests;

namespace Ha.Agent.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-agent"), "Ha.Agent")
{
    protected override IReadOnlyList<string> Layers =>
    [
        // The host
        "Hosting", "Interop", "Netlink", "Media", "Programs",
        // The node's state and the loop's infrastructure
        "State", "Journal", "Configuration", "Systemd", "Loop", "Logging",
        // Features
        "Files", "Rollouts", "Respawn", "Hooks", "Health", "Connectivity", "Incidents", "Arbiter", "Fencing",
        "Haproxy", "Certificates", "LoadBalancer", "LocalInstall", "Vips", "Clients", "Ocf", "Service", "Resources",
        "Ipvs", "Vrrp",
        // Administration
        "Validation", "Provisioning", "Control", "Backups",
        // The daemon, and the command line that starts it
        "Composition", "Drills", "Daemon", "Commands",
    ];
}
