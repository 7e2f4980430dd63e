using System.Reflection;
using Ha.Tests;

namespace Ha.Api.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-api"), "Ha.Api")
{
    protected override IReadOnlyList<string> Layers =>
    [
        "Infrastructure.Hosting", "Infrastructure.Storage", "Infrastructure.Agent", "Infrastructure.Journal",
        "Infrastructure.Sharing",
        "Rest.Problems", "Rest.Requests", "Rest.Documentation",
        "Access.Tokens", "Access.Users", "Access.Masking", "Access.Audit", "Access.Security", "Access.SignIn",
        "Access.Networks",
        "Cluster.Operations", "Cluster.Backups", "Cluster.Takeovers", "Cluster.Status", "Cluster.Nodes",
        "Cluster.Configuration", "Cluster.Fencing", "Cluster.Resources", "Cluster.Simulations", "Cluster.History",
        "Cluster.Groups", "Cluster.Drills", "Cluster.Live",
        "LoadBalancing.Haproxy", "LoadBalancing.Services", "LoadBalancing.Requests",
        "Monitoring.Incidents", "Monitoring.Metrics", "Monitoring.Statistics", "Monitoring.Health",
        "Alerts.Settings", "Alerts.Silences", "Alerts.Webhooks", "Alerts.CheckIns", "Alerts.Setup",
        "Doctor", "Appliance",
    ];

    // One generated serializer lists the types of all folders, so that their common metadata exists once.
    protected override IReadOnlyList<string> SharedTypes => [nameof(ApiJson)];
}
