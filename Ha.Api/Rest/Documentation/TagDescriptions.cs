using Microsoft.OpenApi;
using Swashbuckle.AspNetCore.SwaggerGen;
using Document = Microsoft.OpenApi.OpenApiDocument;

namespace Ha.Api.Rest.Documentation;

/// <summary>Describes the OpenAPI tags, in reading order for a new user.</summary>
internal sealed class TagDescriptions : IDocumentFilter
{
    private static readonly ImmutableArray<(string Name, string Text)> All =
    [
        ("Cluster", "Cluster state, cluster health, virtual IPs, maintenance mode and metrics."),
        ("Incidents", "Failures and planned work, their effect on clients, and availability."),
        ("Statistics", "Time series of traffic, heartbeats and the owners of virtual IPs."),
        ("Nodes", "Node state, heartbeat links and standby mode."),
        ("Groups", "Resource groups and their placement."),
        ("Takeovers", "Switchover: planned moves of groups between nodes."),
        ("Operations", "The progress and results of operator commands."),
        ("Resources", "Results of recent resource operations."),
        ("HAProxy", "HAProxy status, configuration and backend servers."),
        ("Services", "Load-balanced services, from which the cluster generates HAProxy configuration."),
        ("Certificates", "TLS certificates: uploaded, self-signed or ordered by ACME."),
        ("Files", "Versioned files that the cluster keeps identical on all nodes, and their rollouts."),
        ("Events", "The event history of all nodes."),
        ("Configuration", "The cluster configuration and its versions."),
        ("Appliance", "The whole appliance as one document, for Git and automation."),
        ("Simulations", "What-if analysis of failures and standby changes."),
        ("Drills", "Failover and switchover tests on the running cluster."),
        ("Fencing", "Fence devices, fencing requests and manual confirmations."),
        ("Webhooks", "Event notifications and their delivery status."),
        ("Alert settings", "The mail server, the dashboard URL for links, and the dead man's switch."),
        ("Sign-in", "Unauthenticated routes that exchange a password or an authorization code for a session token."),
        ("Users", "Users, API tokens, single sign-on settings, sessions and the audit log."),
        ("Backups", "Encrypted backups and support bundles of the cluster."),
        ("Probes", "Unauthenticated liveness, readiness and role probes for load balancers and monitoring."),
    ];

    public void Apply(Document swaggerDoc, DocumentFilterContext context) =>
        swaggerDoc.Tags = All.Select(one => new OpenApiTag { Name = one.Name, Description = one.Text }).ToHashSet();
}
