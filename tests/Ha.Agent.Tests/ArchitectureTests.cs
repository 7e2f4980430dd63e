using System.Reflection;
using Ha.Tests;

namespace Ha.Agent.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-agent"), "Ha.Agent")
{
    protected override IReadOnlyList<string> Layers =>
    [
        "Linux.Hosting", "Linux.Interop", "Linux.Netlink", "Linux.Sockets", "Linux.Programs", "Linux.Systemd",
        "Node.Media", "Node.State", "Node.Journal", "Node.Configuration", "Node.Loop", "Node.Logging", "Node.Features",
        "Node.Hooks", "Node.Control", "Node",
        "Checks",
        "ManagedFiles.Files", "ManagedFiles.Rollouts",
        "LoadBalancing.Haproxy", "LoadBalancing.Certificates", "LoadBalancing.Services", "LoadBalancing.Requests",
        "LoadBalancing.LocalInstall", "LoadBalancing.Ipvs", "LoadBalancing.Appliance", "LoadBalancing",
        "Addresses.Vips", "Addresses.Clients", "Addresses.Vrrp", "Addresses.Routing", "Addresses.Providers",
        "Addresses.Cloud", "Addresses",
        "Safety.Witness", "Safety.Arbiter", "Safety.Fencing", "Safety",
        "Resources.Respawn", "Resources.Ocf", "Resources.Agents", "Resources",
        "Monitoring.Connectivity", "Monitoring.Incidents", "Monitoring.Probes", "Monitoring.Drills",
        "Monitoring.Moves", "Monitoring",
        "Forwarding.Mirroring", "Forwarding", "Blocking",
        "Administration.Validation", "Administration.Provisioning", "Administration.Backups",
        "Administration.Appliance",
        "Administration.Settings", "Administration",
        "Daemon",
        "Commands",
    ];
}
