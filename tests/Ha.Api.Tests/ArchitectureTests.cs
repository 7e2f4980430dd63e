using System.Reflection;
using Ha.Tests;

namespace Ha.Api.Tests;

public sealed class ArchitectureTests() : ArchitectureRules(Assembly.Load("ha-api"), "Ha.Api")
{
    protected override IReadOnlyList<string> Layers =>
    [
        // Infrastructure
        "Hosting", "Storage", "Agent", "Journal", "Sharing", "Problems",
        // Access control
        "Tokens", "Users", "Masking", "Requests", "Audit", "Security",
        // Features
        "Operations", "Documentation", "AlertSettings", "Backups", "Takeovers", "Cluster", "Nodes", "Incidents",
        "Webhooks", "CheckIns", "AlertSetup", "Haproxy", "Configuration", "LoadBalancer", "Metrics", "Fencing",
        "Resources", "Simulations", "History", "Statistics", "Groups", "Drills", "SignIn", "Live", "Health",
    ];

    // One generated serializer lists the types of all folders, so that their common metadata exists once.
    protected override IReadOnlyList<string> SharedTypes => [nameof(ApiJson)];
}
