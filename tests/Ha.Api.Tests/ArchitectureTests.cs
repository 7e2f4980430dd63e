using System.Reflection;
using Ha.Tests;

namespace Ha.Api.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-api"), "Ha.Api")
{
    protected override IReadOnlyList<string> Layers =>
    [
        // Infrastructure
        "Infrastructure.Hosting", "Infrastructure.Storage", "Infrastructure.Agent", "Infrastructure.Journal",
        "Infrastructure.Sharing", "Rest.Problems",
        // Access control
        "Access.Tokens", "Access.Users", "Rest.Masking", "Rest.Requests", "Access.Audit", "Access.Security",
        // Features
        "Cluster.Operations", "Rest.Documentation", "Alerts.Settings", "Cluster.Backups", "Cluster.Takeovers",
        "Cluster.Status", "Cluster.Nodes", "Monitoring.Incidents", "Alerts.Webhooks", "Alerts.CheckIns", "Alerts.Setup",
        "LoadBalancing.Haproxy", "Cluster.Configuration", "LoadBalancing.Services", "Monitoring.Metrics",
        "Cluster.Fencing", "Cluster.Resources", "Cluster.Simulations", "Monitoring.History", "Monitoring.Statistics",
        "Cluster.Groups", "Cluster.Drills", "Access.SignIn", "Rest.Live", "Monitoring.Health",
    ];

    // One generated serializer lists the types of all folders, so that their common metadata exists once.
    protected override IReadOnlyList<string> SharedTypes => [nameof(ApiJson)];
}
