using System.Reflection;
using Ha.Tests;

namespace Ha.Agent.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-agent"), "Ha.Agent")
{
    protected override IReadOnlyList<string> Layers =>
    [
        // The host
        "Linux.Hosting", "Linux.Interop", "Linux.Netlink", "Node.Media", "Linux.Programs",
        // The node's state, the loop's infrastructure, and the lifecycle of features
        "Node.State", "Node.Journal", "Node.Configuration", "Linux.Systemd", "Node.Loop", "Node.Logging",
        "Node.Features",
        // The parts of the features
        "ManagedFiles.Files", "ManagedFiles.Rollouts", "Resources.Respawn", "Resources.Hooks", "Monitoring.Checks",
        "Monitoring.Connectivity", "Monitoring.Incidents", "Safety.Arbiter", "Safety.Fencing", "LoadBalancing.Haproxy",
        "LoadBalancing.Certificates", "LoadBalancing.Services", "ManagedFiles.LocalInstall", "Addresses.Vips",
        "Addresses.Clients", "Resources.Ocf", "Monitoring.Probes", "Resources.Agents", "LoadBalancing.Ipvs",
        "Addresses.Vrrp", "Administration.Validation", "Administration.Provisioning", "Node.Control",
        "Administration.Backups",
        // The features that connect those parts
        "Safety", "LoadBalancing", "Addresses", "Resources", "Monitoring.Drills", "Monitoring", "Administration",
        "Node",
        // The daemon, and the command line that starts it
        "Daemon", "Commands",
    ];
}
